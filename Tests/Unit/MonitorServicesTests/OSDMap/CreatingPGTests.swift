import CephEncoding
import CephMessages
import CephPlacement
import TestClusters
import Testing

@testable import CephCommands
@testable import MonitorServices

/// The PGs that OSDs are asked to create.
@Suite struct CreatingPGTests {

    @Test(arguments: [CephRelease.pacific, .tentacle])
    func `a pool that waits for OSDs does not block the next pool`(_ release: CephRelease) throws {
        let world = try OSDCluster(osds: 2, settings: ["mon_max_pg_per_osd": "10000"], release: release)
        for command in [
            #"{"prefix":"osd crush add-bucket","name":"later","type":"root"}"#,
            #"{"prefix":"osd crush rule create-replicated","name":"later","root":"later","type":"osd"}"#,
            #"{"prefix":"osd pool create","pool":"waits","pg_num":1024,"rule":"later"}"#,
            #"{"prefix":"osd pool create","pool":"next","pg_num":4}"#,
        ] {
            #expect(try world.monitor.ask(json: command).code == 0, "\(command)")
        }
        let pool = try #require(world.map.pool(named: "next"))
        let creating = world.monitor.services.osdMaps.pgCreation.creating
        #expect(creating.pgs.count { $0.key.pool == pool } == 4)
    }

    @Test func `a forced creation counts only once it is committed`() throws {
        let world = try OSDCluster(osds: 2)
        _ = try world.monitor.ask("osd pool create", ["pool": .string("p"), "pg_num": .int(1)])
        let pg = PGID(pool: try #require(world.map.pool(named: "p")), seed: 0)
        try world.tell(MOSDPGCreated(pgid: pg), from: world.osd(0))
        let service = world.monitor.services.osdMaps
        world.monitor.execute(
            CommandArguments(
                prefix: "osd force-create-pg",
                ["pgid": .string("\(pg)"), "yes_i_really_mean_it": .bool(true)]),
            session: world.session(EntityName(.client, 1), EntityAddressVector())
        ) { _ in }
        #expect(service.pgCreation.creating.pgs.isEmpty)
        try world.environment.advance(by: .seconds(2))
        #expect(service.pgCreation.creating.pgs.keys.elementsEqual([pg]))
    }

    @Test func `nopgchange also stops the manager's steps`() throws {
        let world = try OSDCluster(osds: 2, release: .reef)
        _ = try world.monitor.ask("osd pool create", ["pool": "p", "pg_num": .int(1)])
        let pg = PGID(pool: try #require(world.map.pool(named: "p")), seed: 0)
        try world.tell(MOSDPGCreated(pgid: pg), from: world.osd(0))
        func set(_ variable: CommandValue, _ value: CommandValue) throws -> Int32 {
            try world.monitor.ask("osd pool set", ["pool": "p", "var": variable, "val": value]).code
        }
        #expect(try set("pg_num_actual", "2") == 0)
        #expect(try set("nopgchange", "true") == 0)
        #expect(try set("pg_num_actual", "4") == -1)
    }
}
