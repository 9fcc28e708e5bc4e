import CephCluster
import CephCommands
import CephCommon
import CephEncoding
import CephPlacement
import Consensus
import ConsensusTypes
import Monitor
import MonitorHarness
import MonitorServices
import MonitorStore
import NIOCore
import TestClusters

/// A large cluster with keys, metadata, options and a weight set for its OSDs. Each command runs on that same state.
final class SweptCluster {
    let calls: SweepCalls
    private let store: MemoryStore
    private let options = MonitorOptions([
        "mon_allow_pool_delete": "true", "mon_max_osd": "100000", "mon_max_pg_per_osd": "10000",
    ])
    /// A monitor whose state no command has changed.
    private var unchanged: (monitor: Monitor, environment: SteppedEnvironment)?

    init(osds: Int32) throws {
        var map = try LargeCluster(osds: osds, pools: 10, pgs: UInt32(osds) * 3).map()
        map.crush.createChooseArgs(CrushChooseArgs.defaultIndex, positions: 1)
        (map.requireOSDRelease, map.requireMinCompatClient) = (.squid, .reef)
        map.osdStates[7] = [.exists, .new]
        for osd in map.osdXInfos.indices {
            map.osdXInfos[osd].features = CephFeatures.all(of: .newest).rawValue
        }
        let (monitor, environment) = try LargeMonitor.start(with: map, options: options, release: .newest)
        calls = SweepCalls(map: map)
        for call in calls.setup {
            let reply = try monitor.ask(call.prefix, call.arguments, input: call.input)
            guard reply.code == 0 else { throw CommandError(.invalid, "\(call.prefix): \(reply.status)") }
        }
        monitor.shutDown()
        var metadata = StoreTransaction()
        for osd in 0..<osds {
            var fields = CephMap((10..<75).map { ("property_\($0)", "value \($0) of osd.\(osd)") })
            fields["hostname"] = "host\(osd / LargeCrush.osdsOfAHost)"
            metadata.put(StorePrefix.osdMetadata, "\(osd)", CephEncoder.encode(fields))
        }
        try environment.memory.apply(metadata)
        store = environment.memory
    }

    private func start() throws -> (monitor: Monitor, environment: SteppedEnvironment) {
        let environment = SteppedEnvironment(store.copy())
        let monitor = try SteppedEnvironment.start(environment, options: options)
        // A leader checks its first epoch in full, whichever command causes it.
        _ = try monitor.ask("osd set", ["key": "noscrub"])
        try environment.advance(by: .seconds(6))
        return (monitor, environment)
    }

    /// Returns the CPU time of the longest turn until the reply.
    func measure(_ call: SweepCall) throws -> (milliseconds: Double, refusal: String?) {
        let (monitor, environment) = try unchanged.take() ?? start()
        let version = monitor.paxos.lastCommitted
        for step in call.preparation { _ = try monitor.ask(step.prefix, step.arguments) }
        let session = Session(
            connection: ConnectionID(1), name: EntityName(.client, 0),
            authName: AuthEntityName(.client, "admin"))
        session.caps = .allowAll
        var reply: CommandReply?
        var longest = Duration.zero
        func timed(_ turn: () throws -> Void) rethrows {
            let began = CPUTime.ofThread
            try turn()
            longest = max(longest, CPUTime.ofThread - began)
        }
        (environment.holdsWrites, environment.backgroundWork) = (true, [])
        timed {
            monitor.execute(
                CommandArguments(prefix: call.prefix, call.arguments), input: call.input, session: session
            ) { reply = $0 }
        }
        for _ in 0..<200 where reply == nil {
            while let work = environment.backgroundWork?.popLast() { timed(work()) }
            if let completion = try environment.applyOneWrite() { timed(completion) }
            if reply == nil { try timed { try environment.advance(by: .milliseconds(50)) } }
        }
        (environment.holdsWrites, environment.backgroundWork) = (false, nil)
        if monitor.paxos.lastCommitted == version, monitor.paxos.isActive {
            unchanged = (monitor, environment)
        } else {
            monitor.shutDown()
        }
        return (longest / .milliseconds(1), reply?.code == 0 ? nil : reply?.status ?? "no reply")
    }
}
