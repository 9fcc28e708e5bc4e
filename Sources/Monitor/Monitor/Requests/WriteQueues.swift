import CephEncoding
import Consensus
import ConsensusTypes
import DequeModule
import MonitorServices

/// Keeps the commands with which a client writes in the order of their arrival, in one queue for each session.
///
/// A write is in its queue until it has changed the pending state, has been forwarded, or has finished. Only the first write of a
/// queue may run, so only that write is retried after each commit. A write that must run again, as after an election, returns to
/// its old position.
final class WriteQueues: MonitorComponent {
    /// Identifies a session. On the leader, all clients of a peon share that peon's connection.
    private struct Sender: Hashable {
        let connection: ConnectionID
        let name: EntityName

        init(of request: Request) {
            connection = request.session.connection
            name = request.session.name
        }
    }

    private struct Entry {
        let request: Request
        let position: UInt64
        /// Whether the write waits only for the earlier ones, so that nothing but this queue resumes it.
        var isBlocked = false
    }

    unowned let monitor: Monitor
    /// No queue is empty. Bounded by the senders' budgets (`MemoryBudget`).
    private var queues: [Sender: Deque<Entry>] = [:]
    private var lastPosition: UInt64 = 0

    init(monitor: Monitor) { self.monitor = monitor }

    /// Queues a write, and returns whether it may run now. Otherwise it is dispatched again after the earlier ones.
    func admits(_ request: Request) -> Bool {
        if request.writePosition == nil {
            lastPosition += 1
            request.writePosition = lastPosition
        }
        guard let index = insert(request), index > 0 else { return true }
        queues[Sender(of: request)]?[index].isBlocked = true
        return false
    }

    /// Puts a write back into its queue, because it will be dispatched again. Other requests are ignored.
    func takeBack(_ request: Request) { _ = insert(request) }

    /// Removes a write from its queue, and resumes the next one. Other requests are ignored.
    func remove(_ request: Request) {
        guard let position = request.writePosition else { return }
        let sender = Sender(of: request)
        guard var queue = queues.removeValue(forKey: sender) else { return }
        let index = Self.index(of: position, in: queue)
        if index < queue.count, queue[index].position == position { queue.remove(at: index) }
        guard let next = queue.first else { return }
        queue[0].isBlocked = false
        queues[sender] = consume queue
        if next.isBlocked { monitor.turns.retry(next.request) }
    }

    /// - Returns: the write's index in its queue; nil if the request is no write, or has finished.
    private func insert(_ request: Request) -> Int? {
        guard let position = request.writePosition, !request.hasReply else { return nil }
        return Self.insert(request, at: position, into: &queues[Sender(of: request), default: []])
    }

    private static func insert(_ request: Request, at position: UInt64, into queue: inout Deque<Entry>) -> Int
    {
        let index = index(of: position, in: queue)
        if index == queue.count || queue[index].position != position {
            queue.insert(Entry(request: request, position: position), at: index)
        }
        return index
    }

    /// Finds the index at which a position is, or would be, by binary search.
    private static func index(of position: UInt64, in queue: Deque<Entry>) -> Int {
        var candidates = queue.indices
        while !candidates.isEmpty {
            let middle = candidates.lowerBound + candidates.count / 2
            let isLater = queue[middle].position < position
            candidates = isLater ? (middle + 1)..<candidates.upperBound : candidates.lowerBound..<middle
        }
        return candidates.lowerBound
    }
}
