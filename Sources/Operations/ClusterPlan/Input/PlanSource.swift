import CephCluster
import CephCommands
import CephEncoding
import CephPlacement
import Monitor
import MonitorServices
import NIOCore
import StoreModel

/// What is known of the cluster that a plan is for.
package struct PlanSource {
    let store: any KeyValueReader
    let now: UTime
    /// The monitors' options that the configuration database does not have, such as those from `ceph.conf`.
    package var options: [(name: String, value: String)] = []
    /// The monitors' keyring file; empty if it is unknown.
    package var keyring = KeyRing()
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

    private static let optionsAdvice = "pass options as --NAME=VALUE"

    /// The source for a store, a backup or an archive.
    package static func offline(
        _ store: any KeyValueReader, options: [(name: String, value: String)], now: UTime? = nil
    ) -> PlanSource {
        var source = PlanSource(store: store, now: now)
        source.options = options
        source.missing[.options] = "a store has no ceph.conf; \(optionsAdvice)"
        source.notes = [
            "A store has neither the connected clients nor the monitors' ceph.conf; \(optionsAdvice)."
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
        source.missing[.options] = "the input is only an osdmap; \(optionsAdvice)"
        source.notes = ["An osdmap has no sizes, clients, monitors or options; \(optionsAdvice)."]
        return source
    }
}
