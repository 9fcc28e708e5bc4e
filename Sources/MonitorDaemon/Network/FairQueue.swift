import CephEncoding
import DequeModule
import HeapModule
import NIOConcurrencyHelpers
import NIOCore

/// Whose messages wait for the monitor in one line.
enum FairLane: Hashable, Sendable {
    /// A connection's own.
    case connection(UInt64)
    /// What another monitor, over this connection, forwards for the client with these addresses.
    case forwarded(UInt64, EntityAddressVector)
}

/// Items that wait for the monitor: first messages of other monitors, then those of the client that has had the least of
/// the monitor's time, wherever it is connected. A client that asks for a thousand things at once, or for large ones, delays
/// only itself. Clients can be held back.
///
/// There is a clock for all, and each lane has a time on it, which moves on by what its items cost (start-time fair
/// queueing). Who has not asked for anything in a while comes in at the present: nobody saves turns up.
final class FairQueue<Item: Sendable>: Sendable {
    /// Unchecked: used under the queue's lock only.
    private final class Lane: @unchecked Sendable {
        var items: Deque<Item> = []
        var time = TimeAmount.zero
        /// It has no turn for now.
        var isHeld = false
    }

    private struct Turn: Comparable {
        var time: TimeAmount
        /// Equal times have their turns in the order in which they asked.
        var number: UInt64
        var lane: Lane

        static func == (left: Turn, right: Turn) -> Bool { left.number == right.number }

        static func < (left: Turn, right: Turn) -> Bool {
            (left.time, left.number) < (right.time, right.number)
        }
    }

    private struct State {
        var urgent: Deque<Item> = []
        var lanes: [FairLane: Lane] = [:]
        /// One for each lane with items, but for those that are held, and the one that an item was just taken of.
        var turns = Heap<Turn>()
        var lastNumber: UInt64 = 0
        var time = TimeAmount.zero
        /// The latest time of any lane.
        var latest = TimeAmount.zero
        var served: Lane?
        var held: Set<FairLane> = []
        var isServed = false

        mutating func lane(_ name: FairLane) -> Lane {
            if let known = lanes[name] { return known }
            let new = Lane()
            lanes[name] = new
            return new
        }

        mutating func giveTurn(to lane: Lane) {
            guard !lane.items.isEmpty, !lane.isHeld else { return }
            lastNumber += 1
            // Now and then, those are forgotten who have nothing here and owe nothing.
            if lastNumber % 4096 == 0 {
                lanes = lanes.filter { _, lane in
                    !lane.items.isEmpty || lane.isHeld || lane.time > time || lane === served
                }
            }
            turns.insert(Turn(time: max(lane.time, time), number: lastNumber, lane: lane))
        }

        mutating func takeNext() -> Item? {
            if let lane = served.take() { giveTurn(to: lane) }
            if let item = urgent.popFirst() { return item }
            while let turn = turns.popMin() {
                // Lanes may have been dropped.
                guard let item = turn.lane.items.popFirst() else { continue }
                (time, served) = (max(time, turn.time), turn.lane)
                return item
            }
            return nil
        }
    }

    private let state = NIOLockedValueBox(State())

    /// - Parameter name: whom the item comes from; nil for items that precede all others.
    /// - Returns: whether nothing takes items at the moment, so that the caller must start that.
    func add(_ item: Item, lane name: FairLane?) -> Bool {
        state.withLockedValue { state in
            if let name {
                let lane = state.lane(name)
                lane.items.append(item)
                if lane.items.count == 1, state.served !== lane { state.giveTurn(to: lane) }
            } else {
                state.urgent.append(item)
            }
            defer { state.isServed = true }
            return !state.isServed
        }
    }

    /// The next item. After nil, nothing takes items any more.
    func next() -> Item? {
        state.withLockedValue { state in
            if let item = state.takeNext() { return item }
            state.isServed = false
            // Nobody waits, so nobody owes anything.
            state.time = max(state.time, state.latest)
            return nil
        }
    }

    /// The item that was taken last has cost so much.
    func charge(_ cost: TimeAmount) {
        state.withLockedValue { state in
            guard let served = state.served else { return }
            served.time = state.time + cost
            state.latest = max(state.latest, served.time)
        }
    }

    /// Puts an item back, as the next of its lane, which has no turn until ``release(_:)``.
    func hold(_ item: Item, lane name: FairLane) {
        state.withLockedValue { state in
            let lane = state.lane(name)
            lane.items.prepend(item)
            lane.isHeld = true
            state.held.insert(name)
        }
    }

    var held: Set<FairLane> { state.withLockedValue { $0.held } }

    /// - Returns: as ``add(_:lane:)``.
    func release(_ names: Set<FairLane>) -> Bool {
        state.withLockedValue { state in
            for name in names where state.held.remove(name) != nil {
                let lane = state.lane(name)
                lane.isHeld = false
                if state.served !== lane { state.giveTurn(to: lane) }
            }
            guard !state.isServed, !state.turns.isEmpty else { return false }
            state.isServed = true
            return true
        }
    }

    /// Drops the waiting items of one whose connection has ended.
    func drop(lane name: FairLane) {
        let dropped: Deque<Item> = state.withLockedValue { state in
            state.held.remove(name)
            guard let lane = state.lanes.removeValue(forKey: name) else { return [] }
            defer { lane.items = [] }
            return lane.items
        }
        // Released outside the lock, because this may free room in throttles and so wake others.
        withExtendedLifetime(dropped) {}
    }
}
