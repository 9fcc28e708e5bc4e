import CephCluster
import CephEncoding
import CephMessages
import Consensus
import ConsensusTypes
import MonitorStore
import NIOCore

/// An environment for one monitor in which the caller controls when time passes and when writes become durable.
package final class SteppedEnvironment: ConsensusEnvironment {
    package var program = MonitorProgram.own
    package let memory: MemoryStore
    package var now = UTime(seconds: 1_700_000_000)
    package var monotonicTime = Duration.seconds(1000)
    private var timers: [(id: UInt64, due: Duration, action: () -> Void)] = []
    private var nextTimer: UInt64 = 0
    private var writes: [(StoreTransaction, (StoreError?) -> Void)] = []
    private var random = UInt64(1)
    /// Whether writes stay pending until `completeWrites` is called.
    package var holdsWrites = false
    /// If not nil, collects the work for other threads instead of doing it. Each element returns its completion.
    package var backgroundWork: [() -> () -> Void]?
    package var sent: [(message: MessageEnvelope, connection: ConnectionID)] = []
    package var sentToMonitors: [(message: MessageEnvelope, addresses: EntityAddressVector)] = []
    /// The manager addresses that the monitor connected to, oldest first.
    package var managerConnections: [EntityAddressVector] = []
    package var isManagerConnected = false
    /// The addresses that the monitor moved to.
    package var moves: [EntityAddressVector] = []
    package var sentToManager: [MessageEnvelope] = []
    /// The monitors that the network may keep dialing.
    package var dialedMonitors: Set<EntityAddressVector> = []
    package var closed: [ConnectionID] = []
    /// When peers last sent a keepalive.
    package var keepalives: [ConnectionID: Duration] = [:]
    package var lines: [String] = []
    /// Log lines above this level are discarded.
    package var logLevel = 5
    package var clusterLog: [LogEntry] = []
    package var failure: String?
    package var hostMetadata = DaemonMetadata(["hostname": "test"])
    package var compactions = 0
    /// How far each message to a session advances the clock.
    package var sendTime = Duration.zero
    package var unsentBytes = 0
    /// The contents of the small files in the data directory, by name.
    package var files: [String: String] = [:]
    /// Transactions in the order in which they were applied.
    package var applied: [StoreTransaction] = []

    package init(_ memory: MemoryStore = MemoryStore()) { self.memory = memory }

    /// Stands in for ``memory`` in all reads, for example to make them fail.
    package var reader: (any KeyValueReader)?
    package var store: any KeyValueReader { reader ?? memory }

    package func schedule(after delay: Duration, _ action: @escaping () -> Void) -> TimerID {
        nextTimer += 1
        timers.append((nextTimer, monotonicTime + delay, action))
        return TimerID(nextTimer)
    }

    package func cancel(_ timer: TimerID) { timers.removeAll { $0.id == timer.rawValue } }

    package func randomBytes(_ count: Int) -> [UInt8] {
        (0..<count).map { _ in
            random = random &* 6_364_136_223_846_793_005 &+ 1_442_695_040_888_963_407
            return UInt8(truncatingIfNeeded: random >> 33)
        }
    }

    package func submit(
        _ transaction: StoreTransaction, sync: Bool, completion: @escaping (StoreError?) -> Void
    ) {
        writes.append((transaction, completion))
    }

    package func compact(prefixes: [String]?, completion: @escaping (StoreError?) -> Void) {
        compactions += 1
        writes.append((StoreTransaction(), completion))
    }

    package func compute<Result: Sendable>(
        _ work: @escaping @Sendable () -> Result, completion: @escaping (Result) -> Void
    ) {
        guard backgroundWork != nil else { return completion(work()) }
        backgroundWork?.append {
            let result = work()
            return { completion(result) }
        }
    }

    package func dataStatistics() -> DataStats { DataStats() }
    package func send(_ message: MessageEnvelope, toMonitor addresses: EntityAddressVector) {
        sentToMonitors.append((message, addresses))
    }
    package func send(_ message: MessageEnvelope, on connection: ConnectionID) {
        sent.append((message, connection))
        move(to: monotonicTime + sendTime)
    }
    package func close(_ connection: ConnectionID) { closed.append(connection) }
    package func silence(of connection: ConnectionID) -> Duration? {
        keepalives[connection].map { monotonicTime - $0 }
    }
    package func connectToManager(_ addresses: EntityAddressVector) {
        managerConnections.append(addresses)
        isManagerConnected = true
        sentToManager = []
    }
    package func sendToManager(_ message: MessageEnvelope) {
        if isManagerConnected { sentToManager.append(message) }
    }
    package func move(to addresses: EntityAddressVector) { moves.append(addresses) }
    package func giveUpMonitors(except known: Set<EntityAddressVector>) { dialedMonitors = known }
    package func disconnectFromManager() { isManagerConnected = false }
    package func probe(_ addresses: EntityAddressVector, completion: @escaping (PeerReachability) -> Void) {
        _ = schedule(after: .seconds(1)) { completion(.unknown) }
    }
    package func log(_ level: Int, _ subsystem: LogSubsystem, _ line: @autoclosure () -> String) {
        if level <= logLevel { lines.append(line()) }
    }
    package func writeClusterLog(_ entries: [LogEntry]) { clusterLog.append(contentsOf: entries) }
    package func writeFile(_ name: String, _ text: String) { files[name] = text }
    package func metadata() -> DaemonMetadata { hostMetadata }
    package func shutDown(_ reason: String) { failure = reason }

    /// Applies the submitted writes, and those that they trigger, until none is left.
    package func completeWrites() throws { while !writes.isEmpty { try completeOneWrite() } }

    /// Applies the oldest pending write, if there is one.
    package func completeOneWrite() throws { try applyOneWrite()?() }

    /// Applies the oldest pending write, and returns its completion without calling it.
    package func applyOneWrite() throws -> (() -> Void)? {
        guard !writes.isEmpty else { return nil }
        let (transaction, completion) = writes.removeFirst()
        try memory.apply(transaction)
        applied.append(transaction)
        return { completion(nil) }
    }

    /// Advances the clock, and fires every timer that becomes due.
    package func advance(by span: Duration) throws {
        let end = monotonicTime + span
        try settle()
        while let next = timers.filter({ $0.due <= end }).min(by: { ($0.due, $0.id) < ($1.due, $1.id) }) {
            move(to: next.due)
            timers.removeAll { $0.id == next.id }
            next.action()
            try settle()
        }
        move(to: end)
    }

    private func move(to time: Duration) {
        guard time > monotonicTime else { return }
        now = now.advanced(by: time - monotonicTime)
        monotonicTime = time
    }

    private func settle() throws { if !holdsWrites { try completeWrites() } }
}
