import HeapModule
import NIOCore

/// Timers on one event loop that are very cheap to set and to cancel.
///
/// Each Paxos round sets several timers and cancels them a moment later, and the loop would search its queue
/// for each. Here cancelling only removes the timer's action, and the loop has a single task, for the
/// earliest timer.
final class LoopTimers {
    private struct Entry: Comparable {
        let due: NIODeadline
        let id: UInt64

        static func < (left: Entry, right: Entry) -> Bool { (left.due, left.id) < (right.due, right.id) }
    }

    /// The queue is rebuilt when cancelled timers outnumber live ones by more than this.
    private static let maximumCancelled = 1024

    private let loop: any EventLoop
    private var queue = Heap<Entry>()
    private var actions: [UInt64: () -> Void] = [:]
    private var lastID: UInt64 = 0
    private var wakeUp: (due: NIODeadline, task: Scheduled<Void>)?

    init(on loop: any EventLoop) { self.loop = loop }

    /// The number of timers in the queue, including cancelled ones.
    var count: Int { queue.count }

    /// - Returns: the id with which the timer can be cancelled.
    func schedule(after delay: TimeAmount, _ action: @escaping () -> Void) -> UInt64 {
        lastID += 1
        actions[lastID] = action
        queue.insert(Entry(due: loop.now + delay, id: lastID))
        wakeUpForEarliest()
        return lastID
    }

    /// Sets a timer that fires after the loop's next poll.
    func schedule(in tasks: PolledTasks, _ action: @escaping () -> Void) -> UInt64 {
        lastID += 1
        actions[lastID] = action
        let timers = NIOLoopBound(self, eventLoop: loop)
        tasks.execute { [id = lastID] in timers.value.actions.removeValue(forKey: id)?() }
        return lastID
    }

    func cancel(_ id: UInt64) {
        _ = actions.removeValue(forKey: id)
        guard queue.count > 2 * actions.count + Self.maximumCancelled else { return }
        queue = Heap(queue.unordered.filter { actions[$0.id] != nil })
    }

    func cancelAll() {
        wakeUp?.task.cancel()
        (wakeUp, queue, actions) = (nil, Heap(), [:])
    }

    private func wakeUpForEarliest() {
        while let first = queue.min, actions[first.id] == nil { _ = queue.popMin() }
        guard let due = queue.min?.due, due < wakeUp?.due ?? .distantFuture else { return }
        wakeUp?.task.cancel()
        wakeUp = (due, loop.assumeIsolated().scheduleTask(deadline: due) { [weak self] in self?.runDue() })
    }

    private func runDue() {
        // Timers that these actions set run in a later task, so that other tasks run in between.
        let (now, newest) = (loop.now, lastID)
        while let first = queue.min, first.due <= now, first.id <= newest {
            _ = queue.popMin()
            actions.removeValue(forKey: first.id)?()
        }
        wakeUp = nil
        wakeUpForEarliest()
    }
}
