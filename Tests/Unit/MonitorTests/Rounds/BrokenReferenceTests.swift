import CephEncoding
import CephPlacement
import MonitorStore
import TestClusters
import Testing

@testable import CephCommands
@testable import Monitor
@testable import MonitorServices

/// A proposal that breaks a reference between the maps is refused, whichever handler made it.
@Suite struct BrokenReferenceTests {
    private let world: OSDCluster
    private var service: OSDMapService { world.monitor.services.osdMaps }

    /// The pools 1 and 2 belong to a file system; 3 and 4 are free.
    init() throws {
        world = try OSDCluster(osds: 2)
        for command in ["a", "b", "c", "d"].map({ RoundCommands.createPool($0) }) + [
            RoundCommands.newFilesystem
        ] {
            try #require(try world.monitor.ask(json: command).code == 0)
        }
    }

    private func setFlag() throws -> CommandReply { try world.monitor.ask("osd set", ["key": "noout"]) }

    @Test func `each kind of broken reference is refused`() throws {
        let (service, pg) = (service, PGID(pool: 3, seed: 0))
        let faults: [(String, () -> Void)] = [
            ("missing CRUSH rule 9", { service.withPendingPool(3) { $0.crushRule = 9 } }),
            (
                "missing erasure code profile",
                { service.withPendingPool(3) { $0.type = PGPool.Kind.erasure.rawValue } }
            ),
            ("does not list it", { service.withPendingPool(3) { $0.tierOf = 4 } }),
            ("lists pool 4", { service.withPendingPool(3) { $0.tiers = [4] } }),
            ("overlay 4", { service.withPendingPool(3) { $0.readTier = 4 } }),
            ("same name", { service.pending.setName(of: 4, to: "c") }),
            ("lose its pool 2", { service.pending.removePool(2, from: service.map) }),
            ("names osd.7", { service.pending.setPGTemp(of: pg, to: [0, 7]) }),
        ]
        let epoch = world.map.epoch
        for (words, inject) in faults {
            inject()
            let reply = try setFlag()
            #expect(reply.code == -22 && reply.status.contains(words), "\(words): \(reply.status)")
        }
        #expect(world.map.epoch == epoch)
        #expect(try setFlag().code == 0)
    }

    @Test func `a file system cannot gain a pool that does not exist`() throws {
        let filesystems = world.monitor.services.fileSystems
        let fscid = try #require(filesystems.pending.filesystems.keys.first)
        filesystems.pending.modifyFilesystem(fscid) { $0.mdsMap.dataPools.append(9) }
        let reply = try world.monitor.ask("fs set", ["fs_name": "f", "var": "max_mds", "val": "2"])
        #expect(reply.code == -22 && reply.status.contains("pool 9"), "\(reply.status)")
    }

    @Test func `a reference that was broken before blocks neither other changes nor its repair`() throws {
        service.withPendingPool(3) { $0.crushRule = 9 }
        var unchecked = StoreTransaction()
        try service.encodePending(into: &unchecked)
        world.monitor.shutDown()
        try world.environment.memory.apply(unchecked)
        let monitor = try TestEnvironment.start(TestEnvironment(world.environment.memory))
        try #require(monitor.osdMap.brokenPoolReferences.count == 1)
        for command in [
            RoundCommands.createPool("n"), RoundCommands.setPool("c", "nodelete", "true"),
            RoundCommands.setPool("c", "crush_rule", "replicated_rule"),
        ] {
            let reply = try monitor.ask(json: command)
            #expect(reply.code == 0, "\(command): \(reply.status)")
        }
        #expect(monitor.osdMap.brokenPoolReferences.isEmpty)
    }
}
