import CephCluster
import CephCommon
import CephEncoding
import ClusterRecovery
import Consensus
import DatabaseReader
import MonitorStore
import NIOCore
import StoreAnalysis
import SystemSupport

/// A monitor's data directory on this host.
struct LocalMonitor: Sendable {
    let name: String
    let path: String
    /// The process that has the store open.
    private(set) var holder: StoreHolder?
    /// The addresses at which that process listens; nil if they are unknown.
    private(set) var sockets: [CephEncoding.SocketAddress]?
    private(set) var isStuckInSync = false
    /// False also if the lock could not be examined.
    private(set) var isKnownToBeStopped = false
    private(set) var monMap: MemberList?
    private(set) var earlierMonMaps: [MemberList] = []
    /// Whether members were removed from the monmap by an edit, and no leader has been elected since.
    private(set) var hasUnusedMonMap = false
    /// Whether the store is as mkfs has left it.
    private(set) var isNew = false
    private(set) var key: CryptoKey?
    /// Whether peers reach the monitor at another address than the one that it binds.
    private(set) var isTranslated = false
    /// The faults of the files and the address.
    private(set) var faults: [QuorumFinding] = []
    /// The failures of the start check.
    private(set) var obstacles: [QuorumFinding] = []
    /// Empty unless the monitor is stopped, or has just restarted.
    private(set) var lastRuns: [LastRun] = []
    private(set) var unexamined: [String] = []

    var isRunning: Bool { holder != nil }
    var addresses: [EntityAddress] { monMap?.mons.first { $0.name == name }?.addresses ?? [] }

    /// Whether the directory is a copy such as `ceph-a.old`, which no monitor of that name has used.
    var isCopy: Bool {
        guard let monMap, !isNew, !isRunning else { return false }
        return !(earlierMonMaps + [monMap]).contains { $0.contains(name) }
    }

    init(name: String, path: String, monMap: MemberList?, earlierMonMaps: [MemberList] = []) {
        (self.name, self.path, self.monMap, self.earlierMonMaps) = (name, path, monMap, earlierMonMaps)
        isKnownToBeStopped = true
    }

    init(stalled name: String, path: String) {
        (self.name, self.path) = (name, path)
        unexamined = ["\(path), which was not read in time; its disk may be stalled"]
    }

    /// Examines the process and the files, but not the contents of the store.
    init(name: String, path: String, options: MonitorOptions) {
        (self.name, self.path) = (name, path)
        key =
            FileSystem.contents(ofRegularFile: "\(path)/keyring").flatMap {
                try? KeyRing(bytes: ByteBuffer(bytes: $0))
            }?.keys[AuthEntityName(.mon)]?.key
        do {
            try findProcess()
            checkLocation()
            try checkFiles(options)
        } catch {
            note(error)
        }
        // Rook's monitors have the addresses of services or pods.
        isTranslated =
            EntityAddress(options.string(.public_bind_addr))?.socket.isBlank == false
            || Deployment(dataDirectory: path) == .rook
    }

    /// Reads the store for about two seconds, and checks the address in its monmap.
    func withStore() -> LocalMonitor {
        var monitor = self
        do { if isKnownToBeStopped || isRunning { try monitor.readStore() } } catch { monitor.note(error) }
        monitor.checkAddress()
        return monitor
    }

    mutating func checkAddress() {
        guard !isTranslated, let lost = addresses.first(where: { !PortProbe($0).isLocal }) else { return }
        let evidence = "its monmap has \(lost.socket.hostDescription), but no interface of this host does"
        faults.append(QuorumFinding(.addressLost, evidence))
    }

    /// The same monitor, after ``withStore()`` has not ended in time.
    func withUnreadStore() -> LocalMonitor {
        var monitor = self
        monitor.unexamined.append(
            "the store of mon.\(name), which was not read in time; run 'monstore-tool \(path) check'")
        return monitor
    }

    private mutating func note(_ error: any Error) {
        if (error as? StoreError)?.meansLostData == true, !isRunning {
            faults.append(QuorumFinding(.storeCorrupt, "\(error)"))
        } else {
            unexamined.append("the store of mon.\(name): \(error)")
        }
    }

    /// - Parameter lastRuns: nil if the logs were not read in time.
    mutating func note(lastRuns: [LastRun]?) {
        self.lastRuns = lastRuns ?? []
        guard lastRuns == nil || isKnownToBeStopped && self.lastRuns.isEmpty else { return }
        unexamined.append("how the last run of mon.\(name) ended: no log of it could be read")
    }

    /// - Parameter startFailures: nil if the check has not ended in time.
    mutating func note(startFailures: [(step: String, failure: String)]?) {
        // Another user's failures say nothing about the monitor.
        let user = FileOwner.ofProcess.user
        guard let startFailures, user == 0 || user == (try? FileStatus(of: path))?.owner.user else {
            return unexamined.append("whether mon.\(name) can start; run 'swift-ceph-mon --check' as root")
        }
        noteObstacles(startFailures)
    }

    mutating func noteObstacles(_ startFailures: [(step: String, failure: String)]) {
        // The address to bind may be on a command line that only the orchestrator knows.
        obstacles = startFailures.filter { $0.step != "address" || Deployment(dataDirectory: path) != .rook }
            .map { QuorumFinding($0.step == "key" ? .wrongKey : .cannotStart, $0.failure) }
    }

    private mutating func findProcess() throws {
        try FileSystem.requireAccess(toDirectory: path)
        holder = try StoreHolder.find(of: "\(path)/store.db")
        isKnownToBeStopped = holder == nil
        sockets = holder.flatMap { ListeningSockets.of(process: $0.processID) }
        isStuckInSync = holder.map { StuckSync.isSeen(in: $0.processID) } ?? false
    }

    private mutating func checkLocation() {
        do {
            try MonitorDirectory.refuseDanglingLink(in: path)
        } catch {
            faults.append(QuorumFinding(.storeMoved, "\(error)"))
        }
        let directory = try? MonitorDirectory(path: path)
        if let text = directory?.unfinishedMove?.description ?? directory?.scratchWarning {
            faults.append(QuorumFinding(.storeMoved, text))
        }
    }

    private mutating func checkFiles(_ options: MonitorOptions) throws {
        let (space, least): (_, Int) = (try FileSystemSpace(of: path), options.int(.mon_data_avail_crit))
        if space.total > 0, Int(Double(space.available) * 100 / Double(space.total)) <= least {
            faults.append(
                QuorumFinding(
                    .diskFull,
                    "\(path) has \(CephUnits.bytes(space.available)) free, and mon_data_avail_crit requires more than \(least) %"
                ))
        }
        guard !isRunning, let owner = NewDataDirectory.owner(for: path) else { return }
        let files =
            [path, "\(path)/keyring", "\(path)/store.db"]
            + (try FileSystem.names(in: "\(path)/store.db")).map { "\(path)/store.db/\($0)" }
        if let file = files.first(where: { (try? FileStatus(of: $0).owner.user) ?? owner.user != owner.user })
        {
            faults.append(QuorumFinding(.wrongOwner, "\(file) does not belong to user \(owner.user)"))
        }
    }

    private mutating func readStore() throws {
        let deadline = ContinuousClock.now + .seconds(2)
        let store = try SnapshotStore(path: "\(path)/store.db")
        let stored = try StoredMonMap(in: store)
        (monMap, isNew) = (MemberList(stored.map), stored.version == nil)
        hasUnusedMonMap =
            try store.value(of: StoreKey(StorePrefix.monitorStore, "last_metadata")).map {
                try !isRunning && MonitorMetadata.decode(from: $0).isOlder(than: stored.map)
            } ?? false
        earlierMonMaps = try (0..<(stored.version ?? 0)).suffix(100).compactMap { version in
            try store.value(of: StoreKey(StorePrefix.monMap, "\(version)")).map {
                MemberList(try MonMap.decode(from: $0))
            }
        }
        // A monitor with cipher settings prefers the key in its store, which a rotation has made newer than the keyring.
        if stored.map.hasCiphers, let version = try store.version(.lastCommitted(StorePrefix.auth)) {
            key = try MapVersions(reader: store).auth(version).keys.secrets[AuthEntityName(.mon)]?.key ?? key
        }
        guard !isRunning else { return }
        try store.forEach { _, _, _ in ContinuousClock.now < deadline }
        if ContinuousClock.now >= deadline {
            unexamined.append("the rest of the store of mon.\(name); run 'monstore-tool \(path) check'")
        }
    }
}
