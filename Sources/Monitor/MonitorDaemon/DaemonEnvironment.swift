import CephCluster
import CephEncoding
import CephMessages
import Consensus
import ConsensusTypes
import Dispatch
import Monitor
import MonitorStore
import NIOCore
import NIOPosix
import SystemSupport

/// Sends messages to peers. In the daemon, this is the network.
package protocol MessageTransport: AnyObject, Sendable {
    func send(_ message: MessageEnvelope, toMonitor addresses: EntityAddressVector)
    func send(_ message: MessageEnvelope, on connection: ConnectionID)
    func close(_ connection: ConnectionID)
    /// Reports that the peer has authenticated through messages.
    func didAuthenticate(_ connection: ConnectionID)
    /// How long ago the peer last sent a keepalive; nil for a connection that has ended.
    func silence(of connection: ConnectionID) -> Duration?
    var unsentBytes: Int { get }
    /// Changes this monitor's rank. Connections to monitors are closed and reopened under the new rank.
    func rename(to rank: Int)
    func giveUpMonitors(except known: Set<EntityAddressVector>)
    /// Tries to connect. Calls back on the monitor's loop.
    func probe(_ addresses: EntityAddressVector, completion: @escaping @Sendable (PeerReachability) -> Void)
}

extension MessageTransport {
    package func silence(of connection: ConnectionID) -> Duration? { nil }
    package var unsentBytes: Int { 0 }
    package func giveUpMonitors(except known: Set<EntityAddressVector>) {}
}

/// The environment of a running monitor: a database with its writer thread, the system clocks, and the one
/// event loop on which the monitor runs.
package final class DaemonEnvironment: Environment {
    package let loop: any EventLoop
    /// The store, open for writing.
    package let database: any DatabaseStore
    private let sink: any DaemonLog
    package let dataDirectory: String
    /// False disables syncs, for benchmarks.
    package var isSynced: Bool
    private var writer: StoreWriter?
    private lazy var liveDataSize = LiveDataSize(database: RepairFiles(directory: dataDirectory).database)
    private lazy var diskProbe = DiskProbe(directory: database.path)
    /// Writes the small files of the data directory in order, so that a slow sync does not block the loop.
    private let fileWriter = DispatchQueue(label: "file-writer")
    package var transport: (any MessageTransport)?
    var transactionDump: TransactionDump?
    let failingTasks: FailingTasks
    /// The error of the first write that has failed, which ends the monitor.
    private(set) var writeError: StoreError?
    /// Connects to managers; nil in a process without a network.
    var managerLink: ManagerLink?
    private var pendingWrites: [UInt64: (StoreError?) -> Void] = [:]
    private var nextWrite: UInt64 = 0
    /// Writes that were submitted in the current tick of the loop.
    private var submitted: [StoreWriter.Job] = []
    /// The number of writes that the writer thread has not completed yet.
    private var handedOver = 0
    /// Synced and unsynced writes are timed separately, because a disk that syncs slowly may still be fast
    /// without a sync.
    private var syncedPace = WritePace()
    private var unsyncedPace = WritePace()
    /// No write runs on the loop before this time, because the disk has stalled and may do so again.
    private var distrustedUntil = Duration.zero
    private let timers: LoopTimers
    let polledTasks: PolledTasks
    /// Called once when the monitor stops: with the reason after a failure, or with nil if it was removed.
    package var onShutdown: ((String?) -> Void)?
    /// Called when the monitor's addresses change.
    var onMove: ((EntityAddressVector) -> Void)?
    /// Called when the monitor releases its former addresses.
    var onLeave: (() -> Void)?
    /// Called when the monitor has shut down to start again on another store.
    var onRestart: ((StoreChange) -> Void)?
    /// Once this is true, nothing is sent or written: the monitor may have acted on a failed read.
    var isStoreCorrupt: () -> Bool = { false }
    var unguardedStore: (() -> any KeyValueReader)?
    private let started = SystemClock.monotonic
    private let authLines = LogLimiter(linesPerSecond: 50)
    private let slowWrites = LogLimiter(linesPerSecond: 1)
    /// Returns the prefix for a subsystem's log lines.
    var logPrefix: ((LogSubsystem) -> String)?

    /// Must be called on the loop.
    /// - Parameters:
    ///   - dataDirectory: `mon_data`, which holds `store.db`.
    ///   - synced: false disables syncs, for benchmarks.
    package init(
        loop: any EventLoop, store: any DatabaseStore, dataDirectory: String, log: any DaemonLog,
        synced: Bool = true
    ) throws {
        loop.preconditionInEventLoop()
        self.loop = loop
        timers = LoopTimers(on: loop)
        polledTasks = try PolledTasks(on: loop)
        database = store
        sink = log
        failingTasks = FailingTasks(log: log)
        self.dataDirectory = dataDirectory
        isSynced = synced
        // Until `close`, the writer keeps this environment alive.
        let bound = NIOLoopBound(self, eventLoop: loop)
        writer = StoreWriter(store: store) { [loop] done in
            loop.execute { bound.value.finishedByThread(done) }
        }
    }

    /// Stops the writer thread after it has written everything. Like every method here, this must be called
    /// on the loop, because a write that was just submitted may not have reached the thread yet.
    package func close() {
        loop.preconditionInEventLoop()
        timers.cancelAll()
        polledTasks.close()
        writer?.submit(submitted)
        submitted = []
        writer?.close()
        fileWriter.sync {}
        transactionDump = nil
        (writer, logPrefix, managerLink, pendingWrites) = (nil, nil, nil, [:])
    }

    /// Runs before each write that the loop performs itself.
    var beforeBlockingWrite: () -> Void = {}

    /// Writes everything that was submitted in this tick, with a single sync. If the disk is fast and no
    /// write is queued, this happens here, without the writer's thread.
    private func writeSubmitted() {
        let jobs = submitted
        submitted = []
        guard let writer, !jobs.isEmpty else { return }
        let pace = jobs.contains(where: \.sync) ? syncedPace : unsyncedPace
        let size = jobs.reduce(0) { $0 &+ $1.transaction.byteCount }
        guard handedOver == 0, pace.isFast(forBytes: size), monotonicTime >= distrustedUntil else {
            handedOver += jobs.count
            return writer.submit(jobs)
        }
        beforeBlockingWrite()
        writer.writeNow(jobs, finished)
    }

    /// Logs a slow write, because it delays commits and every client that is making a change.
    private func noteSlowWrite(_ time: Duration) {
        guard time >= .seconds(1) else { return }
        let text = "slow disk: a commit to \(dataDirectory) took \(time.inTenths) s, which delays clients"
        for line in slowWrites.admit(text, at: .now()) { sink.write(0, .none, line, at: now) }
    }

    private func finishedByThread(_ done: StoreWriter.Done) {
        handedOver -= done.jobs.count
        finished(done)
    }

    private func finished(_ done: StoreWriter.Done) {
        if done.isSynced { syncedPace.add(done.time) } else { unsyncedPace.add(done.time) }
        if done.time >= .seconds(1) { distrustedUntil = monotonicTime + .seconds(600) }
        noteSlowWrite(done.time)
        writeError = writeError ?? done.error
        finished(done.jobs, done.error)
    }

    private func finished(_ jobs: [UInt64], _ error: StoreError?) {
        for job in jobs { pendingWrites.removeValue(forKey: job)?(error) }
    }

    // MARK: Time

    package var now: UTime { UTime.now }

    package var monotonicTime: Duration { SystemClock.monotonic - started }

    package func schedule(after delay: Duration, _ action: @escaping () -> Void) -> TimerID {
        guard delay > .zero else { return TimerID(timers.schedule(in: polledTasks, action)) }
        let amount = TimeAmount.nanoseconds(
            delay.components.seconds * 1_000_000_000 + delay.components.attoseconds / 1_000_000_000)
        return TimerID(timers.schedule(after: amount, action))
    }

    package func cancel(_ timer: TimerID) { timers.cancel(timer.rawValue) }

    package func randomBytes(_ count: Int) -> [UInt8] {
        var generator = SystemRandomNumberGenerator()
        return (0..<max(0, count)).map { _ in UInt8.random(in: .min ... .max, using: &generator) }
    }

    package func compute<Result: Sendable>(
        _ work: @escaping @Sendable () -> Result, completion: @escaping (Result) -> Void
    ) {
        let bound = NIOLoopBound(completion, eventLoop: loop)
        NIOThreadPool.singleton.submit { [loop] _ in
            let result = work()
            loop.execute { bound.value(result) }
        }
    }

    // MARK: Store

    package var store: any KeyValueReader { database }
    package var storeForCopies: any KeyValueReader { unguardedStore?() ?? database }
    package var repairObstacle: RepairObstacle? {
        var isMeasuring = false
        let reason = SelfRepair.obstacle(in: RepairFiles(directory: dataDirectory)) {
            let bytes = liveDataSize.poll()
            isMeasuring = bytes == nil
            return bytes ?? .max
        }
        return reason.map { isMeasuring ? .measuring : .lasting($0) }
    }

    package func submit(
        _ transaction: StoreTransaction, sync: Bool, completion: @escaping (StoreError?) -> Void
    ) {
        guard !isStoreCorrupt() else { return }
        transactionDump?.append(transaction)
        nextWrite += 1
        pendingWrites[nextWrite] = completion
        submitted.append(StoreWriter.Job(id: nextWrite, transaction: transaction, sync: sync && isSynced))
        guard submitted.count == 1 else { return }
        loop.assumeIsolated().execute { [self] in
            if sync { return writeSubmitted() }
            // A peon finds the replies for its clients in a commit. Deferring the write lets them be sent
            // first.
            loop.assumeIsolated().execute { self.writeSubmitted() }
        }
    }

    package func compact(prefixes: [String]?, completion: @escaping (StoreError?) -> Void) {
        nextWrite += 1
        let id = nextWrite
        pendingWrites[id] = completion
        // A compaction writes the new tables before it deletes the old ones, so it may need the reserved
        // space.
        DiskReserve(directory: dataDirectory).release(ifLeft: dataStatistics().storeStats.bytesTotal)
        let bound = NIOLoopBound(self, eventLoop: loop)
        writer?.compact(prefixes) { [loop] error in
            loop.execute { bound.value.finished([id], error) }
        }
    }

    package var compactionFault: StoreError? { database.counters.compactionFault.error }

    package var compactionShortage: Duration? { database.counters.compactionSpace.shortageSpan }

    package var impairments: [String] { failingTasks.descriptions }

    package func dataStatistics() -> DataStats { DataStats(dataDirectory: dataDirectory, at: now) }

    var writeClock: WriteClock? { writer?.clock }

    package var diskActivity: DiskActivity { writeClock?.activity ?? DiskActivity() }

    package func probeDisk() -> DiskActivity? { diskProbe.poll() }

    package func corruptStores() -> [String] { RepairFiles(directory: dataDirectory).keptStores }

    // MARK: Messages

    package func send(_ message: MessageEnvelope, toMonitor addresses: EntityAddressVector) {
        log(20, .mon, "==> \(addresses) \(message.logged)")
        if !isStoreCorrupt() { transport?.send(message, toMonitor: addresses) }
    }

    package func send(_ message: MessageEnvelope, on connection: ConnectionID) {
        log(20, .mon, "==> connection \(connection.rawValue) \(message.logged)")
        if !isStoreCorrupt() { transport?.send(message, on: connection) }
    }

    package func close(_ connection: ConnectionID) { transport?.close(connection) }

    package func didAuthenticate(_ connection: ConnectionID) { transport?.didAuthenticate(connection) }

    package func silence(of connection: ConnectionID) -> Duration? { transport?.silence(of: connection) }

    package var unsentBytes: Int { transport?.unsentBytes ?? 0 }

    package func rankChanged(to rank: Int) {
        transport?.rename(to: rank)
        managerLink?.rename(to: rank)
    }

    package func move(to addresses: EntityAddressVector) { onMove?(addresses) }

    package func leaveFormerAddresses() { onLeave?() }

    package func giveUpMonitors(except known: Set<EntityAddressVector>) {
        transport?.giveUpMonitors(except: known)
    }

    package func connectToManager(_ addresses: EntityAddressVector) { managerLink?.connect(to: addresses) }

    package func sendToManager(_ message: MessageEnvelope) {
        log(20, .mon, "==> mgr \(message.logged)")
        managerLink?.send(message)
    }

    package func disconnectFromManager() { managerLink?.disconnect() }

    package func probe(
        _ addresses: EntityAddressVector, completion: @escaping (PeerReachability) -> Void
    ) {
        guard let transport else {
            loop.assumeIsolated().execute { completion(.unknown) }
            return
        }
        let bound = NIOLoopBound(completion, eventLoop: loop)
        transport.probe(addresses) { bound.value($0) }
    }

    // MARK: Log

    package func log(_ level: Int, _ subsystem: LogSubsystem, _ line: @autoclosure () -> String) {
        guard sink.isWanted(level, subsystem) else { return }
        let text = (logPrefix?(subsystem) ?? "") + line()
        guard subsystem == .auth else { return sink.write(level, subsystem, text, at: now) }
        // Authentication messages are rate-limited, because any peer can cause any number of failures.
        for line in authLines.admit(text, at: .now()) { sink.write(level, subsystem, line, at: now) }
    }

    package func writeFile(_ name: String, _ text: String) {
        fileWriter.async { [failingTasks, dataDirectory] in
            do {
                try MonitorDataDirectory.write(text, to: "\(dataDirectory)/\(name)")
                failingTasks.succeeded(.writing(name))
            } catch {
                failingTasks.failed(
                    .writing(name), "\(error); check the data directory, then restart the monitor")
            }
        }
    }

    package func saveInKeyring(_ entry: EntityAuth) {
        let file = KeyringFile(path: "\(dataDirectory)/keyring")
        fileWriter.async { [failingTasks] in
            do {
                try file.save(entry)
                failingTasks.succeeded(.writing("keyring"))
            } catch {
                failingTasks.failed(
                    .writing("keyring"),
                    "cannot replace the old mon. key in \(file.path): \(error); write the output of 'ceph auth get mon.' "
                        + "to that file, then restart the monitor")
            }
        }
    }

    package func writeClusterLog(_ entries: [LogEntry]) { sink.writeCluster(entries) }

    package func writeOwnLogEntry(_ entry: LogEntry) { sink.writeOwn(entry) }

    /// The host's metadata, read once because it does not change while the process runs.
    private lazy var hostMetadata = HostMetadata.collect(dataDirectory: dataDirectory)

    package func metadata() -> DaemonMetadata { hostMetadata }

    /// The reply to `mon rm` may just have been sent, and Ceph's clients drop a reply that arrives together with the close.
    package func shutDownAsRemoved(_ reason: String) {
        _ = schedule(after: .milliseconds(500)) { [weak self] in
            self?.onShutdown?(nil)
            self?.onShutdown = nil
        }
    }

    package func restart(for change: StoreChange) {
        guard let onRestart else { return shutDown("the store has \(change), and cannot be replaced here") }
        onRestart(change)
    }

    package func shutDown(_ reason: String) {
        onShutdown?(reason)
        onShutdown = nil
    }
}

extension Duration {
    /// The duration in seconds with one decimal place.
    fileprivate var inTenths: String {
        let tenths = components.seconds * 10 + components.attoseconds / 100_000_000_000_000_000
        return "\(tenths / 10).\(tenths % 10)"
    }
}
