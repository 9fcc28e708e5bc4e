import ByteText
import CephEncoding
import CephPlacement
import ClusterArchive
import Glibc
import MonitorStore
import StoreContents
import SystemSupport
import ToolAdvice

/// Recovers a cluster that has lost all its monitors, by giving one monitor on this host a new store.
///
/// Call ``collect(from:hosts:)``, ``makePlan()`` and ``apply(_:)`` in this order. Only the last one changes the monitor's
/// data directory. Plans read from temporary copies that are removed when this object is released.
package final class Recovery {
    /// The operator's choices.
    package struct Settings {
        /// This host's root directory, if the host was booted from another disk.
        package var root = "/"
        /// The data directory to recover into. Nil selects the local monitor with the newest store.
        package var dataDirectory: String?
        /// The new monitors, as `NAME` or `NAME=ADDRESS`. Empty means the data directory's monitor alone.
        package var members: [String] = []
        /// The operator's choice, if there are several clusters or histories.
        package var side = ChosenSide()
        /// Nil detects the deployment from the path of the data directory.
        package var deployment: Deployment?
        /// The shell command that runs a command on another host.
        package var ssh = "ssh"
        /// The shell command that starts the monitor. Nil uses the deployment's command.
        package var startCommand: String?
        package var startsMonitor = true
        /// Whether to continue although local OSDs are running, which makes their maps unreadable.
        package var allowsRunningOSDs = false

        package init() {}
    }

    /// The result that a recovery would have, for the operator to review.
    /// A class, because a debug build of Swift 6.3 crashes when it copies a struct with these fields.
    package final class Plan {
        package let contents: RescuePlan
        package let monitor: RecoveredMonitor
        /// The other hosts that have OSDs whose maps are missing, and that have not been searched.
        package let unsearchedHosts: [String]

        fileprivate init(contents: RescuePlan, monitor: RecoveredMonitor, unsearchedHosts: [String]) {
            self.contents = contents
            self.monitor = monitor
            self.unsearchedHosts = unsearchedHosts
        }
    }

    package let target: RecoveryTarget
    private let settings: Settings
    private let context: RecoveryContext
    private let opener: SourceOpener
    private var found: HostSearch
    /// The paths that the operator has named.
    private var given: [String] = []
    /// The names of the sources that the operator has included after they were offered.
    package private(set) var includedSources: [String] = []
    private var remote: RemoteHosts
    package private(set) var searchedHosts: [String] = []

    /// Searches this host and chooses the monitor to recover.
    package init(_ settings: Settings, context: RecoveryContext) throws {
        (self.settings, self.context) = (settings, context)
        var found = HostSearch(root: settings.root)
        let directories = settings.dataDirectory.map { [$0] } ?? found.monitors
        guard Set(directories.compactMap(HostSearch.cluster)).count < 2 else {
            throw UnchosenCluster(dataDirectories: directories)
        }
        let scratch = ScratchDirectory(beside: directories.first ?? settings.root)
        opener = SourceOpener(context, scratch: scratch)
        target = RecoveryTarget(path: try Self.newestMonitor(of: directories, opener))
        found.keepCluster(of: target.path)
        found.setStoresAside(except: target.path)
        self.found = found
        remote = RemoteHosts(scratch, report: context.report)
    }

    /// The data directories of this host's monitors.
    package var localMonitors: [String] { found.monitors }

    private var deployment: Deployment { settings.deployment ?? Deployment(dataDirectory: target.path) }

    /// Returns the data directory with the most commits. If the stores have several histories, the plan stops anyway.
    private static func newestMonitor(of directories: [String], _ opener: SourceOpener) throws -> String {
        if directories.count == 1 { return directories[0] }
        // The plan reports the stores that cannot be read.
        let stores = directories.compactMap { path in
            (try? opener.source(at: path)).map { (path, StoreProfile($0)) }
        }
        // Copies such as ceph-a.old are skipped, because their names match no monitor in the monmap.
        let newest = stores.filter { path, profile in
            profile.monMap.flatMap { Deployment.member(ofDirectory: path, in: $0) } != nil
        }.max { $0.1.lastCommitted < $1.1.lastCommitted }
        guard let newest else {
            throw ToolError(
                .usage,
                "cannot choose the monitor to recover: no usable monitor data directory was found on this host; pass "
                    + "--into /var/lib/ceph/mon/ceph-NAME, and --members NAME=ADDRESS if the address is new")
        }
        return newest.0
    }

    /// Adds the given files and hosts to the sources, and verifies that the local daemons are stopped.
    /// - Parameter paths: bundles from ``HostBundle``, backups, archives, keyrings, directories, and names of ``unreadSources``.
    package func collect(from paths: [String], hosts: [String]) throws {
        // HOST:/PATH is known only once that host or its bundle has been read.
        let elsewhere = paths.filter { $0.contains(":/") && !FileSystem.exists($0) }
        for path in paths where !elsewhere.contains(path) { try add(path) }
        // A data directory outside the standard locations has not been found.
        if target.hasStore { found.add(HostSearch(given: target.path)) }
        try requireStoppedMonitor()
        if !settings.allowsRunningOSDs { try found.requireStoppedOSDs(deployment) }
        try search(hosts: hosts)
        for name in elsewhere { try add(found.seen.first { remote.displayName(of: $0) == name } ?? name) }
    }

    /// The stores, backups and archives that were seen, and that no plan reads.
    package var unreadSources: [UnreadSource] {
        UnreadSource.all(in: found, kept: target.earlierStores, context, name: remote.displayName)
    }

    package func include(_ source: UnreadSource) {
        includedSources.append(source.name)
        found.add(HostSearch(given: source.path))
    }

    /// Adds the sources on other hosts, over ssh.
    package func search(hosts: [String]) throws {
        searchedHosts += hosts
        for directory in try remote.fetch(hosts, by: settings.ssh) {
            var more = HostSearch(root: directory)
            more.keepCluster(of: target.path)
            found.add(more)
        }
    }

    private func add(_ path: String) throws {
        given.append(path)
        let isBundle = RemoteHosts.isTarFile(path)
        let more = HostSearch(given: isBundle ? try remote.unpack(path, from: path) : path)
        guard more.isEmpty else { return found.add(more) }
        throw ToolError(
            .noInput,
            "cannot use \(path): found no monitor store, backup, archive, OSD or keyring there; "
                + (SnapshotSeries.alternatives(to: path) ?? "check the path")
        )
    }

    private func requireStoppedMonitor() throws {
        if let directory = try? MonitorDirectory(path: target.path),
            let holder = try StoreHolder.find(of: directory.database)
        {
            throw ToolError(
                .inUse,
                "cannot recover \(target.path): in use by \(holder). If `ceph -s` works, no recovery is needed; "
                    + "otherwise stop the monitor first")
        }
    }

    /// Reads all sources that were collected so far, and plans the new store.
    /// - Throws: ``UnchosenSides`` if the operator must choose.
    package func makePlan() throws -> Plan {
        let sources = try RecoverySources(
            osdMaps: found.osds.map(\.path), old: found.stores,
            found: Set(found.stores + found.keyrings).subtracting(given),
            keyrings: found.keyrings, side: settings.side, opener: opener, name: remote.displayName)
        let contents = try RescuePlan(sources, members: settings.members, dataDirectory: target.path)
        try requireHostsCluster(contents.rescue.osdMap.fsid, from: sources)
        let monitor = RecoveredMonitor(
            contents.rescue, in: target.path, of: deployment, startCommand: settings.startCommand,
            canStart: settings.startsMonitor && (settings.root == "/" || settings.startCommand != nil))
        let known = searchedHosts + [Self.hostname]
        return Plan(
            contents: contents, monitor: monitor,
            unsearchedHosts: contents.rescue.hostsOfUnreadOSDs.filter { !known.contains($0) })
    }

    /// If the monitor's own store is lost, the sources that were found may all be another cluster's.
    private func requireHostsCluster(_ fsid: CephUUID, from sources: RecoverySources) throws {
        let witnesses = (sources.inputs.old + sources.inputs.maps).filter { StoreProfile($0).cluster == fsid }
        let names = (witnesses.isEmpty ? sources.inputs.maps : witnesses).map(\.name)
        guard settings.side.sources.isEmpty, !names.contains(where: ([target.path] + given).contains),
            let host = HostCluster(of: target.path, root: settings.root), host.fsid != fsid,
            let name = names.first
        else { return }
        throw ToolError(
            .refused,
            "nothing written: the readable sources belong to cluster \(fsid), but \(host.witness) names cluster \(host.fsid). "
                + "Add a store, a backup or the OSDs of \(host.fsid); or, to recover \(fsid), add \(Escape.shellWord("--side=\(name)"))"
        )
    }

    /// Asks the old monitors' addresses, and those in this host's configuration.
    /// - Throws: ``ToolError`` if the cluster has a quorum.
    package func requireNoQuorum(_ plan: Plan) throws {
        let configured = HostCluster.monitors(of: plan.contents.rescue.osdMap.fsid, root: settings.root)
        guard let member = try LiveQuorum(of: plan.contents, configured: configured).findMember() else {
            return
        }
        throw ToolError(
            .inUse,
            "cannot recover while the cluster has a quorum: \(member) is in one, and this monitor would start a second cluster. "
                + "If that quorum has your data, replace the lost monitors (docs/operating/add-and-remove.md); otherwise stop all monitors first"
        )
    }

    /// Writes the new store. Does not start the monitor.
    /// - Returns: the path at which the old store is kept, or nil if there was none.
    package func apply(_ plan: Plan) throws -> String? {
        try target.install(NewDataDirectory(plan.contents, context: context), engine: context.newEngine)
    }

    private static var hostname: String {
        var system = utsname()
        uname(&system)
        return withUnsafeBytes(of: &system.nodename) { String(cephBytes: Array($0.prefix { $0 != 0 })) }
    }
}
