import CephCluster
import CephEncoding
import CephMessages
import CephPlacement
import ConsensusTypes
import MonitorHarness
import NIOCore
import TestClusters
import Testing

@testable import CephCommands
@testable import Monitor
@testable import MonitorServices

/// An undecodable Paxos value would permanently crash all monitors, so it is rejected before it is proposed.
@Suite struct ProposalTests {
    private let world: OSDCluster
    private var monitor: Monitor { world.monitor }

    init() throws { world = try OSDCluster(osds: 3) }

    /// Checks that the monitor is alive, and that another can start on its store.
    private func checkAlive() throws {
        #expect(world.environment.failure == nil && monitor.state == .leader)
        #expect(try monitor.ask("osd set", ["key": .string("noout")]).code == 0)
        let next = try TestEnvironment.start(TestEnvironment(world.environment.memory))
        #expect(next.state == .leader)
        #expect(next.services.osdMaps.committed.epoch >= world.map.epoch)
    }

    private func refused(
        _ prefix: String, _ arguments: [String: CommandValue], input: ByteBuffer = ByteBuffer(),
        sourceLocation: SourceLocation = #_sourceLocation
    ) throws {
        let epoch = world.map.epoch
        let reply = try monitor.ask(prefix, arguments, input: input)
        #expect(reply.code == -22, "\(reply.status)", sourceLocation: sourceLocation)
        #expect(reply.status.count > 10, "no sentence", sourceLocation: sourceLocation)
        #expect(world.map.epoch == epoch, sourceLocation: sourceLocation)
        try checkAlive()
    }

    @Test func `A snapshot id at the maximum is rejected, and other requests of the round succeed`()
        throws
    {
        _ = try monitor.ask("osd pool create", ["pool": .string("data"), "pg_num": .int(8)])
        let pool = Int32(try #require(world.map.pool(named: "data")))
        let client = world.session(EntityName(.client, 1), EntityAddressVector())
        client.caps = try MonCap("allow rw")
        var answer: CommandReply?
        let session = world.session(EntityName(.client, 2), EntityAddressVector())
        world.environment.sent = []
        monitor.turn {
            monitor.receive(
                MessageEnvelope(MRemoveSnaps(snaps: [pool: [.max]]), tid: 1), on: client.connection)
            monitor.execute(
                CommandArguments(prefix: "osd pool create", ["pool": .string("other"), "pg_num": .int(8)]),
                session: session
            ) { answer = $0 }
        }
        try world.environment.advance(by: .seconds(10))
        #expect(answer?.code == 0, "\(answer?.status ?? "not answered")")
        #expect(world.map.pool(named: "other") != nil)
        #expect(!world.environment.sent.contains { $0.message.body is MRemoveSnaps })
        #expect(!world.environment.lines.contains { $0.contains("discarding") })
        try checkAlive()
    }

    @Test func `An OSD id far above all others is rejected`() throws {
        try refused("osd new", ["uuid": .string("\(CephUUID(high: 7, low: 7))"), "id": .int(5_000_000)])
        try refused("osd create", ["uuid": .string("\(CephUUID(high: 7, low: 7))"), "id": .int(5_000_000)])
    }

    @Test func `A mute that ends in thousands of years is refused`() throws {
        try refused("health mute", ["code": .string("X"), "ttl": .string("9223372036")])
    }

    @Test func `A pool is rejected if one of its default ratios is invalid`() throws {
        let option = "osd_pool_default_cache_target_dirty_ratio"
        let set = try monitor.ask(
            "config set",
            ["who": .string("mon"), "name": .string(option), "value": .string("9223372036854775807")])
        #expect(set.code == 0, "\(set.status)")
        try refused("osd pool create", ["pool": .string("p"), "pg_num": .int(8)])
    }

    @Test func `A CRUSH rule without a name is refused`() throws {
        try refused("osd crush rule create-erasure", ["name": .string("")])
        #expect(try monitor.ask("osd crush class create", ["class": .string("ssd")]).code == 0)
        try checkAlive()
    }

    @Test func `a turn that feeds itself stops the monitor instead of hanging it`() {
        func feed() { monitor.atEndOfTurn(.encode, feed) }
        feed()
        #expect(world.environment.failure?.contains("every turn ends") == true)
    }
}
