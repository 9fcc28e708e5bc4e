import CephCommands
import Monitor
import MonitorDaemon
import MonitorServices
import NIOCore
import SystemSupport

/// A closed-loop load of config keys: each proposer waits for a reply before it sends the next command.
final class ProposerLoad: StoreLoad {
    let valueSize: Int
    private let store: BenchStore
    private var result: BenchResult

    var results: [BenchResult] { [result] }

    /// - Parameter label: a prefix for the result's name.
    init(_ store: BenchStore, proposers: Int, valueSize: Int, label: String) {
        self.store = store
        self.valueSize = valueSize
        let name = proposers == 1 ? "1 proposer" : "\(proposers) proposers"
        result = BenchResult(name: label + name, proposers: proposers)
    }

    /// An upper bound for the store's size. Paxos keeps up to 750 versions, and a store has four copies of a recent value.
    static func storeSize(commits: Int, proposers: Int, valueSize: Int) -> Int {
        min(commits, 750 * proposers) * valueSize * 4
    }

    func runRound(commits: Int) throws {
        let promise = store.host.loop.makePromise(of: BenchResult.self)
        store.host.loop.execute { [host = store.host, result, valueSize] in
            Round(host.monitor, adding: commits, to: result, valueSize: valueSize, promise).start()
        }
        result = try promise.futureResult.wait()
        try MeasuredDisk.checkForStop()
    }

    /// The state of a round. It is confined to the monitor's event loop.
    private final class Round {
        private let monitor: Monitor
        private let session = Session.ofBenchmark
        private let value: String
        private var result: BenchResult
        private var remaining: Int
        private var running: Int
        private let promise: EventLoopPromise<BenchResult>
        private let began = ContinuousClock.now

        init(
            _ monitor: Monitor, adding commits: Int, to result: BenchResult, valueSize: Int,
            _ promise: EventLoopPromise<BenchResult>
        ) {
            self.monitor = monitor
            self.promise = promise
            self.result = result
            value = String(repeating: "v", count: valueSize)
            remaining = commits
            running = result.proposers
        }

        func start() {
            monitor.turn { for proposer in 0..<running { propose(proposer) } }
        }

        private func propose(_ proposer: Int) {
            guard remaining > 0, !DeferredStop.isPending else {
                running -= 1
                if running == 0 {
                    result.endRound(after: ContinuousClock.now - began)
                    promise.succeed(result)
                }
                return
            }
            remaining -= 1
            let key = "bench/\(proposer)/\(remaining % 100)"
            let started = ContinuousClock.now
            let arguments = CommandArguments(
                prefix: "config-key set", ["key": .string(key), "val": .string(value)])
            monitor.execute(arguments, session: session) { reply in
                guard reply.code == 0 else {
                    self.remaining = 0
                    return self.promise.fail(BenchError("config-key set: \(reply.status) (\(reply.code))"))
                }
                self.result.record(ContinuousClock.now - started)
                self.propose(proposer)
            }
        }
    }
}
