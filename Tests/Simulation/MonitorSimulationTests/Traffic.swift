import CephMessages

@testable import MonitorSimulation

/// Counts what the monitors of a traced run have sent and logged. A needless election or a missing retry breaks no
/// invariant, but shows here.
struct Traffic {
    private var messages: [String: [String: Int]] = [:]
    private var logLines: Set<String> = []

    init(_ trace: [TraceEvent]) {
        for event in trace {
            switch event.what {
            case .sent(_, _, let message):
                let (family, operation) = Self.name(of: message)
                messages[family, default: [:]][operation, default: 0] += 1
            case .clusterLog(_, let line): logLines.insert(line)
            default: break
            }
        }
    }

    var lines: [String] {
        let families = messages.sorted { $0.key < $1.key }.map { family, counts in
            let operations = counts.sorted { $0.key < $1.key }.map { "\($0.value) \($0.key)" }
            return "\(family): \(operations.joined(separator: ", "))"
        }
        return families + ["cluster log: \(logLines.count) lines"]
    }

    private static func name(of message: any CephMessage) -> (family: String, operation: String) {
        switch message {
        case let message as MMonElection: ("election", "\(message.op)")
        case let message as MMonPaxos: ("paxos", "\(message.op)")
        case let message as MMonProbe: ("probe", "\(message.op)")
        case let message as MMonSync: ("sync", "\(message.op)")
        case let message as MMonScrub: ("scrub", "\(message.op)")
        case is MTimeCheck2: ("other", SequenceDiagram.label(message))
        default: ("other", "\(type(of: message))")
        }
    }
}
