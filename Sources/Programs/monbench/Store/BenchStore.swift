import CephCluster
import CephCommands
import CephEncoding
import ConsensusTypes
import Monitor
import MonitorDaemon
import MonitorServices
import MonitorStore
import NIOCore
import NIOPosix

/// A new store with a monitor in this process.
final class BenchStore {
    let host: StandaloneMonitor
    private let isSynced: Bool

    init(in directory: String, engine: StoreEngine, isSynced: Bool, workload: Workload) throws {
        self.isSynced = isSynced
        host = try StandaloneMonitor.create(
            in: directory, on: MultiThreadedEventLoopGroup.singleton.next(), engine: engine, synced: isSynced,
            options: MonitorOptions(Self.settings(for: workload)))
        try warmUp()
    }

    deinit { try? host.stop() }

    private static func settings(for workload: Workload) -> [String: String] {
        switch workload {
        case .keys: ["mon_config_key_max_entry_size": "1M"]
        // A latency must include no waiting for further changes, and trims must keep up with the commits.
        case .monitor: ["paxos_propose_interval": "0", "paxos_min_wait": "0", "mon_tick_interval": "1"]
        }
    }

    /// Runs `body`, whose commits are not measured and need no syncs. A compaction follows, because the disk would otherwise
    /// still be busy with those commits during the measurement.
    func prepare(_ body: () throws -> Void) throws {
        try host.loop.submit { [host] in host.environment.isSynced = false }.wait()
        try body()
        try host.loop.submit { [host, isSynced] in
            try host.environment.database.compact(from: nil, to: nil)
            host.environment.isSynced = isSynced
        }.wait()
        try warmUp()
    }

    /// Makes a commit that waits for the monitor's start, and for the writes that are not synced yet.
    private func warmUp() throws {
        try host.commit([CommandArguments(prefix: "config-key set", ["key": .string("bench/start")])])
    }
}

extension StandaloneMonitor {
    /// Sends commands at the same moment, each from a client of its own, and waits for all replies.
    /// - Returns: the time until the last reply.
    @discardableResult
    func commit(_ commands: [CommandArguments]) throws -> Duration {
        try loop.flatSubmit { [self] in
            let began = ContinuousClock.now
            var replies: [EventLoopFuture<Void>] = []
            monitor.turn { replies = commands.map(send) }
            return EventLoopFuture.andAllSucceed(replies, on: loop).map { ContinuousClock.now - began }
        }.wait()
    }

    private func send(_ command: CommandArguments) -> EventLoopFuture<Void> {
        let promise = loop.makePromise(of: Void.self)
        monitor.execute(command, session: .ofBenchmark) { reply in
            guard reply.code != 0 else { return promise.succeed() }
            promise.fail(BenchError("\(command.prefix): \(reply.status) (\(reply.code))"))
        }
        return promise.futureResult
    }
}

extension Session {
    /// A new session with all capabilities.
    static var ofBenchmark: Session {
        let session = Session(connection: ConnectionID(0), name: EntityName(.client, 0))
        session.caps = .allowAll
        return session
    }
}
