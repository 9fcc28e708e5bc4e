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
    private var actions: [Action] = []

    package init() {}

    package var isEmpty: Bool { actions.isEmpty }
    package var count: Int { actions.count }

    package mutating func add(_ action: @escaping Action) { actions.append(action) }

    /// Removes and returns all actions. An action that is added while they run waits for the next event.
    package mutating func takeAll() -> [Action] {
        defer { actions = [] }
        return actions
    }

    package mutating func append(_ other: [Action]) { actions.append(contentsOf: other) }
}
