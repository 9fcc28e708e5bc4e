import CephCluster
import CephCommon
import CephEncoding
import CephMessages
import ConsensusTypes
import DequeModule

/// Tracks the requests in flight (`ops`) and keeps a history of finished ones (src/common/TrackedOp.h). A
/// request is finished when its last reference is released.
package final class OperationTracker {
    /// The record of one request.
    package struct Operation {
        /// The request's message; nil if it was large, in which case only its description is kept.
        let message: MessageEnvelope?
        let description: String
        package let source: EntityName
        package let addresses: EntityAddressVector
        package let received: Duration
        package fileprivate(set) var duration: Duration
        package let events: [(time: Duration, what: String)]
        let isForwarded: Bool
    }

    private struct Entry { unowned let request: Request }

    private let environment: any BasicEnvironment
    /// The requests in flight. Each stores its index here in `trackerIndex`. Bounded by the senders' budgets (`MemoryBudget`).
    private var inFlight: [Entry] = []
    /// The requests in flight that have a number, by which Paxos values can name them.
    private var numbered: [UInt64: Entry] = [:]
    private var isStopped = false
    /// The last `mon_op_history_size` finished requests, oldest first.
    private var recent: Deque<Operation> = []
    /// The last finished requests that reached `mon_op_history_slow_op_threshold`, oldest first.
    private var slow: Deque<Operation> = []
    package var limits: Limits { didSet { trimHistory() } }

    /// The size in bytes of the largest message that the history keeps in full.
    private static let largestKept = 16 << 10

    /// The limits on the history of finished requests.
    package struct Limits {
        var recent: Int
        var duration: Duration
        var slow: Int
        var slowThreshold: Duration

        /// Reads the limits. `mon_enable_op_tracker` turns off only the history, because the monitor itself
        /// needs the list of requests in flight.
        package init(_ options: MonitorOptions) {
            let isEnabled = options.bool(.mon_enable_op_tracker)
            recent = isEnabled ? options.int(.mon_op_history_size) : 0
            duration = options.duration(.mon_op_history_duration)
            slow = isEnabled ? options.int(.mon_op_history_slow_op_size) : 0
            slowThreshold = options.duration(.mon_op_history_slow_op_threshold)
        }
    }

    package init(environment: any BasicEnvironment, limits: Limits) {
        self.environment = environment
        self.limits = limits
    }

    package func begin(_ request: Request) {
        (request.tracker, request.trackerIndex) = (self, inFlight.count)
        inFlight.append(Entry(request: request))
    }

    /// Gives a request the number by which ``request(number:)`` finds it.
    package func number(_ request: Request, _ number: UInt64) {
        request.number = number
        // An untracked request never reports its end, so its unowned entry would dangle.
        if request.tracker === self { numbered[number] = Entry(request: request) }
    }

    /// Whether any request in flight has a number.
    package var hasNumbered: Bool { !numbered.isEmpty }

    /// The request in flight that has this number, if any.
    package func request(number: UInt64) -> Request? { numbered[number]?.request }

    /// Moves a request to the history. Called just before the request is deallocated.
    func end(_ request: Request) {
        let last = inFlight.removeLast()
        if request.trackerIndex < inFlight.count {
            last.request.trackerIndex = request.trackerIndex
            inFlight[request.trackerIndex] = last
        }
        if let number = request.number { numbered[number] = nil }
        guard !isStopped else { return }
        let operation = describe(request, isDone: true)
        recent.append(operation)
        if operation.duration >= limits.slowThreshold { slow.append(operation) }
        trimHistory()
    }

    private func trimHistory() {
        while recent.count > max(limits.recent, 0) { recent.removeFirst() }
        while slow.count > max(limits.slow, 0) { slow.removeFirst() }
    }

    /// Stops recording history at shutdown, when the environment may be gone before the last requests are.
    package func stop() { isStopped = true }

    /// A short description of a large request. Parsing a large command again would cost as much as executing
    /// it.
    private func summary(of request: Request) -> String {
        guard request.message.body is MMonCommand else { return String("\(request.message)".prefix(1000)) }
        return "mon_command(\(request.command?.command.prefix ?? "") … of \(request.size) bytes)"
    }

    /// The number of requests in flight.
    package var count: Int { inFlight.count }

    /// The number of requests in flight for longer than `limit`, and the age of the oldest; zeros if there
    /// are none (`OpTracker::visit_ops_in_flight`).
    package func slow(longerThan limit: Duration) -> (count: Int, oldest: Duration) {
        let now = environment.monotonicTime
        let ages = inFlight.map { now - $0.request.received }
        guard let oldest = ages.max(), oldest > limit else { return (0, .zero) }
        return (ages.count { $0 > limit }, oldest)
    }

    // MARK: Dumps

    private func describe(_ request: Request, isDone: Bool = false) -> Operation {
        let isLarge = isDone && request.size > Self.largestKept
        return Self.record(
            of: request, at: environment.monotonicTime, summary: isLarge ? summary(of: request) : nil)
    }

    /// The record of a request that a service keeps open after its handler has returned.
    static func record(of request: Request, at now: Duration, summary: String? = nil) -> Operation {
        Operation(
            message: summary == nil ? request.message : nil, description: summary ?? "",
            source: request.session.name, addresses: request.session.addresses,
            received: request.received, duration: now - request.received, events: request.events,
            isForwarded: request.isForwarded)
    }

    /// Writes the output of `ops`, oldest request first.
    /// - Parameter held: records from ``record(of:at:summary:)`` that are still open.
    package func dumpInFlight(and held: [Operation], to formatter: inout CephFormatter) {
        let open = held.map { record in
            var record = record
            record.duration = environment.monotonicTime - record.received
            return record
        }
        let operations = (inFlight.map { describe($0.request) } + open).sorted { $0.received < $1.received }
        formatter.array("ops") { list in for one in operations { dump(one, to: &list) } }
        formatter.int("num_ops", operations.count)
    }

    /// Writes the output of `dump_historic_ops` or, with `longestFirst`, of `dump_historic_ops_by_duration`.
    package func dumpRecent(longestFirst: Bool = false, to formatter: inout CephFormatter) {
        let now = environment.monotonicTime
        let recent = longestFirst ? recent.sorted { $0.duration > $1.duration } : Array(recent)
        formatter.int("size", limits.recent)
        formatter.int("duration", limits.duration.components.seconds)
        formatter.array("ops") { list in
            for one in recent where now - one.received - one.duration <= limits.duration {
                dump(one, to: &list)
            }
        }
    }

    /// `dump_historic_slow_ops`
    package func dumpSlow(to formatter: inout CephFormatter) {
        formatter.int("num to keep", limits.slow)
        formatter.int("threshold to keep", limits.slowThreshold.components.seconds)
        formatter.array("Ops") { list in for one in slow { dump(one, to: &list) } }
    }

    private func dump(_ operation: Operation, to formatter: inout CephFormatter) {
        let (now, clock) = (environment.monotonicTime, environment.now)
        func stamp(_ time: Duration) -> UTime { clock.advanced(by: time - now) }
        formatter.object("op") { item in
            item.string("description", operation.message.map { "\($0)" } ?? operation.description)
            item.stream("initiated_at", stamp(operation.received))
            item.float("age", (now - operation.received).inSeconds)
            item.float("duration", operation.duration.inSeconds)
            item.object("type_data") { data in
                data.array("events") { list in
                    var last = operation.received
                    for (time, what) in [(operation.received, "initiated")] + operation.events {
                        list.object("event") {
                            $0.string("event", what)
                            $0.stream("time", stamp(time))
                            $0.float("duration", (time - last).inSeconds)
                        }
                        last = time
                    }
                }
                data.object("info") { info in
                    info.bool("src_is_mon", operation.source.type == .mon)
                    info.string("source", "\(operation.source) \(operation.addresses)")
                    info.bool("forwarded_to_leader", operation.isForwarded)
                }
            }
        }
    }
}
