import CephCommon
import NIOCore
import Synchronization
import SystemSupport

/// Counters of one event loop of a messenger; in Ceph, of one worker (src/msg/async/Stack.h).
///
/// Bytes include those of handshakes and acknowledgements.
final class LoopCounters: Sendable {
    let receivedMessages = AtomicCounter()
    let sentMessages = AtomicCounter()
    let receivedBytes = AtomicCounter()
    let sentBytes = AtomicCounter()
    /// The number of sockets opened so far, and the number that have a session now.
    let createdConnections = AtomicCounter()
    let activeConnections = AtomicCounter()
    let sending = AtomicLatency()
    let receiving = AtomicLatency()
    /// The time from queueing a message to encoding it.
    let queueing = AtomicLatency()
    let acknowledgements = AtomicLatency()
    private let number: Int
    /// The clock of the thread's CPU time; nil until the loop has run.
    private let clock = Mutex<ThreadClock?>(nil)

    init() { number = 0 }

    /// - Parameter number: the loop's index in its group.
    init(of loop: any EventLoop, number: Int) {
        self.number = number
        loop.execute { [self] in clock.withLock { $0 = .current } }
    }

    /// The CPU time that the thread has used.
    private var running: Duration { clock.withLock { $0?.cpuTime ?? .zero } }

    /// The group `AsyncMessenger::Worker-…`. Messages are never handled on the thread that reads them
    /// (`fast_dispatch`).
    var counters: [PerfCounter] {
        func counter(
            _ name: String, _ description: String, _ value: PerfCounter.Value, unit: PerfCounter.Unit = .none
        ) -> PerfCounter {
            PerfCounter(
                "AsyncMessenger::Worker-\(number)", "msgr_" + name, description, value, priority: 0,
                unit: unit)
        }
        return [
            counter("recv_messages", "Messages read by this thread", .counter(receivedMessages.value)),
            counter("send_messages", "Messages written by this thread", .counter(sentMessages.value)),
            counter("recv_bytes", "Bytes read from sockets", .counter(receivedBytes.value), unit: .bytes),
            counter("send_bytes", "Bytes written to sockets", .counter(sentBytes.value), unit: .bytes),
            counter("created_connections", "Sockets opened or accepted", .counter(createdConnections.value)),
            counter("active_connections", "Connections with a session", .counter(activeConnections.value)),
            counter("running_total_time", "CPU time of this thread", .time(running)),
            counter("running_send_time", "Time spent writing messages", .time(sending.sum)),
            counter("running_recv_time", "Time spent reading messages", .time(receiving.sum)),
            counter("running_fast_dispatch_time", "Time in handlers on this thread (always 0)", .time(.zero)),
            counter("send_messages_queue_lat", "Time that messages wait to be encoded", queueing.value),
            counter("handle_ack_lat", "Time to process an acknowledgement", acknowledgements.value),
        ]
    }
}
