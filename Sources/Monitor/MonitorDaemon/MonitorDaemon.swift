import BuildIdentity
import CephAuth
import CephCluster
import CephEncoding
import CephInstallation
import Consensus
import ConsensusTypes
import Messenger
import Monitor
import MonitorServices
import MonitorStore
import NIOCore
import NIOPosix
import SystemPackage
import SystemSupport
import ToolAdvice

/// A running monitor with its store, its loop, its network, and its admin and metrics sockets.
package final class MonitorDaemon: @unchecked Sendable {
    // Unchecked: the monitor's objects are used only on `loop`, and the rest does not change after `start`.
    let configuration: DaemonConfiguration
    /// The `mon.` key in the keyring file at the start.
    let keyringAtStart: KeyRing
    private let group: MultiThreadedEventLoopGroup
    /// A separate thread for unauthenticated peers, so that a flood of them cannot occupy the monitor's
    /// thread.
    private let unauthenticatedGroup: MultiThreadedEventLoopGroup
    let loop: any EventLoop
    let log: FileLog
    let daemonStore: DaemonStore
    var steps: StartSteps { StartSteps(configuration: configuration) }
    private var store: GuardedStore { daemonStore.database }
    /// Set on the loop if the monitor has stopped to start again on another store.
    var storeChange: StoreChange?
    /// The unreadable part of the store that the monitor knew of at that moment.
    var storeFault: StoreError?
    /// How often this process has returned to a store that it had taken for corrupt.
    let returns: Int
    /// Why the store is still in a scratch directory.
    private var moveFailure: String?
    var runningVerification: EventLoopFuture<Bool>?
    var settingsSaver: RepairSettingsSaver?
    var environment: DaemonEnvironment?
    private let descriptors: DescriptorLimit
    var monitor: Monitor?
    private var network: MonitorNetwork?
    var messenger: Messenger?
    private var managerLink: ManagerLink?
    private var adminCommands: AdminCommands?
    private var adminSocket: AdminSocket?
    /// Set on the loop.
    var metricsPort: MetricsPort?
    let ended: EventLoopPromise<String?>

    init(
        _ configuration: DaemonConfiguration, _ log: FileLog, after handover: DaemonStore.Handover,
        returns: Int
    ) throws {
        self.returns = returns
        var configuration = configuration
        self.log = log
        let loops = Self.loops(configuration.options)
        descriptors = .raise()
        try descriptors.requireRoom(forEventLoops: loops + 1)
        group = MultiThreadedEventLoopGroup(numberOfThreads: loops)
        unauthenticatedGroup = MultiThreadedEventLoopGroup(numberOfThreads: 1)
        loop = group.next()
        let steps = StartSteps(configuration: configuration)
        try steps.requireOptions()
        if case .none = handover {
            moveFailure = try StoreTasks.finishMove(
                in: configuration.dataDirectory, configuration.options, log)
            try steps.requireFiles()
        } else {
            try StoreTasks.requireFreeSpace(configuration)
        }
        // An operator who starts the monitor on an almost full disk needs the reserve to delete data.
        DiskReserve(directory: configuration.dataDirectory).release(ifLeft: 128 << 20)
        daemonStore = try DaemonStore(configuration, after: handover, log: log)
        // Report the engine of the existing store, not the default for new stores.
        try configuration.options.set(
            "mon_keyvaluedb", to: daemonStore.database.counters.engine.rawValue, at: .default)
        self.configuration = configuration
        keyringAtStart = configuration.monitorKeyring
        ended = loop.makePromise(of: String?.self)
        noteEngine()
    }

    /// Loads the store, listens, and joins the quorum.
    func start() async throws {
        if configuration.commandLine.forceSync, case .none = daemonStore.handover { try markForSync() }
        let snapshot = KeySnapshot(keyring: keyringAtStart)
        if !configuration.commandLine.prefersKeyring,
            let key = RepairFiles(directory: configuration.dataDirectory).savedKey
        {
            snapshot.preferUntilLoaded(key)
        }
        let (network, addresses, rank) = try await loop.submit { try self.makeMonitor(snapshot) }.get()
        // From here on, the options include those in the cluster's database.
        let options = try await loop.submit { self.monitor?.options ?? self.configuration.options }.get()
        for line in configuration.ignoredLines { note(line) }
        let ignored = options.withoutEffect
        if !ignored.isEmpty {
            note("options without effect in swift-ceph-mon: \(ignored.joined(separator: ", "))")
        }
        guard try await compactIfRequested(options) else { return }
        let settings = messengerSettings(rank: rank, snapshot, options)
        try await loop.submit { self.openManagerLink(settings) }.get()
        let messenger = Messenger(
            group: group, unauthenticatedGroup: unauthenticatedGroup, configuration: settings,
            dispatcher: network,
            dispatcherLoop: loop)
        try await bind(messenger, to: addresses, options)
        network.messenger = messenger
        await listenAtFormerAddresses(messenger)
        // Options may have changed meanwhile.
        messenger.adopt(snapshot.currentPolicy)
        messenger.require(snapshot.requiredFeatures)
        self.messenger = messenger
        try await openSockets()
        try await loop.submit {
            guard let monitor = self.monitor else { return }
            monitor.start()
            self.keepRepairSettings(of: monitor)
            self.watchForStalls(messenger)
            if let tasks = self.environment?.failingTasks {
                self.touchHeartbeatFile(options, reportingTo: tasks)
            }
        }.get()
        watchDisk()
        watchSilentPeers(of: network)
    }

    /// - Returns: false if the monitor was stopped meanwhile.
    private func compactIfRequested(_ options: MonitorOptions) async throws -> Bool {
        let isEngineSetting =
            store.counters.engine == .rocksdb
            ? StoreOptions(options).rocksdb.isOn("compact_on_mount")
            : options.bool(.leveldb_compact_on_mount)
        guard isEngineSetting || options.bool(.mon_compact_on_start) || configuration.commandLine.compact
        else { return true }
        note("compacting monitor store ...")
        let isFinished = loop.makePromise(of: Bool.self)
        // A stop does not wait for the compaction.
        ended.futureResult.whenComplete { _ in isFinished.succeed(false) }
        loop.execute {
            self.environment?.compact(prefixes: nil) {
                isFinished.completeWith($0.map { .failure($0) } ?? .success(true))
            }
        }
        do {
            guard try await isFinished.futureResult.get() else { return false }
            note("done compacting")
        } catch let error as StoreError where error.isOutOfSpace || error.isUnreadableBlock {
            note("\(error); starting without a compaction")
        }
        return true
    }

    private func messengerSettings(rank: Int, _ snapshot: KeySnapshot, _ options: MonitorOptions)
        -> MessengerConfiguration
    {
        let authEnvironment = snapshot.environment(loop: loop) { [weak self] in self?.monitor }
        var settings = MessengerConfiguration.monitor(
            rank: Int64(rank), authServer: MonitorAuthServer(authEnvironment),
            authClient: MonitorPeerAuthClient(
                name: AuthEntityName(.mon, configuration.id), environment: authEnvironment))
        settings.adopt(MemoryBudget(options))
        settings.adopt(options)
        settings.authPolicy = snapshot.currentPolicy
        settings.compression = CompressionPolicy(options: options)
        settings.sockets = descriptors.sockets
        let limiter = LogLimiter(linesPerSecond: 50)
        settings.logLevel = 0
        settings.log = { [log] level, line in
            for line in limiter.admit(line, at: .now()) { log.write(level, .mon, line, at: UTime.now) }
        }
        return settings
    }

    private func watchForStalls(_ messenger: Messenger) {
        guard let environment, let clock = environment.writeClock else { return }
        let watchdog = StallWatchdog(clock: clock, messenger: messenger)
        let isDispensable: @Sendable () -> Bool = { [weak self] in
            self?.monitor?.member.isDispensable ?? false
        }
        watchdog.watch(loop, from: unauthenticatedGroup.next(), isDispensable: isDispensable)
        environment.beforeBlockingWrite = { [weak watchdog] in
            watchdog?.noteWrite(isDispensable: isDispensable())
        }
    }

    private func makeMonitor(_ snapshot: KeySnapshot) throws -> (MonitorNetwork, OwnAddresses, Int) {
        let environment = try DaemonEnvironment(
            loop: loop, store: store, dataDirectory: configuration.dataDirectory, log: log)
        if let moveFailure { environment.failingTasks.failed(.movingStoreBack, moveFailure) }
        let monmap = try configuration.monMapAtStart(on: store)
        let monitor = Monitor(
            name: configuration.id, monmap: monmap, environment: environment,
            options: configuration.options)
        monitor.build = BuildIdentity.description
        monitor.sessionLimit = descriptors.sockets.peers
        monitor.adoptReleases(of: configuration)
        if configuration.commandLine.foundsWithAll { monitor.foundOnlyWithAllMembers() }
        monitor.services.keyValues.initialOptions = [.auth_allow_insecure_global_id_reclaim: false]
        environment.transactionDump = openTransactionDump()
        let auth = monitor.services.auth
        auth.keyring = keyringAtStart
        auth.prefersKeyring = configuration.commandLine.prefersKeyring
        auth.onKeysChanged = { snapshot.update($0) }
        if store.counters.engine == .leveldb {
            monitor.services.health.levelDBStore = LevelDBStoreNote(
                dataDirectory: configuration.dataDirectory, replacedRelease: configuration.installed.release)
        }
        monitor.services.osdMaps.onRequirementsChanged = { [weak self] features in
            snapshot.requiredFeatures = features
            self?.network?.messenger?.require(features)
        }
        monitor.onOptionsChanged = { [weak self, log, unowned monitor] in
            log.adopt(monitor.options)
            // The changed requirements apply to new connections.
            let policy = AuthPolicy(options: monitor.options)
            monitor.services.auth.policy = policy
            snapshot.adopt(policy)
            self?.network?.messenger?.adopt(policy)
            self?.managerLink?.adopt(policy)
            self?.metricsPort?.move(to: monitor.options.string(.mon_metrics_addr))
        }
        monitor.onOptionsChanged?()
        prepareForRepair(monitor, environment)
        try monitor.load()
        monitor.changeOptions { $0.isRunning = true }
        snapshot.update(auth.keyServer)
        if let warning = monitor.options.removedAuthOptionWarning { log.note(warning, level: -1) }
        let own = try steps.locate(monitor)
        if !monitor.monmap.contains(configuration.id) {
            note("mon.\(configuration.id) does not exist in monmap, will attempt to join an existing cluster")
        }
        environment.logPrefix = { monitor.logPrefix(for: $0) }
        note(
            "starting mon.\(configuration.id) rank \(monitor.rank) at public addrs \(own.announced) at bind addrs "
                + "\(own.bound) mon_data \(configuration.dataDirectory) fsid \(monmap.fsid)")
        environment.onMove = { [weak self] in self?.move(to: $0) }
        environment.onLeave = { [weak self] in self?.leaveFormerAddresses() }
        monitor.formerAddresses = storedFormerAddresses
        environment.onShutdown = { [weak self] reason in
            self?.messenger?.refuseNewPeers()
            self?.end(because: reason)
        }
        let network = MonitorNetwork(
            loop: loop, polledTasks: environment.polledTasks, group: group, monitor: monitor)
        environment.transport = network
        (self.environment, self.monitor, self.network) = (environment, monitor, network)
        return (network, own, monitor.rank)
    }

    private func openTransactionDump() -> TransactionDump? {
        do {
            return try TransactionDump(configuration.options)
        } catch {
            log.note(
                "cannot open mon_debug_dump_location \(configuration.path(.mon_debug_dump_location)): \(error)",
                level: -1)
            return nil
        }
    }

    private func openManagerLink(_ settings: MessengerConfiguration) {
        guard let monitor else { return }
        let link = ManagerLink(loop: loop, group: group, monitor: monitor, settings: settings)
        environment?.managerLink = link
        managerLink = link
    }

    /// Marks the store for `--force-sync`, so that the monitor erases it when it starts and copies a peer's.
    private func markForSync() throws {
        var transaction = StoreTransaction()
        transaction.put(.forceSync, version: 1)
        try store.apply(transaction, sync: true)
    }

    private func openSockets() async throws {
        let sources = try await loop.submit {
            self.monitor.map { monitor in
                let counters = CounterCollection(
                    monitor: monitor, store: self.store.counters, messenger: self.messenger)
                let commands = AdminCommands(monitor: monitor, log: self.log, counters: counters)
                commands.backups = self.scheduleBackups(of: monitor)
                counters.backups = commands.backups
                commands.messengers["mon"] = self.messenger
                commands.messengers["mon-mgrc"] = self.managerLink?.ownMessenger
                monitor.onTell = { [unowned commands] in commands.run($0, for: $1, $2) }
                monitor.manager.counters = { [weak counters] in counters?.all ?? [] }
                self.adminCommands = commands
                let metrics = Metrics(monitor: monitor, counters: counters, network: self.network)
                return (
                    NIOLoopBound(commands, eventLoop: self.loop), NIOLoopBound(metrics, eventLoop: self.loop)
                )
            }
        }.get()
        guard let (commands, metrics) = sources else { return }
        let path = configuration.path(.admin_socket)
        if !path.isEmpty {
            do {
                adminSocket = try await AdminSocket.open(
                    path, mode: adminSocketMode(), on: loop, commands: commands)
            } catch {
                // The monitor can serve its cluster without an admin socket.
                log.note(
                    "admin_socket \(path): \(Self.reason(error)); 'ceph daemon' cannot reach this monitor",
                    level: -1)
            }
        }
        try await openMetricsPort(serving: metrics)
    }

    private func adminSocketMode() -> UInt32? {
        let text = configuration.options.string(.admin_socket_mode)
        guard !text.isEmpty else { return nil }
        if let mode = UInt32(text, radix: 8), mode <= 0o777 { return mode }
        log.note(
            "admin_socket_mode '\(text)' is not an octal number up to 0777; using 0755", level: -1)
        return nil
    }

    /// Waits until the monitor stops. Returns the reason for a failure, or nil for a clean stop.
    func waitUntilEnd() async throws -> String? { try await ended.futureResult.get() }

    /// Asks the monitor to stop. May be called from any thread.
    func requestEnd() { ended.succeed(nil) }

    /// Logs the store's engine, which determines the ceph-mon releases that can open the data directory.
    private func noteEngine() {
        guard store.counters.engine == .leveldb else { return note("the store uses RocksDB") }
        note(
            "the store uses LevelDB, which ceph-mon 17 and later cannot open; to switch to them, convert it first "
                + "(\(ToolCommand.convertToRocksDB.on(configuration.dataDirectory)))")
    }

    func note(_ line: String) { log.note(line) }

    static func advice(_ code: Int32) -> String {
        switch Errno(rawValue: code) {
        case .addressInUse:
            "; this monitor may already be running ('ss -ltnp' shows the process that uses the address)"
        case .addressNotAvailable:
            "; no interface of this host has the address: \(QuorumFault.addressLost.advice)"
        default: ""
        }
    }

    static func reason(_ error: any Error) -> String {
        (error as? IOError).map { Errno(rawValue: $0.errnoCode).description } ?? "\(error)"
    }

    /// The number of event loops. The first loop runs the monitor and serves a few sockets. The second loop
    /// serves the other sockets while the monitor works.
    private static func loops(_ options: MonitorOptions) -> Int {
        let name = IntOption.ms_async_op_threads
        return options.namesSet.contains(name.rawValue) ? options.int(name) : min(System.coreCount, 2)
    }

    /// Shuts everything down in order. The monitor first gives up its lease and leadership, so that the
    /// others need not wait for the lease to expire. Then messaging stops,
    /// queued writes are completed, and the store is closed.
    func stop() async throws {
        messenger?.refuseNewPeers()
        try await loop.submit { self.monitor?.member.resign() }.get()
        await messenger?.shutdown()
        try await unauthenticatedGroup.shutdownGracefully()
        await managerLink?.shutdown()
        _ = try? await loop.submit { self.runningVerification }.get()?.get()
        try await loop.flatSubmit { self.saveRepairSettings() }.get()
        try await adminSocket?.close()
        await metricsPort?.close()
        try await loop.submit {
            self.environment?.close()
            self.monitor = nil
            self.adminCommands = nil
            self.metricsPort = nil
            self.environment = nil
        }.get()
        try await group.shutdownGracefully()
    }
}
