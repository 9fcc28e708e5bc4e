import CephEncoding
import CephTypes
import MonitorStore
import NIOCore

/// `ceph report`: the state of the whole cluster in one document, for remote support.
extension Monitor {
    static let reportCommands: [Command] = [
        .monitor("report") { monitor, call in
            try monitor.mustBeInQuorum()
            // Only the leader knows which osdmap epochs the OSDs have.
            guard monitor.isLeader else { return .forward }
            let tags = try call.arguments.strings("tags")
            let fingerprint = try monitor.fingerprint()
            let form = AnswerForm(style: call.style ?? .jsonPretty, level: call.level)
            let write = monitor.reportParts(tags, fingerprint).writer(named: "report", form)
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

    private func reportParts(_ tags: [String], _ fingerprint: CephUUID) -> [DocumentPart] {
        var parts: [DocumentPart] = [.small { self.dumpReportHead(tags, fingerprint, to: &$0) }]
        let order: [any PaxosService] = [
            service(MonMapService.self), service(OSDMapService.self), service(MDSMapService.self),
            service(AuthService.self), service(MgrStatService.self), service(LogService.self),
        ]
        for service in order {
            parts += service.reportParts()
            guard level >= .reef, service is MgrStatService || service is LogService else { continue }
            parts.append(
                .small {
                    $0.int("\(service.name)_first_committed", service.firstCommitted)
                    $0.int("\(service.name)_last_committed", service.lastCommitted)
                })
        }
        parts.append(.small { self.dumpPaxos(to: &$0) })
        return parts
    }

    private func dumpReportHead(
        _ tags: [String], _ fingerprint: CephUUID, to formatter: inout CephFormatter
    ) {
        formatter.stream("cluster_fingerprint", fingerprint)
        formatter.string("version", version.short)
        formatter.string("commit", version.commit)
        formatter.stream("timestamp", environment.now)
        // Ceph drops the last of several tags.
        formatter.string("tag", (tags.count > 1 ? tags.dropLast() : tags[...]).joined(separator: " "))
        formatter.object("health") { service(HealthService.self).report.dump(to: &$0, withDetail: true) }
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
