import ByteText
import CephMessages
import Consensus
import ConsensusTypes
import Monitor

/// An event in the human-readable trace of a run.
package struct TraceEvent: Sendable {
    package enum What: Sendable {
        case sent(Int, Int, any CephMessage)
        case arrived(Int, Int, any CephMessage)
        case lost(Int, Int, any CephMessage)
        case state(Int, MonitorState)
        case line(Int, String)
        /// A cluster log line, as a monitor writes it.
        case clusterLog(Int, String)
        case asked(Int, Int, String)
        case answered(Int, Int, String)
        case started(Int)
        case crashed(Int)
        case failure(Int, String)
        case fault(String)
        case verdict(String)
    }
    /// Nanoseconds since the run began.
    package var time: Int64
    package var what: What
}

extension TraceEvent {
    /// Formats the event as a line of the trace; nil for events that are not shown.
    func text(_ names: [String]) -> String? {
        let clock = "\(Double(time / 1000) / 1e6)"
        let stamp = clock.rightAligned(11)
        let body: String?
        switch what {
        case .sent: body = nil
        case .arrived(let from, let to, let message): body = "\(names[from]) → \(names[to])  \(message)"
        case .lost(let from, let to, let message): body = "\(names[from]) ⇥ \(names[to])  \(message), lost"
        case .state(let host, let state): body = "\(names[host]) is \(state)"
        case .line(let host, let line): body = "\(names[host]):     \(line)"
        case .clusterLog: body = nil
        case .asked(let client, let host, let text): body = "client.\(client) → \(names[host])  \(text)"
        case .answered(let host, let client, let text): body = "\(names[host]) → client.\(client)  \(text)"
        case .started(let host): body = "\(names[host]) starts"
        case .crashed(let host): body = "\(names[host]) crashes"
        case .failure(let host, let reason): body = "\(names[host]) aborts: \(reason)"
        case .fault(let text): body = "fault: \(text)"
        case .verdict(let text): body = "VIOLATED: \(text)"
        }
        return body.map { "\(stamp)  \($0)" }
    }
}

/// A monitor's state as the trace shows it.
package struct MonitorState: Hashable, Sendable, CustomStringConvertible {
    let state: String
    /// The monitor's view of its quorum; nil outside a quorum.
    let membership: Membership?

    struct Membership: Hashable, Sendable {
        let epoch: UInt32
        let quorum: [String]
        let paxos: String
        let version: UInt64
    }

    init(_ monitor: Monitor) {
        state = monitor.state.rawValue
        membership =
            monitor.isInQuorum
            ? Membership(
                epoch: monitor.electionEpoch, quorum: monitor.quorumNames,
                paxos: monitor.paxos.state.rawValue, version: monitor.paxos.lastCommitted) : nil
    }

    package var description: String {
        guard let membership else { return state }
        return "\(state) epoch \(membership.epoch) quorum \(membership.quorum.joined(separator: ","))"
            + " paxos \(membership.paxos) v\(membership.version)"
    }

    /// A short label, such as `leader · updating v12`.
    var label: String {
        membership.map { "\(state) · \($0.paxos) v\($0.version)" } ?? state
    }
}

/// A hash of a run's events (FNV-1a), to detect differences between two runs.
struct TraceHash {
    private(set) var value: UInt64 = 0xcbf2_9ce4_8422_2325

    mutating func add(_ number: UInt64) {
        value = (value ^ number) &* 0x0000_0100_0000_01b3
        value ^= value >> 32
    }
}
