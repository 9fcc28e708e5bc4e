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
