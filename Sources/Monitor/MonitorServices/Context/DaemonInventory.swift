import CephCluster
import CephCommands
import CephCommon
import CephEncoding

/// The metadata that daemons of one kind have reported.
package struct DaemonCensus {
    /// Names such as `a` or `3`; the metadata is nil for a daemon that has reported none.
    package var daemons: [(name: String, metadata: DaemonMetadata?)] = []

    /// The number of daemons for each value of a field. A daemon without the field counts as `unknown`.
    package func counts(of field: String) -> CephMap<String, Int> {
        daemons.reduce(into: [:]) { $0[$1.metadata?[field] ?? "unknown", default: 0] += 1 }
    }

    /// The daemons' names by host. Daemons that have not reported their host are left out.
    package var byHost: CephMap<String, [String]> {
        daemons.reduce(into: [:]) { hosts, daemon in
            if let host = daemon.metadata?["hostname"] { hosts[host, default: []].append(daemon.name) }
        }
    }
}

extension CephMap where Key == String, Value == Int {
    /// An object with a number for each key.
    package func dump(_ name: String, to formatter: inout CephFormatter) {
        formatter.object(name) { for (key, count) in self { $0.int(key, count) } }
    }

    func reply(to call: CommandCall, named name: String) -> CommandReply {
        call.formatted(.jsonPretty) { dump(name, to: &$0) }
    }
}

/// Collects the metadata of each daemon type from its service.
package struct DaemonInventory {
    let context: any ServiceContext

    package func monitors() throws -> DaemonCensus {
        let stored = try context.storedMonitorMetadata()
        return DaemonCensus(
            daemons: stored.monitors.map { rank, metadata in
                (context.monmap.name(ofRank: Int(rank)) ?? "\(rank)", metadata)
            })
    }

    package func managers() throws -> DaemonCensus {
        let service = context.service(MgrService.self)
        return DaemonCensus(
            daemons: try service.map.allNames.map { ($0, try service.metadata(of: $0)) })
    }

    /// - Parameter onlyUp: counts only the OSDs that are up, not all that exist and aren't destroyed.
    /// - Parameter field: a field to read instead of the versions and the host.
    package func osds(onlyUp: Bool, field: String? = nil) throws -> DaemonCensus {
        let service = context.service(OSDMapService.self)
        let map = service.map
        let known = try service.metadataStore.fields(field.map { [$0] } ?? OSDMetadataStore.summaryFields)
        return DaemonCensus(
            daemons: map.osdNumbers.filter {
                onlyUp ? map.isUp($0) : map.exists($0) && !map.state(of: $0).contains(.destroyed)
            }.map { osd in
                ("\(osd)", known[osd].map { DaemonMetadata($0) })
            })
    }

    package func mdsDaemons() throws -> DaemonCensus {
        let service = context.service(MDSMapService.self)
        let known = service.map.allInfo
        return DaemonCensus(
            daemons: try service.storedMetadata().servers.map { gid, metadata in
                (known[gid]?.name ?? "", metadata)
            })
    }

    /// Daemons by version (`get_all_versions`). Unreadable metadata is left out.
    func daemonsByVersion() -> CephMap<String, [String]> {
        let kinds: [(String, () throws -> DaemonCensus)] = [
            ("mon", monitors), ("osd", { try self.osds(onlyUp: true) }), ("mds", mdsDaemons),
            ("mgr", managers),
        ]
        var versions: CephMap<String, [String]> = [:]
        for (kind, census) in kinds {
            do {
                for (name, metadata) in try census().daemons {
                    guard let version = metadata?["ceph_version_short"] else { continue }
                    versions[version, default: []].append("\(kind).\(name)")
                }
            } catch {
                context.environment.log(0, .mon, "cannot read \(kind) metadata: \(error)")
            }
        }
        return versions
    }
}
