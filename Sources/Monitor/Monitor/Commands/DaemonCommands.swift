import CephCluster
import CephCommands
import CephCommon
import CephEncoding
import MonitorServices
import NIOCore

/// Commands that list daemons, their hosts and their versions.
struct DaemonCommands: MonitorComponent {
    let monitor: Monitor

    private var services: ServiceSet { monitor.services }

    static let all: [Command<Monitor>] = [
        .clusterQuery("node ls") { monitor, call in
            .reply(try Self(monitor: monitor).listNodes(try call.arguments.string("type") ?? "all", call))
        },
        .monitor("mon metadata") { monitor, call in .reply(try Self(monitor: monitor).monMetadata(call)) },
        .monitor("mon count-metadata") { monitor, call in
            let property = try call.arguments.string("property") ?? ""
            return .reply(try Self(monitor: monitor).countMonitors(by: property, call))
        },
        .monitor("mon versions") {
            monitor, call in .reply(try Self(monitor: monitor).countMonitors(by: "ceph_version", call))
        },
        .clusterQuery("versions") {
            monitor, call in
            let kinds = try Self(monitor: monitor).versionCounts()
            return .reply(
                call.formatted(.jsonPretty) { formatter in
                    formatter.object("version") { section in
                        var overall: CephMap<String, Int> = [:]
                        // Up to 16.2, kinds without daemons are shown too.
                        for (kind, counts) in kinds where call.release < .quincy || !counts.isEmpty {
                            counts.dump(kind, to: &section)
                            for (version, count) in counts { overall[version, default: 0] += count }
                        }
                        overall.dump("overall", to: &section)
                    }
                })
        },
    ]

    private func countMonitors(by property: String, _ call: CommandCall) throws -> CommandReply {
        let counts = try services.monitorCensus().counts(of: property)
        return CommandReply(output: .streamed(call.text { counts.dump(property, to: &$0) }))
    }

    /// Counts versions by daemon type, in Ceph's order, then those of the services that the manager reports.
    private func versionCounts() throws -> [(kind: String, counts: CephMap<String, Int>)] {
        let field = "ceph_version"
        let daemons = [
            ("mon", try services.monitorCensus()), ("mgr", try services.managers.census()),
            ("osd", try services.osdMaps.census(onlyUp: true)),
            ("mds", try services.fileSystems.census()),
        ].map { ($0.0, $0.1.counts(of: field)) }
        let services = monitor.services.managerStats.serviceMap.extraServices
        return daemons + services.map { ($0.key, $0.value.counts(of: field)) }
    }

    private func listNodes(_ type: String, _ call: CommandCall) throws -> CommandReply {
        var kinds: [(String, DaemonCensus)] = []
        if type == "all" || type == "mon" { kinds.append(("mon", try services.monitorCensus())) }
        if type == "all" || type == "osd" {
            kinds.append(("osd", try services.osdMaps.census(onlyUp: false)))
        }
        // Ceph omits the MDS list until some MDS has reported its metadata.
        let hasMDS = try monitor.services.fileSystems.hasStoredMetadata
        if type == "mds" || (type == "all" && hasMDS) {
            kinds.append(("mds", try services.fileSystems.census()))
        }
        if type == "all" || type == "mgr" { kinds.append(("mgr", try services.managers.census())) }
        func dump(to formatter: inout CephFormatter) {
            for (kind, census) in kinds { Self.dump(census, kind, to: &formatter) }
        }
        let text = call.text { formatter in
            if type == "all" { formatter.object("nodes") { dump(to: &$0) } } else { dump(to: &formatter) }
        }
        return CommandReply(output: .streamed(text))
    }

    /// Writes the daemons by host: OSDs as numbers, all others as names.
    private static func dump(_ census: DaemonCensus, _ kind: String, to formatter: inout CephFormatter) {
        formatter.object(kind) { hosts in
            for (host, names) in census.byHost {
                hosts.array(host) { list in
                    for name in names {
                        if kind == "osd" { list.unquoted(kind, name) } else { list.string(kind, name) }
                    }
                }
            }
        }
    }

    private func monMetadata(_ call: CommandCall) throws -> CommandReply {
        let known = try services.monitorCensus().daemons
        func metadata(of name: String) -> DaemonMetadata? { known.first { $0.name == name }?.metadata }
        if let name = try call.arguments.string("id") {
            guard monmap.contains(name) else { throw CommandError(.noEntry, "requested mon not found") }
            let own = metadata(of: name)
            let text = call.text { formatter in
                formatter.object("mon_metadata") { section in own?.dump(to: &section) }
            }
            return CommandReply(output: .streamed(text))
        }
        let text = call.text { formatter in
            formatter.array("mon_metadata") { list in
                for name in monmap.ranks {
                    list.object("mon") {
                        $0.string("name", name)
                        metadata(of: name)?.dump(to: &$0)
                    }
                }
            }
        }
        return CommandReply(output: .streamed(text))
    }
}
