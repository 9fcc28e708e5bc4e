import CephCommands
import CephCommon
import CephEncoding
import Consensus
import ConsensusTypes
import MonitorServices
import NIOCore
import StoreModel

/// `ceph report`: the state of the whole cluster in one document, for remote support.
struct ReportCommand: MonitorComponent {
    let monitor: Monitor

    static let all: [Command<Monitor>] = [
        .clusterQuery("report") { monitor, call in
            try call.requireQuorum()
            // Only the leader knows which osdmap epochs the OSDs have.
            guard monitor.isLeader else { return .forward }
            let tags = try call.arguments.strings("tags")
            let fingerprint = try MonitorMetadataStore(monitor: monitor).fingerprint()
            let form = ReplyFormat(style: call.style ?? .jsonPretty, release: call.release)
            let write = Self(monitor: monitor).parts(tags, fingerprint).writer(named: "report", form)
            monitor.environment.compute {
                let text = write()
                let checksum = CRC32C.checksum(text, seed: reportSeed)
                return CommandReply(status: "report \(checksum)", output: text)
            } completion: { reply in
                guard monitor.state != .shutdown else { return }
                monitor.turn { call.reply(reply) }
            }
            return .later
        }
    ]

    /// Ceph seeds the report's checksum with the monitors' old port.
    private static let reportSeed: UInt32 = 6789

    private func parts(_ tags: [String], _ fingerprint: CephUUID) -> [DocumentPart] {
        var parts: [DocumentPart] = [.small { dumpReportHead(tags, fingerprint, to: &$0) }]
        let order: [any PaxosService] = [
            monitor.services.monMaps, monitor.services.osdMaps,
            monitor.services.fileSystems,
            monitor.services.auth, monitor.services.managerStats,
            monitor.services.log,
        ]
        for service in order {
            parts += service.reportParts()
            guard monitor.release >= .reef, service is MgrStatService || service is LogService else {
                continue
            }
            parts.append(
                .small {
                    $0.int("\(service.name)_first_committed", service.firstCommitted)
                    $0.int("\(service.name)_last_committed", service.lastCommitted)
                })
        }
        parts.append(.small { dumpPaxos(to: &$0) })
        return parts
    }

    private func dumpReportHead(
        _ tags: [String], _ fingerprint: CephUUID, to formatter: inout CephFormatter
    ) {
        formatter.stream("cluster_fingerprint", fingerprint)
        formatter.string("version", monitor.version.short)
        formatter.string("commit", monitor.version.commit)
        formatter.stream("timestamp", environment.now)
        // Ceph drops the last of several tags.
        formatter.string("tag", (tags.count > 1 ? tags.dropLast() : tags[...]).joined(separator: " "))
        formatter.object("health") {
            monitor.services.health.report.dump(to: &$0, withDetail: true)
        }
    }

    private func dumpPaxos(to formatter: inout CephFormatter) {
        formatter.object("paxos") {
            $0.int("first_committed", paxos.firstCommitted)
            $0.int("last_committed", paxos.lastCommitted)
            $0.int("last_pn", paxos.lastPN)
            $0.int("accepted_pn", paxos.acceptedPN)
        }
    }
}
