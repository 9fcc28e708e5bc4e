import CephEncoding
import DequeModule
import HeapModule
import Monitor
import NIOConcurrencyHelpers
import NIOCore

/// Identifies a sender whose messages are queued in order.
enum FairLane: Hashable, Sendable {
    /// The messages of one connection.
    case connection(UInt64)
    /// The requests that another monitor forwards over this connection for the client with these addresses.
    case forwarded(UInt64, EntityAddressVector)
}

/// Queues items for the monitor fairly, by cost per client. Messages from other monitors come first, then
/// those of the client that has used the least of the monitor's time, whichever monitor it is connected to. A
/// client that sends a thousand requests at once, or expensive ones, delays only itself. A client can also be
/// paused.
///
/// This is start-time fair queueing: there is a virtual clock, and each lane has a virtual time that
/// advances by the cost of its items. An idle lane rejoins at the current virtual time, so it cannot
/// accumulate credit.
///
/// OSDs have a clock of their own, and together get half of the time while others wait. As one lane among thousands, a manager or
/// `ceph status` would wait until each OSD had used as much time as its own last request.
final class FairQueue<Item: Sendable>: Sendable {
    /// Unchecked: used under the queue's lock only.
    private final class Lane: @unchecked Sendable {
        var items: Deque<Item> = []
        var time = TimeAmount.zero
        /// Whether the lane is paused.
        var isHeld = false
        var isOSD = false
    }

    private struct Turn: Comparable {
        var time: TimeAmount
        /// Breaks ties between equal times in arrival order.
        var number: UInt64
        var lane: Lane

        static func == (left: Turn, right: Turn) -> Bool { left.number == right.number }

        static func < (left: Turn, right: Turn) -> Bool {
            (left.time, left.number) < (right.time, right.number)
        }
    }

    /// The lanes that share a virtual clock.
    private struct Group {
        /// One entry for each lane with items, except paused lanes and the lane that is being served.
        var turns = Heap<Turn>()
        var time = TimeAmount.zero
        /// The latest time of any lane.
        var latest = TimeAmount.zero
    }

    private struct State {
        var urgent: Deque<Item> = []
        var lanes: [FairLane: Lane] = [:]
        var osds = Group()
        var others = Group()
        /// How much more time the OSDs have had than the others, since both began to wait.
        var leadOfOSDs = TimeAmount.zero
        var lastNumber: UInt64 = 0
        var served: Lane?
        var held: Set<FairLane> = []
        var isServed = false

        subscript(lane: Lane) -> Group {
            get { lane.isOSD ? osds : others }
            _modify { if lane.isOSD { yield &osds } else { yield &others } }
        }

        var hasTurns: Bool { !osds.turns.isEmpty || !others.turns.isEmpty }

        private mutating func takeTurn(withOSDs: Bool) -> Turn? {
            if !withOSDs || osds.turns.isEmpty || others.turns.isEmpty { leadOfOSDs = .zero }
            guard withOSDs else { return others.turns.popMin() }
            return leadOfOSDs < .zero ? osds.turns.popMin() : others.turns.popMin() ?? osds.turns.popMin()
        }

        mutating func lane(_ name: FairLane) -> Lane {
            if let known = lanes[name] { return known }
            let new = Lane()
            lanes[name] = new
            return new
        }

        mutating func giveTurn(to lane: Lane) {
            guard !lane.items.isEmpty, !lane.isHeld else { return }
            lastNumber += 1
            // Periodically forget lanes that are empty and not ahead of the virtual clock.
            if lastNumber % 4096 == 0 {
                lanes = lanes.filter { _, lane in
                    !lane.items.isEmpty || lane.isHeld || lane.time > self[lane].time || lane === served
                }
            }
            let turn = Turn(time: max(lane.time, self[lane].time), number: lastNumber, lane: lane)
            self[lane].turns.insert(turn)
        }

        mutating func takeNext(from senders: AdmittedSenders) -> Item? {
            if let lane = served.take() { giveTurn(to: lane) }
            if let item = urgent.popFirst() { return item }
            while senders != .monitors, let turn = takeTurn(withOSDs: senders == .all) {
                // Lanes may have been dropped.
                guard let item = turn.lane.items.popFirst() else { continue }
                self[turn.lane].time = max(self[turn.lane].time, turn.time)
                served = turn.lane
                return item
            }
            return nil
        }
    }

    private let state = NIOLockedValueBox(State())

    /// Adds an item to a lane.
    /// - Parameter name: the sender's lane; nil for items that precede all others.
    /// - Returns: whether no consumer is running, so that the caller must start one.
    func add(_ item: Item, lane name: FairLane?, isOSD: Bool = false) -> Bool {
        state.withLockedValue { state in
            if let name {
                let lane = state.lane(name)
                lane.isOSD = isOSD
                lane.items.append(item)
                if lane.items.count == 1, state.served !== lane { state.giveTurn(to: lane) }
            } else {
                state.urgent.append(item)
            }
            defer { state.isServed = true }
            return !state.isServed
        }
    }

    /// Removes and returns the next item. After nil, the consumer counts as stopped, unless it has excluded some senders.
    func next(from senders: AdmittedSenders = .all) -> Item? {
        state.withLockedValue { state in
            if let item = state.takeNext(from: senders) { return item }
            guard senders == .all else { return nil }
            state.isServed = false
            // The queue is empty, so past costs are forgiven.
            (state.osds.time, state.others.time) = (state.osds.latest, state.others.latest)
            return nil
        }
    }

    /// Charges the cost of the most recently taken item to its lane.
    func charge(_ cost: TimeAmount) {
        state.withLockedValue { state in
            guard let served = state.served else { return }
            served.time = state[served].time + cost
            state[served].latest = max(state[served].latest, served.time)
            state.leadOfOSDs += served.isOSD ? cost : .zero - cost
        }
    }

    /// Puts an item back at the front of its lane, and pauses the lane until ``release(_:)``.
    func hold(_ item: Item, lane name: FairLane) {
        state.withLockedValue { state in
            let lane = state.lane(name)
            lane.items.prepend(item)
            lane.isHeld = true
            state.held.insert(name)
        }
    }

    var held: Set<FairLane> { state.withLockedValue { $0.held } }

    /// Resumes paused lanes.
    /// - Returns: whether the caller must start a consumer, as for ``add(_:lane:isOSD:)``.
    func release(_ names: Set<FairLane>) -> Bool {
        state.withLockedValue { state in
            for name in names where state.held.remove(name) != nil {
                let lane = state.lane(name)
                lane.isHeld = false
                if state.served !== lane { state.giveTurn(to: lane) }
            }
            guard !state.isServed, state.hasTurns else { return false }
            state.isServed = true
            return true
        }
    }

    /// Drops the queued items of a lane whose connection has closed.
    func drop(lane name: FairLane) {
        let dropped: Deque<Item> = state.withLockedValue { state in
            state.held.remove(name)
            guard let lane = state.lanes.removeValue(forKey: name) else { return [] }
            defer { lane.items = [] }
            return lane.items
        }
        // The items are released outside the lock, because that may free throttle capacity and wake other
        // senders.
        withExtendedLifetime(dropped) {}
    }
}
