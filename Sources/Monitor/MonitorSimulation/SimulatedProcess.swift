import CephCluster
import CephEncoding
import CephMessages
import Consensus
import ConsensusTypes
import Monitor
import MonitorServices
import NIOCore
import SeededRandom
import StoreModel

/// A monitor's process, which provides the simulated environment.
final class SimulatedProcess: Environment {
    unowned let simulation: Simulation
    let host: SimulatedHost
    let program: MonitorProgram
    /// A number that is unique among the processes of a run.
    let serial: Int
    /// The virtual time at which the process's monotonic clock was 0.
    private let clockOrigin: Int64
    private(set) var monitor: Monitor!
    private(set) var isAlive = true
    private var nextTimer: UInt64 = 0
    private var timers: [UInt64: () -> Void] = [:]
    private var random: SeededRandom
    /// The writes that the disk has not completed yet, in order.
    private var writes: [(transaction: StoreTransaction, sync: Bool, completion: (StoreError?) -> Void)] = []
    /// When the disk began the first of `writes`.
    private var writeBegan: Int64 = 0
    private var latestSync: (count: UInt64, began: Int64, ended: Int64) = (0, 0, 0)
    /// The connections to other processes, by their serial numbers.
    var connections: [Int: ConnectionID] = [:]
    var failure: String?
    /// Set after a failed read or sync. The process sends and writes nothing any more, and exits.
    private(set) var hasDiskFailed = false

    init(_ simulation: Simulation, _ host: SimulatedHost, serial: Int) {
        self.simulation = simulation
        self.host = host
        program = host.program
        self.serial = serial
        random = SeededRandom(seed: simulation.seed &* 1_000_003 &+ UInt64(serial))
        // As in the daemon, the clock starts with the process. Some clocks get an extra offset, to expose
        // code that compares the monotonic times of two processes.
        clockOrigin = host.uptime(at: simulation.now) - (serial % 3 == 1 ? Int64(serial) * 1_000_000_007 : 0)
    }

    func boot() throws {
        monitor = Monitor(
            name: host.name, monmap: try MonMap.stored(in: host.disk), environment: self,
            options: SimulatedDaemons.options,
            moreServices: { [RegisterService(context: $0, name: RegisterService.prefix)] })
        monitor.tunables = simulation.plan.tunables
        monitor.listeningAddresses = host.addresses
        if host.isRebuilding { monitor.rebuildStore(advice: "repair a store", canGoBack: host.canGoBack) }
        if host.hasPostponedRepair { monitor.member.postponeRepair() }
        try monitor.load()
        monitor.start()
    }

    // MARK: Clocks

    private var uptime: Int64 { host.uptime(at: simulation.now) }

    var now: UTime {
        UTime(nanosecondCount: 1_700_000_000_000_000_000 + uptime + host.clockError)
    }
    var monotonicTime: Duration {
        // Objects of a dead monitor may read the clock while they are deinitialized, after the simulation is
        // gone.
        guard isAlive else { return .zero }
        return .nanoseconds(uptime - clockOrigin)
    }

    func schedule(after delay: Duration, _ action: @escaping () -> Void) -> TimerID {
        nextTimer += 1
        let id = nextTimer
        timers[id] = action
        fire(id, at: uptime + delay.nanosecondCount)
        return TimerID(id)
    }

    private func fire(_ id: UInt64, at time: Int64) {
        simulation.schedule(at: simulation.now + time - uptime) { [self] in
            // Most timers have been cancelled by then.
            guard timers[id] != nil else { return }
            run { [self] in if uptime < time { fire(id, at: time) } else { timers.removeValue(forKey: id)?() }
            }
        }
    }

    func cancel(_ timer: TimerID) { timers[timer.rawValue] = nil }

    /// Schedules `action` to run in this process at `time`, as ``run(_:)`` does.
    func wake(at time: Int64, _ action: @escaping () -> Void) {
        simulation.schedule(at: time) { [self] in run(action) }
    }

    /// Runs `action` in this process. It is deferred while the process is paused, and dropped if the process
    /// is dead.
    func run(_ action: @escaping () -> Void) {
        guard isAlive else { return }
        guard host.pausedUntil <= simulation.now else {
            host.eventsHeldUntil = host.pausedUntil
            return wake(at: host.pausedUntil, action)
        }
        action()
        simulation.checkState(of: self)
    }

    /// Delivers a message to the monitor. In every third run, messages that arrive close together are
    /// batched, as in a busy daemon.
    func receive(_ message: MessageEnvelope, on connection: ConnectionID) {
        if simulation.seed.isMultiple(of: 3), !monitor.isGathering {
            monitor.isGathering = true
            wake(at: simulation.now + 500_000) { [self] in monitor.isGathering = false }
        }
        monitor.receive(message, on: connection)
    }

    func randomBytes(_ count: Int) -> [UInt8] {
        (0..<count).map { _ in UInt8.random(in: 0...255, using: &random) }
    }

    // MARK: Disk

    var store: any KeyValueReader {
        guard let corruption = host.corruption else { return host.disk }
        return CorruptStore(host.disk, corruption) { [self] in noticeCorruption() }
    }

    var storeForCopies: any KeyValueReader {
        guard host.corruption == nil, host.hasLatentCorruption else { return store }
        return CorruptStore(host.disk, .flippedBit(StoreKey("", ""))) {}
    }

    /// As in the daemon, the monitor finishes its turn, but nothing that it does has any effect.
    func noticeCorruption() {
        guard !hasDiskFailed else { return }
        hasDiskFailed = true
        wake(at: simulation.now) { [self] in
            monitor.shutDown()
            simulation.restart(self)
        }
    }

    func restart(for change: StoreChange) {
        switch change {
        case .diverged: simulation.corrupt(host, .unreadable)
        case .partlyUnreadable:
            host.canGoBack = host.corruption == nil
            simulation.corrupt(host, .unreadable)
        case .abandoned:
            host.hasPostponedRepair = true
            simulation.returnToKeptStore(of: host)
        case .rebuilt:
            host.isRebuilding = false
            host.isStoreIntact = false
            host.canGoBack = false
            host.hasLatentCorruption = false
            host.hasPostponedRepair = false
        }
        simulation.restart(self)
    }

    func submit(_ transaction: StoreTransaction, sync: Bool, completion: @escaping (StoreError?) -> Void) {
        guard !hasDiskFailed else { return }
        writes.append((transaction, sync, completion))
        if writes.count == 1 { beginWrite() }
    }

    private func beginWrite() {
        guard let sync = writes.first?.sync else { return }
        writeBegan = simulation.now
        // A write without a sync only reaches the page cache, so even a very slow disk delays it little.
        let cost: Int64 = sync ? Self.syncCost * host.diskSlowness : 20_000 * min(host.diskSlowness, 2001)
        wake(at: writeBegan + cost) { [self] in finishWrite() }
    }

    /// A test sync begins after any stall has ended, and so takes the disk's steady time.
    func probeDisk() -> DiskActivity? {
        var activity = DiskActivity()
        activity.latestSync = .nanoseconds(Self.syncCost * host.diskSlowness)
        return activity
    }

    private static let syncCost: Int64 = 200_000

    var diskActivity: DiskActivity {
        var activity = DiskActivity()
        activity.syncCount = latestSync.count
        activity.latestSync = .nanoseconds(latestSync.ended - latestSync.began)
        activity.sinceLatestSync = .nanoseconds(simulation.now - latestSync.ended)
        if !writes.isEmpty { activity.currentWrite = .nanoseconds(simulation.now - writeBegan) }
        return activity
    }

    private func finishWrite() {
        guard !writes.isEmpty else { return }
        guard host.diskStalledUntil <= simulation.now else {
            // The stall may be ended early.
            return wake(at: min(host.diskStalledUntil, simulation.now + 500_000_000)) { [self] in
                finishWrite()
            }
        }
        let (transaction, sync, completion) = writes.removeFirst()
        if sync { latestSync = (latestSync.count + 1, writeBegan, simulation.now) }
        beginWrite()
        if host.isDiskFull { return completion(StoreError(.inputOutput, "no space left on device")) }
        if sync, host.failsNextSync {
            // The bytes may or may not have reached the disk. The next process syncs whatever it finds.
            host.failsNextSync = false
            hasDiskFailed = true
            if Bool.random(using: &random) { apply(transaction, sync: true) }
            return completion(StoreError(.inputOutput, "Input/output error"))
        }
        let dies = simulation.diesAtWrite(self)
        if dies == .before {
            writes = []
            return simulation.crash(host)
        }
        apply(transaction, sync: sync)
        if dies == .after { return simulation.crash(host) }
        completion(nil)
    }

    private func apply(_ transaction: StoreTransaction, sync: Bool) {
        simulation.checker.willApply(transaction, on: host)
        host.disk.apply(transaction, sync: sync)
        simulation.checker.checkDurability(for: self)
    }

    func compact(prefixes: [String]?, completion: @escaping (StoreError?) -> Void) {
        submit(StoreTransaction(), sync: false, completion: completion)
    }

    func dataStatistics() -> DataStats { DataStats() }

    /// Simulates a power loss: unsynced writes may be lost, and some writes in flight may reach the disk.
    func die(_ random: inout SeededRandom) {
        guard isAlive else { return }
        isAlive = false
        timers = [:]
        monitor.shutDown()
        let lost = Int.random(in: 0...host.disk.unsyncedCount + writes.count, using: &random)
        host.disk.lose(max(lost - writes.count, 0))
        for (transaction, _, _) in writes.dropLast(lost) { apply(transaction, sync: true) }
        host.process = nil
    }

    /// Ignores violations in a run that studies their consequences.
    func violation(of invariant: SafetyInvariant) -> String? {
        guard simulation.plan.enforcesMonitorInvariants, let reason = invariant.violation else { return nil }
        simulation.checker.report(.monitorInvariants, "mon.\(host.name): \(reason)")
        return reason
    }

    func shutDown(_ reason: String) {
        failure = reason
        simulation.note(.failure(host.index, reason))
        simulation.stopped(self, reason)
    }

    /// Ends the process without losing any of its completed writes.
    func end() {
        // Both engines sync what they replay at the next start.
        host.disk.lose(0)
        isAlive = false
        timers = [:]
        host.process = nil
    }

    /// Breaks the reference cycle between process and monitor. Neither may be running.
    func release() {
        monitor?.operations.stop()
        monitor = nil
        timers = [:]
        writes = []
    }

    // MARK: Network

    func send(_ message: MessageEnvelope, toMonitor addresses: EntityAddressVector) {
        if !hasDiskFailed { simulation.network.send(message, from: self, to: addresses) }
    }

    func send(_ message: MessageEnvelope, on connection: ConnectionID) {
        if !hasDiskFailed { simulation.network.send(message, from: self, on: connection) }
    }

    func close(_ connection: ConnectionID) { simulation.network.close(connection, by: self) }

    func probe(_ addresses: EntityAddressVector, completion: @escaping (PeerReachability) -> Void) {
        simulation.network.probe(addresses, from: self, completion)
    }

    /// Listens at the new addresses, and resets the connections so that peers reconnect.
    func move(to addresses: EntityAddressVector) {
        host.listen(at: addresses)
        for serial in connections.keys.sorted() {
            guard let other = simulation.process(serial), other.isAlive else { continue }
            simulation.network.reset(self, other)
        }
    }

    // MARK: Logs and metadata

    func log(_ level: Int, _ subsystem: LogSubsystem, _ line: @autoclosure () -> String) {
        if simulation.isTracing, level <= simulation.logLevel { simulation.note(.line(host.index, line())) }
    }
    func writeClusterLog(_ entries: [LogEntry]) {
        guard simulation.isTracing else { return }
        for entry in entries { simulation.note(.clusterLog(host.index, entry.message)) }
    }
    func metadata() -> DaemonMetadata { DaemonMetadata(["hostname": host.name]) }
}
