import CephCluster
import CephEncoding
import CephPlacement
import MonitorHarness
import MonitorStore
import TestClusters
import Testing

@testable import CephCommands
@testable import Monitor
@testable import MonitorServices

/// A change that breaks a reference between the maps is refused, whichever handler made it.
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
        let map = world.map
        let faults: [(String, (inout OSDMapDraft) -> Void)] = [
            ("missing CRUSH rule 9", { $0.withPool(3, of: map) { $0.crushRule = 9 } }),
            (
                "missing erasure code profile",
                { $0.withPool(3, of: map) { $0.type = PGPool.Kind.erasure.rawValue } }
            ),
            ("does not list it", { $0.withPool(3, of: map) { $0.tierOf = 4 } }),
            ("lists pool 4", { $0.withPool(3, of: map) { $0.tiers = [4] } }),
            ("overlay 4", { $0.withPool(3, of: map) { $0.readTier = 4 } }),
            ("same name", { $0.setName(of: 4, to: "c") }),
            ("osd.7 is beyond max_osd", { $0.setWeight(of: 7, to: 1) }),
        ]
        for (words, inject) in faults {
            let error = #expect(throws: CommandError.self) {
                try service.drafts.apply { inject(&service.drafts.draft) }
            }
            #expect(error?.status.contains(words) == true, "\(words): \(error?.status ?? "")")
        }
        #expect(service.pending.isEmpty)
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
        service.edit { draft, next in draft.withPool(3, of: next) { $0.crushRule = 9 } }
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
