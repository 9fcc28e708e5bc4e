import CephEncoding
import CephMessages
import CephPlacement
import MonitorHarness
import NIOCore
import TestClusters
import Testing

@testable import CephCommands
@testable import Monitor
@testable import MonitorServices

/// Counts the epochs that bursts and streams of requests make in a cluster of four OSDs.
@Suite struct SharedEpochTests {
    private let world: OSDCluster
    private let session: Session

    init() throws {
        world = try OSDCluster(osds: 4)
        session = world.session(EntityName(.client, 9), OSDCluster.addresses(9, 9000))
        try #require(try world.monitor.ask(json: RoundCommands.createPool("a")).code == 0)
        try world.environment.advance(by: .seconds(60))
        world.environment.sent = []
    }

    private func send(_ message: any CephMessage) {
        world.monitor.receive(MessageEnvelope(message, tid: 1), on: session.connection)
    }

    private func send(_ commands: [String]) {
        world.monitor.turn {
            for json in commands { send(MMonCommand(fsid: world.map.fsid, command: [json])) }
        }
    }

    private var codes: [Int32] {
        world.environment.sent.compactMap { ($0.message.body as? MMonCommandAck)?.result }
    }

    /// - Returns: the number of epochs.
    private func commit(_ commands: [String]) throws -> UInt32 {
        let first = world.map.epoch
        send(commands)
        try world.environment.advance(by: .seconds(3))
        return world.map.epoch - first
    }

    @Test func `commands of any kind share an epoch, also if they build on each other`() throws {
        let commands =
            (0..<4).map { RoundCommands.state("add-noout", $0) } + [
                #"{"prefix":"osd crush rule create-replicated","name":"r","root":"default","type":"osd"}"#,
                RoundCommands.createPool("n", #","rule":"r""#), RoundCommands.setPool("a", "size", "3"),
                RoundCommands.setPool("a", "min_size", "3"),
            ]
        #expect(try commit(commands) == 1)
        #expect(codes == commands.map { _ in 0 })
        #expect(world.map.pools[1]?.minSize == 3 && world.map.pools.count == 2)
    }

    @Test func `clients that blocklist the same address share an epoch`() throws {
        #expect(try commit(Array(repeating: RoundCommands.blocklist("add", 1), count: 30)) == 1)
        #expect(codes.count == 30)
    }

    @Test func `changes of one OSD's state share an epoch`() throws {
        #expect(try commit(["add-noin", "out", "down", "in"].map { RoundCommands.state($0, 3) }) == 1)
        #expect(world.map.state(of: 3) == [.exists, .noIn] && world.map.isIn(3))
    }

    @Test func `a blocklist entry is in one map before it is removed`() throws {
        #expect(try commit([RoundCommands.blocklist("add", 1), RoundCommands.blocklist("rm", 1)]) == 2)
    }

    @Test func `a pool's name passes to another pool only in a later epoch`() throws {
        #expect(try commit([RoundCommands.removePool("a"), RoundCommands.createPool("a")]) == 2)
        #expect(world.map.poolNames.keys == [2])
    }

    @Test func `only a reply that depends on pending changes waits for their commit`() throws {
        let epoch = world.map.epoch
        let other = world.session(EntityName(.client, 10), OSDCluster.addresses(10, 9000))
        let independent = MMonCommand(
            fsid: world.map.fsid, command: [RoundCommands.setPool("x", "size", "3")])
        world.monitor.turn {
            send([RoundCommands.removePool("a"), RoundCommands.setPool("a", "size", "3")])
            world.monitor.receive(MessageEnvelope(independent), on: other.connection)
            #expect(codes == [-2] && world.map.epoch == epoch)
        }
        try world.environment.advance(by: .seconds(3))
        #expect(codes == [-2, 0, -2])
    }

    @Test func `a command that waits for the next round has no effect in this one`() throws {
        let shrink = #"{"prefix":"osd setmaxosd","newmax":4}"#
        _ = try commit([#"{"prefix":"osd setmaxosd","newmax":5}"#])
        #expect(try commit([shrink, RoundCommands.state("out", 3)]) == 2)
        let log = String(buffer: try world.monitor.ask("log last", ["num": .int(100)]).output)
        #expect(log.ranges(of: "marked osd.3 out").count == 1)
    }

    @Test func `a command sees an OSD as up while its boot is pending`() throws {
        #expect(try commit([RoundCommands.state("down", 3)]) == 1)
        world.environment.sent = []
        let service = world.monitor.services.osdMaps
        try service.drafts.apply { OSDBootHandler(service: service).simulateBoot(of: 3) }
        _ = try commit([RoundCommands.state("down", 3)])
        #expect(codes == [0] && world.map.isDown(3) && world.map.osdInfos[3].downAt == world.map.epoch)
    }

    @Test func `a pool in the same epoch as its rule gets its PGs`() throws {
        let rule = #"{"prefix":"osd crush rule create-replicated","name":"r","root":"default","type":"osd"}"#
        #expect(try commit([rule, RoundCommands.createPool("n", #","rule":"r""#)]) == 1)
        #expect(world.map.pools[2]?.flags.contains(.creating) == true)
        #expect(world.monitor.services.osdMaps.pgCreation.creating.isCreating(2))
    }

    @Test func `forcing one PG of a pool that OSDs have ignored asks them for all its PGs again`() throws {
        func requestedPGs() -> Int {
            defer { world.environment.sent = [] }
            return world.environment.sent.reduce(0) {
                $0 + (($1.message.body as? MOSDPGCreate2)?.pgs.count ?? 0)
            }
        }
        world.monitor.services.osdMaps.edit { draft, next in
            draft.withPool(1, of: next) { $0.flags.remove(.creating) }
        }
        _ = try commit([RoundCommands.blocklist("add", 1)])
        let subscription = MessageEnvelope(MMonSubscribe(what: ["osd_pg_creates": MMonSubscribe.Item()]))
        for osd: Int32 in 0..<4 { world.monitor.receive(subscription, on: world.osd(osd).connection) }
        try #require(requestedPGs() == 2)
        _ = try commit([#"{"prefix":"osd force-create-pg","pgid":"1.0","yes_i_really_mean_it":true}"#])
        #expect(world.map.pools[1]?.flags.contains(.creating) == true)
        #expect(requestedPGs() == 2)
    }

    @Test func `a bad command fails at once, and the others share their epoch`() throws {
        let epoch = world.map.epoch
        world.monitor.turn {
            send([
                RoundCommands.blocklist("add", 1), RoundCommands.addTier("a", to: "a"),
                RoundCommands.blocklist("add", 2),
            ])
            #expect(codes == [-22])
        }
        try world.environment.advance(by: .seconds(3))
        #expect(codes == [-22, 0, 0] && world.map.epoch == epoch + 1)
    }

    @Test func `a late pg_temp that names a removed OSD keeps its other entries`() throws {
        _ = try commit([RoundCommands.state("down", 3)])
        _ = try commit([RoundCommands.state("rm", 3)])
        let (late, valid) = (PGID(pool: 1, seed: 0), PGID(pool: 1, seed: 1))
        try world.tell(
            MOSDPGTemp(mapEpoch: world.map.epoch, pgTemp: [late: [0, 3], valid: [0]], forced: true),
            from: world.osd(0))
        #expect(world.map.pgTemp[valid] == [0] && world.map.placement(of: late).acting == [0])
    }

    @Test func `commands that cannot share an epoch keep the pace`() throws {
        let commands = Array(repeating: #"{"prefix":"osd pg-temp","pgid":"1.0","id":[0,1]}"#, count: 100)
        // A burst of 27 epochs, and then one in 0.8 s.
        let epochs = try commit(commands)
        #expect((27...33).contains(epochs))
    }

    @Test func `twenty commands in a row finish within a second`() throws {
        for number in 0..<20 {
            send([RoundCommands.blocklist("add", number + 1)])
            try world.environment.advance(by: .milliseconds(45))
            #expect(codes.count == number + 1)
        }
    }

    @Test func `a stream of snapshots shares epochs`() throws {
        let first = world.map.epoch
        for _ in 0..<500 {
            send(
                MPoolOp(
                    fsid: world.map.fsid, pool: 1, op: MPoolOp.Op.createUnmanagedSnap.rawValue, snapID: 0,
                    name: ""))
            try world.environment.advance(by: .milliseconds(50))
        }
        try world.environment.advance(by: .seconds(1))
        let ids = world.environment.sent.compactMap { ($0.message.body as? MPoolOpReply)?.response }
        #expect(Set(ids).count == 500)
        #expect(world.map.epoch - first <= 75)
    }
}
