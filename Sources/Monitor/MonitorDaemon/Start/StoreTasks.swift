import CephAuth
import CephCluster
import CephCommon
import CephEncoding
import CephInstallation
import CephPlacement
import DatabaseReader
import Monitor
import MonitorServices
import MonitorStore
import NIOCore
import StoreCheck
import SystemPackage
import SystemSupport
import ToolAdvice

/// The daemon's operations on a store before the monitor runs, or instead of running it.
enum StoreTasks {
    /// Runs `--mkfs`. An existing store is kept and is not an error, because Kubernetes runs this before
    /// every start.
    static func makeStore(_ configuration: DaemonConfiguration, _ log: FileLog) throws {
        let directory = configuration.dataDirectory
        try MonitorDirectory.refuseDanglingLink(in: directory)
        try discardUnfinishedStore(in: directory, log)
        if FileSystem.exists("\(directory)/store.db") {
            guard FileSystem.exists("\(directory)/store.db/CURRENT") else {
                // The monitor can still copy a peer's store when it starts, so this is not an error.
                return log.note(
                    "\(directory)/store.db has data but no CURRENT file; nothing was changed. "
                        + "Run '\(ToolCommand.check.on(directory))'", level: -1)
            }
            return log.note(
                "'\(directory)' already exists and is not empty: monitor may already exist; nothing was changed",
                level: -1)
        }
        let engine = try engineOfNewStore(configuration)
        let members = try InitialMonMap.make(configuration)
        // The release decides which options exist, and so whether cephx is on.
        var versioned = configuration
        versioned.options.release = try (newCluster(members, configuration)?.monmap ?? members).encodingLevel
        let keyring = try firstKeys(versioned)
        let cluster = try newCluster(members, configuration, keyring: keyring)
        let map = cluster?.monmap ?? members
        var osdmap: ByteBuffer?
        if let path = configuration.commandLine.osdMap {
            let data = try Files.contents(of: path, for: "the osdmap")
            osdmap = ByteBuffer(bytes: data)
            _ = try CephDecoder.decode(OSDMap.self, from: ByteBuffer(bytes: data), named: path)
        }
        // A store without this record would rise to the installed release.
        try DeclinedRelease(configuration: configuration).record()
        try MonitorDataDirectory.mkfs(
            MonitorMkfs(monmap: map, keyring: keyring, osdmap: osdmap), in: directory, engine: engine)
        if let release = map.release, release >= .reef {
            let isInstalled = configuration.version.release == release
            try writeOrigin(isInstalled ? configuration.version : .typical(of: release), to: directory)
        }
        log.note("created monfs at \(directory) for mon.\(configuration.id)")
        if let cluster { log.note(cluster.summary, level: cluster.isDefault ? 0 : -1) }
        if let warning = cluster?.clientWarning { log.note(warning, level: -1) }
    }

    /// Nil if the monmap is that of a running cluster.
    private static func newCluster(
        _ members: MonMap, _ configuration: DaemonConfiguration, keyring: ByteBuffer? = nil
    ) throws -> NewCluster? {
        guard members.isOfNewCluster else { return nil }
        return NewCluster(
            requested: configuration.commandLine.release, installed: configuration.installed, monmap: members,
            keyring: try keyring.map(KeyRing.init(bytes:)) ?? KeyRing())
    }

    /// Removes a database without any key, which an interrupted `--mkfs` has left.
    private static func discardUnfinishedStore(in directory: String, _ log: FileLog) throws {
        let database = "\(directory)/store.db"
        guard DatabaseDirectory.isUnfinished(database) || isEmpty(database) else { return }
        guard try FileStatus(notFollowing: database).isDirectory, try StoreHolder.find(of: database) == nil
        else { return }
        log.note("\(database) is unfinished and has no keys; creating it again", level: -1)
        try FileSystem.removeTree(database)
    }

    private static func isEmpty(_ database: String) -> Bool {
        guard let snapshot = try? SnapshotStore(path: database).snapshot else { return false }
        return snapshot.lastSequence == 0 && snapshot.tableFiles.isEmpty
    }

    /// The engine that `mon_keyvaluedb` names. By default that is LevelDB, unless the store may have to go back to a
    /// `ceph-mon` of 17.2 or later, which aborts on LevelDB.
    static func engineOfNewStore(_ configuration: DaemonConfiguration) throws -> StoreEngine {
        let option = StringOption.mon_keyvaluedb
        // The option accepts only engine names, so the fallback is never used.
        let named = StoreEngine(rawValue: configuration.options.string(option)) ?? .leveldb
        guard !configuration.options.isSet(option) else { return named }
        let releases = [configuration.installed.release, try InitialMonMap.releaseOfGivenMap(configuration)]
            .compactMap(\.self)
        return releases.contains { $0 >= .quincy } ? .rocksdb : named
    }

    /// Records when and by which version the store was created, which `mon metadata` shows since Ceph 18.
    private static func writeOrigin(_ version: ProgramVersion, to directory: String) throws {
        let now = "\(UTime.now)".replacing("+0000", with: "Z")
        try MonitorDataDirectory.write("\(now)\n", to: "\(directory)/created_at")
        try MonitorDataDirectory.write("\(version.pretty)\n", to: "\(directory)/ceph_version_when_created")
    }

    /// The initial keyring of the new store; nil if none is given and cephx is disabled.
    private static func firstKeys(_ configuration: DaemonConfiguration) throws -> ByteBuffer? {
        let list = configuration.commandLine.keyring ?? configuration.path(.keyring)
        let path = configuration.paths(in: list).first(where: FileSystem.exists) ?? list
        let policy = AuthPolicy(options: configuration.options)
        let areNeeded = (policy.clusterMethods + policy.serviceMethods).contains(.cephx)
        guard FileSystem.exists(path) else {
            let key = try configuration.givenKey()
            if !key.isEmpty {
                let text = "[mon.]\n\tkey = \(key)\n\tcaps mon = \"allow *\"\n"
                guard (try? KeyRing(bytes: ByteBuffer(cephText: text))) != nil else {
                    throw UsageError("--key: not a valid key; 'ceph-authtool --gen-print-key' generates one")
                }
                return ByteBuffer(cephText: text)
            }
            guard configuration.commandLine.keyring != nil || areNeeded else { return nil }
            throw UsageError(
                "there is no keyring at \(path): pass the cluster's keyring with --keyring, or generate one for a new cluster: "
                    + "swift-ceph-mon --generate-keyring \(path)")
        }
        let data = try Files.contents(of: path, for: "the keyring with the mon. key")
        do {
            _ = try KeyRing(bytes: ByteBuffer(bytes: data))
        } catch {
            throw UsageError("\(path) is not a keyring, or is corrupt: \(error)")
        }
        return ByteBuffer(bytes: data)
    }

    /// Opens the store with the options that its engine has, and checks that it is a monitor's.
    /// - Parameter report: receives the lines about a rewrite of the store.
    static func open(_ configuration: DaemonConfiguration, report: @escaping @Sendable (String) -> Void)
        throws -> any DatabaseStore
    {
        let directory = configuration.dataDirectory
        try requireStore(in: directory)
        let files = try MonitorDirectory(path: directory)
        if let error = files.unfinishedMkfs { throw error }
        var options = StoreOptions(configuration.options)
        options.rocksdb.reportRewrite = report
        let store = try files.open(options: options)
        try requireMagic(in: store, of: directory)
        return store
    }

    static func requireMagic(in store: any KeyValueReader, of directory: String) throws {
        guard let magic = try store.value(of: .magic) else {
            throw UsageError(
                "\(directory) has a database, but not a monitor store (monitor/magic is missing): --mkfs was interrupted; "
                    + "run it again")
        }
        guard magic == CephEncoder.encode(StoredText.monitorMagic) else {
            throw UsageError(
                "\(directory) does not contain a monitor store: its magic is '\(magic.cephText)'")
        }
    }

    static func requireConsentToSync(_ configuration: DaemonConfiguration) throws {
        guard configuration.commandLine.forceSync, !configuration.commandLine.reallyMeanIt else { return }
        throw UsageError(
            "--force-sync discards this monitor's store and syncs it from another monitor, which must be in a "
                + "quorum; add --yes-i-really-mean-it to proceed")
    }

    /// Finishes a move of the store that a kill or a power loss has interrupted.
    /// - Returns: why the store stays on another disk, where the monitor can still use it; nil if it is in its data directory.
    static func finishMove(in path: String, _ options: MonitorOptions, _ log: FileLog) throws -> String? {
        guard let directory = try? MonitorDirectory(path: path) else { return nil }
        // A store that works where it is must not move to a disk on which it could not grow or be compacted.
        let lowPercent: Int = options.int(.mon_data_avail_warn)
        let low = (DiskSpace(of: path)?.total ?? 0) / 100 * UInt64(clamping: min(lowPercent, 100))
        let spare = DatabaseDirectory.size(of: directory.database) + low
        do {
            try StoreMove.finishInterrupted(in: directory, sparing: spare) { log.note($0, level: -1) }
            return nil
        } catch {
            // Only the record of a move keeps a store from opening.
            guard directory.unfinishedMove == nil else { throw error }
            return "\(error)"
        }
    }

    static func requireStore(in directory: String) throws {
        try MonitorDirectory.refuseDanglingLink(in: directory)
        do {
            _ = try FileStatus(of: "\(directory)/store.db")
        } catch {
            throw missing(directory, error.code)
        }
    }

    /// Explains why there is no store to open.
    private static func missing(_ directory: String, _ code: Errno) -> UsageError {
        guard code != .permissionDenied else {
            return UsageError(
                "\(directory): Permission denied; this process runs as \(Accounts.ofProcess): use --setuser, or give the "
                    + "directory to that user with 'chown -R \(FileOwner.ofProcess.user): \(directory)'")
        }
        let above = directory.split(separator: "/").dropLast().joined(separator: "/")
        let others = ((try? FileSystem.names(in: "/\(above)")) ?? []).filter {
            FileSystem.exists("/\(above)/\($0)/store.db")
        }
        let hint =
            others.isEmpty
            ? "" : " Its parent directory has these stores: \(others.sorted().joined(separator: ", "))"
        let state = FileSystem.isDirectory(directory) ? "has no store.db" : "does not exist"
        return UsageError(
            "monitor data directory at '\(directory)' \(state): have you run 'mkfs'?\(hint)")
    }

    /// Runs `--extract-monmap FILE`, which does not modify the store.
    static func extractMonMap(_ path: String, _ configuration: DaemonConfiguration) throws {
        let directory = configuration.dataDirectory
        try requireStore(in: directory)
        let map = try MonMap.stored(in: SnapshotStore(path: "\(directory)/store.db"))
        try Files.write(CephEncoder.encode(map, level: map.encodingLevel).readableBytesView, toPublic: path)
        StandardError.write("wrote monmap to \(path)\n")
    }

    /// Refuses to start without enough free space (`mon_data_avail_crit`).
    /// - Throws: ``UsageError`` with the exit status `ENOSPC`.
    static func requireFreeSpace(_ configuration: DaemonConfiguration) throws {
        let directory = configuration.dataDirectory
        let stats = DataStats(dataDirectory: directory, at: .zero)
        let least: Int = configuration.options.int(.mon_data_avail_crit)
        guard stats.bytesTotal > 0, Int(stats.availablePercent) <= least else { return }
        throw UsageError(
            "the file system of \(directory) has only \(stats.availablePercent)% free "
                + "(\(CephUnits.bytes(stats.bytesAvailable))), and a full disk would prevent repairs. "
                + StoreAdvice(directory: directory).fullDisk(with: StoreVerification.fault(in: directory))
                + ". To start anyway, pass --mon-data-avail-crit=0",
            status: Errno.noSpace.rawValue)
    }

    /// `--inject-monmap FILE`: writes a map into the store as the newest one, without the agreement of other
    /// monitors.
    static func injectMonMap(_ path: String, _ configuration: DaemonConfiguration) throws {
        let data = try Files.contents(of: path, for: "the monmap")
        var map: MonMap
        do {
            map = try CephDecoder.decode(MonMap.self, from: ByteBuffer(bytes: data), named: path)
        } catch {
            throw UsageError("\(path) is not a monmap, or is corrupt; --extract-monmap writes one (\(error))")
        }
        guard map.minMonRelease <= .newest else {
            throw UsageError(
                "nothing changed: \(path) is from Ceph \(map.minMonRelease.rawValue), which this tool does not know; "
                    + "inject it with the ceph-mon of that release")
        }
        defer { Files.giveToOwner(ofDirectory: configuration.dataDirectory) }
        try refuseLostLog(in: configuration.dataDirectory)
        // Opening the store gives the better message if it cannot be read.
        try (try? SnapshotStore(path: "\(configuration.dataDirectory)/store.db"))?.requireKnownRelease(
            named: configuration.dataDirectory)
        let given = map.ciphers
        let givenRelease = map.encodingLevel
        try inject(&map, into: open(configuration) { Terminal.note($0) }, configuration)
        if map.ciphers.allowed != given.allowed {
            Terminal.note("\(path) has only the default cipher settings, so the cluster keeps its own")
        }
        if map.encodingLevel != givenRelease {
            Terminal.note(
                "\(path) has an older release, so the cluster keeps \(map.minMonRelease) and its features")
        }
        if let lockout = lockout(in: configuration) { Terminal.note("warning: \(lockout)") }
    }

    /// Opening the store would erase the evidence of the loss.
    private static func refuseLostLog(in path: String) throws {
        guard let directory = try? MonitorDirectory(path: path),
            let loss = StoreChecker.SmallFiles(directory).lostLog
        else { return }
        let fix = loss.fixText(path: path).map { "; \($0)" } ?? ""
        throw UsageError("nothing changed: in \(path), \(loss.sentence)\(fix)")
    }

    /// Nil also for a store that cannot be loaded, which the start reports.
    private static func lockout(in configuration: DaemonConfiguration) -> String? {
        guard let store = try? SnapshotStore(path: "\(configuration.dataDirectory)/store.db") else {
            return nil
        }
        return (try? Monitor.tryStart(on: store, name: configuration.id, options: configuration.options))?
            .lockout
    }

    private static func inject(
        _ map: inout MonMap, into store: any DatabaseStore, _ configuration: DaemonConfiguration
    ) throws {
        let last = try store.version(.lastCommitted(StorePrefix.monMap)) ?? 0
        // The release and the ciphers of a new store protect no data yet.
        let hasData = try last > 0 || store.version(.lastCommitted(StorePrefix.osdMap)) != nil
        // `created` tells the cluster from a second one with its fsid, but monmaptool writes another time on each host.
        if map.epoch == 0 { map.created = .zero }
        // An unreadable map is a reason to inject one.
        if hasData || map.release == nil, let old = try? configuration.monMapAtStart(on: store) {
            map.keepCiphers(of: old)
            if last > 0 { map.created = old.created }
            // The store's records have the encodings of the old map's release, which an older monmaptool does not know.
            map.minMonRelease = max(map.minMonRelease, old.minMonRelease)
            map.persistentFeatures.formUnion(old.persistentFeatures)
        }
        // Use an epoch above all existing ones, so that none is overwritten.
        map.epoch = max(1, UInt32(clamping: last + 1))
        var transaction = StoreTransaction()
        let value = CephEncoder.encode(map, level: map.encodingLevel)
        transaction.put(StorePrefix.monMap, UInt64(map.epoch), value)
        transaction.put(
            StorePrefix.monMap, "latest",
            CephEncoder.encode(LatestMonMap(version: UInt64(map.epoch), map: map), level: map.encodingLevel))
        transaction.put(.lastCommitted(StorePrefix.monMap), version: UInt64(map.epoch))
        if last == 0 { transaction.put(.firstCommitted(StorePrefix.monMap), version: UInt64(map.epoch)) }
        try transaction.preventReplay(of: store)
        try store.apply(transaction, sync: true)
    }
}
