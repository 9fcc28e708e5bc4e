/// The reason why a waiting action is resumed.
package enum WakeReason: Sendable {
    /// The awaited event has happened.
    case ready
    /// The monitor left the quorum or lost its leader: try again from the beginning.
    case again
    /// The event will never happen, because the monitor is shutting down.
    case cancelled
}

/// The actions that wait for one event, in order of arrival.
package struct Waiters {
    package typealias Action = (WakeReason) -> Void

    /// An action in a wrapper. An array of bare closures would allocate a thunk for each element.
    package struct Waiter {
        private let action: Action

        package init(_ action: @escaping Action) { self.action = action }

        package func callAsFunction(_ reason: WakeReason) { action(reason) }
    }

    private var actions: [Waiter] = []

    package init() {}

    package var isEmpty: Bool { actions.isEmpty }
    package var count: Int { actions.count }

    package mutating func add(_ action: @escaping Action) { actions.append(Waiter(action)) }

    /// Removes and returns all actions. An action that is added while they run waits for the next event.
    package mutating func takeAll() -> [Waiter] {
        defer { actions = [] }
        return actions
    }

    package mutating func append(_ other: [Waiter]) { actions.append(contentsOf: other) }
}
