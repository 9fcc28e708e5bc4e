import CephCluster
import CephCommands
import CephEncoding
import CephPlacement
import Monitor
import MonitorServices
import MonitorStore
import NIOCore

/// What is known of the cluster that a plan is for.
package struct PlanSource {
    let store: any KeyValueReader
    let now: UTime
    /// The monitors' options that the configuration database does not have, such as those from `ceph.conf`.
    package var options: [(name: String, value: String)] = []
    /// The connected clients; nil if they are unknown.
    package var clients: [ClientGroup]?
    /// The names of the monitors in the quorum; nil if they are unknown.
    package var quorum: Set<String>?
    /// The daemons of each type on each host, as `node ls` lists them; nil to take them from the store.
    package var nodes: [String: [String: [String]]]?
    /// The manager's statistics of each PG and OSD; nil if they are unknown.
    package var statistics: PGMap?
    /// The cluster's commands, including those of manager modules; nil to take them from the store.
    package var commands: CommandLineMatcher?
    /// The parts of the state that `store` lacks, each with the reason.
    package var missing: [StatePart: String] = [:]
    /// Further gaps in the information, as sentences for the report.
    package var notes: [String] = []

    /// - Parameter now: the time at which the commands run; nil for the present.
    package init(store: any KeyValueReader, now: UTime? = nil) {
        self.store = store
        self.now = now ?? UTime(seconds: UTime.now.seconds)
    }

    /// The source for a store, a backup or an archive.
    package static func offline(
        _ store: any KeyValueReader, options: [(name: String, value: String)], now: UTime? = nil
    ) -> PlanSource {
        var source = PlanSource(store: store, now: now)
        source.options = options
        source.notes = [
            "A store has neither the connected clients nor the monitors' ceph.conf; pass options as --NAME=VALUE."
        ]
        return source
    }

    /// The source for the output of `ceph osd getmap`, which has no secrets.
    /// - Throws: `CephDecodingError`
    package static func offline(osdMap bytes: ByteBuffer, options: [(name: String, value: String)]) throws
        -> PlanSource
    {
        var source = PlanSource(store: try ExportedState(osdMap: bytes).makeStore())
        source.options = options
        for part in StatePart.allCases { source.missing[part] = "the input is only an osdmap" }
        source.notes = ["An osdmap has no sizes, clients, monitors or options; pass options as --NAME=VALUE."]
        return source
    }
}

/// A part of the monitors' state that only some commands use, and that a client may be unable to read.
package enum StatePart: Sendable, CaseIterable {
    case keys, configKeys, configuration, fileSystems, managers, monitors
    /// The history of the configuration, health mutes and NVMe-oF gateways, which no command exports in full.
    case internalState

    package var name: String {
        switch self {
        case .keys: "the cephx keys"
        case .configKeys: "the names of the config-keys"
        case .configuration: "the configuration database"
        case .fileSystems: "the FSMap"
        case .managers: "the mgrmap"
        case .monitors: "the monmap"
        case .internalState: "the state that it changes"
        }
    }

    /// Whether the command's verdict depends on this part.
    package func isRequired(by prefix: String) -> Bool {
        let starts: [String] =
            switch self {
            case .keys: ["auth ", "fs authorize"]
            case .configKeys: ["config-key "]
            case .configuration: ["config "]
            case .fileSystems: ["fs ", "mds ", "osd pool rm", "osd pool delete", "osd tier "]
            case .managers: ["mgr "]
            case .monitors: ["mon "]
            case .internalState: ["config reset", "health ", "nvme-gw "]
            }
        return starts.contains(where: prefix.hasPrefix)
    }

    /// Whether the command needs this part, or may change it.
    package func isUsed(by prefix: String) -> Bool {
        let changesSecrets = ["osd new", "osd purge", "osd destroy"].contains(where: prefix.hasPrefix)
        return isRequired(by: prefix) || prefix == "mon set" && self == .keys
            || changesSecrets && (self == .keys || self == .configKeys)
    }
}
