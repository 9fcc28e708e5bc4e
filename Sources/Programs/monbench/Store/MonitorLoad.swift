import CephCommands
import CephCommon
import FoundationEssentials
import Glibc
import Monitor
import MonitorDaemon
import MonitorServices
import MonitorStore
import NIOCore
import SystemSupport

/// The load of a real monitor: osdmap epochs alternate with batches of log entries. The store is full from the start, so the
/// monitor's own trims and compactions fall into the run.
final class MonitorLoad: StoreLoad {
    /// With this many OSDs, a full map has about 300 KiB.
    static let usualOSDs = 2500
    /// A monitor trims the osdmaps when it has 750.
    private static let initialEpochs = 740
    private static let entriesPerBatch = 50

    private(set) var valueSize = 0
    /// The latencies of both kinds of commits.
    private(set) var all = BenchResult(name: "all commits", proposers: 1)
    private let store: BenchStore
    private let osds: Int
    private var epochs: BenchResult
    private var batches: BenchResult
    private var step = 0

    var results: [BenchResult] { [epochs, batches] }

    /// Fills the store.
    /// - Parameter label: a prefix for the results' names.
    init(_ store: BenchStore, osds: Int, label: String = "") throws {
        self.store = store
        self.osds = osds
        epochs = BenchResult(name: label + "osdmap epoch", proposers: 1)
        batches = BenchResult(name: label + "log batch", proposers: 1)
        try store.prepare(fill)
    }

    /// An upper bound for the store's size, with its full maps, their copies in the Paxos log, and unfinished compactions.
    static func storeSize(osds: Int) -> Int { osds * 400_000 }

    func runRound(commits: Int) throws {
        try timeRound { for _ in 0..<commits { try commitNext() } }
    }

    /// Runs all rounds at a fixed rate, or as fast as possible if the disk cannot keep up.
    func run(for duration: Duration, commitsPerSecond: Int) throws {
        let interval = Duration.seconds(1) / commitsPerSecond
        for _ in 0..<BenchResult.roundCount {
            let end = ContinuousClock.now + duration / BenchResult.roundCount
            try timeRound {
                repeat {
                    let pause = try interval - commitNext()
                    if pause > .zero { usleep(UInt32(pause / .microseconds(1))) }
                } while ContinuousClock.now < end
            }
        }
    }

    private func timeRound(_ body: () throws -> Void) throws {
        let duration = try ContinuousClock().measure(body)
        epochs.endRound(after: duration)
        batches.endRound(after: duration)
    }

    @discardableResult
    private func commitNext() throws -> Duration {
        try MeasuredDisk.checkForStop()
        let isEpoch = epochs.count <= batches.count
        let latency = try store.host.commit(isEpoch ? [nextWeight()] : logBatch())
        if isEpoch { epochs.record(latency) } else { batches.record(latency) }
        all.record(latency)
        return latency
    }

    private func fill() throws {
        let host = store.host
        Terminal.hint("filling a temporary store with \(Self.initialEpochs) osdmaps")
        let uuids = (0..<osds).map { _ in UUID().uuidString }
        try host.commit(uuids.map { CommandArguments(prefix: "osd create", ["uuid": .string($0)]) })
        for _ in 0..<Self.initialEpochs {
            try MeasuredDisk.checkForStop()
            try host.commit([nextWeight()])
        }
        valueSize = try host.loop.submit {
            let newest = StoreKey.full(StorePrefix.osdMap, host.monitor.services.osdMaps.lastCommitted)
            return try host.environment.store.value(of: newest)?.readableBytes ?? 0
        }.wait()
    }

    /// Each command changes a weight, and so makes an epoch.
    private func nextWeight() -> CommandArguments {
        step += 1
        let weight = 0.5 + Double(step / osds % 400) / 1000
        return CommandArguments(
            prefix: "osd reweight", ["id": .int(Int64(step % osds)), "weight": .float(weight)])
    }

    private func logBatch() -> [CommandArguments] {
        (0..<Self.entriesPerBatch).map { number in
            let line =
                "osd.\(number) slow request osd_op(client.\(step) \(UUID().uuidString)) currently waiting for sub ops"
            return CommandArguments(prefix: "log", ["logtext": .strings([line])])
        }
    }
}
