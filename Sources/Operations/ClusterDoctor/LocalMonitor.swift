import CephCluster
import CephCommon
import CephEncoding
import ClusterRecovery
import DatabaseReader
import MonitorStore
import NIOCore
import StoreCheck
import StoreContents
import StoreEditing
import SystemSupport
import ToolAdvice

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
    /// The size of the store's files; nil if they could not be listed.
    private(set) var storeBytes: UInt64?
    /// Whether peers reach the monitor at another address than the one that it binds.
    private(set) var isTranslated = false
    /// The faults of the files and the address.
    private(set) var faults: [QuorumFinding] = []
    /// The failures of the start check.
    private(set) var obstacles: [QuorumFinding] = []
    /// Nil if `check` has not judged the store.
    private(set) var condition: StoreCondition?
    /// The keys and capabilities in the store of a running monitor; nil if they were not read.
    private(set) var keys: CephMap<AuthEntityName, EntityAuth>?
    private(set) var logs = MonitorLogs.Excerpts()
    /// Empty unless the monitor's systemd unit is masked.
    private(set) var unmaskCommands: [String] = []
    private(set) var unexamined: [String] = []

    var lastRuns: [LastRun] { logs.lastRuns }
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
            let size = DatabaseDirectory.size(of: "\(path)/store.db")
            if size > 0 { storeBytes = size }
            try checkFiles(options)
        } catch {
            note(error)
        }
        // Rook's monitors have the addresses of services or pods.
        isTranslated =
            EntityAddress(options.string(.public_bind_addr))?.socket.isBlank == false
            || Deployment(dataDirectory: path) == .rook
        unmaskCommands = SystemdUnit(of: self)?.unmaskCommands ?? []
    }

    /// Reads the monmaps and the `mon.` key from the store, and checks the monitor's address.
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
        monitor.unexamined.append("the monmap of mon.\(name), which was not read in time")
        return monitor
    }

    /// Checks the store of a stopped monitor, or reads the keys of a running one. Takes up to eight seconds.
    func examined() async -> LocalMonitor {
        var monitor = self
        if isRunning {
            monitor.keys =
                await blocking(atMost: .seconds(8)) {
                    try? Self.keys(in: SnapshotStore(path: "\(path)/store.db"))
                } ?? nil
        } else if isKnownToBeStopped {
            let result = await blocking(atMost: .seconds(8)) {
                Result { StoreCondition(try CheckReport(of: MonitorDirectory(path: path)), path: path) }
            }
            do { monitor.note(check: try result?.get()) } catch { monitor.note(error) }
        }
        return monitor
    }

    /// - Parameter condition: nil if `check` has not ended in time.
    mutating func note(check condition: StoreCondition?) {
        guard let condition else {
            return unexamined.append(
                "the store of mon.\(name), which was not checked in time; run '\(ToolCommand.check.on(path))'"
            )
        }
        self.condition = condition
        faults += condition.faults
    }

    private mutating func note(_ error: any Error) {
        let text = "the store of mon.\(name): \(error)"
        if !unexamined.contains(text) { unexamined.append(text) }
    }

    /// - Parameter logs: nil if they were not read in time.
    mutating func note(logs: MonitorLogs.Excerpts?) {
        self.logs = logs ?? MonitorLogs.Excerpts()
        unexamined += self.logs.unexamined
        guard logs == nil || isKnownToBeStopped && lastRuns.isEmpty && !isNew else { return }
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
        if let text = directory?.unfinishedMove?.description {
            faults.append(QuorumFinding(.storeMoved, text))
        }
    }

    /// - Parameter required: the percentage of free space that a start must exceed.
    mutating func note(free: UInt64, of total: UInt64, required: Int) {
        guard total > 0, Int(Double(free) * 100 / Double(total)) <= required else { return }
        let evidence =
            "\(path) has \(CephUnits.bytes(free)) free, and mon_data_avail_crit requires more than \(required) %"
        faults.append(QuorumFinding(.diskFull, evidence))
    }

    private mutating func checkFiles(_ options: MonitorOptions) throws {
        let space = try FileSystemSpace(of: path)
        note(free: space.available, of: space.total, required: options.int(.mon_data_avail_crit))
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
        if stored.map.hasCiphers { key = try Self.keys(in: store)?[AuthEntityName(.mon)]?.key ?? key }
    }

    private static func keys(in store: SnapshotStore) throws -> CephMap<AuthEntityName, EntityAuth>? {
        try store.version(.lastCommitted(StorePrefix.auth)).map {
            try MapVersions(reader: store).auth($0).keys.secrets
        }
    }
}
