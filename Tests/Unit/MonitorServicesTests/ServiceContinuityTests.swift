import CephCluster
import CephCommands
import CephEncoding
import CephMessages
import CephPlacement
import MonitorStore
import TestClusters
import Testing

@testable import MonitorServices

/// Services continue correctly after a wait, a pause, or a gap in the store.
@Suite struct ServiceContinuityTests {
    @Test func `a tick waits for the osdmap each time that it is being proposed`() throws {
        let bench = try ServiceBench()
        let (managers, osdMaps) = (bench.services.managers, bench.services.osdMaps)
        for flag in ["noout", "noin"] {
            try bench.begin("osd set", ["key": .string(flag)])
            osdMaps.propose(try osdMaps.encodeProposal(checkingCountersOf: []))
            managers.repeatTick(whenWriteable: osdMaps)
            #expect(managers.isTickWaiting)
            try bench.commit()
            #expect(!managers.isTickWaiting)
        }
    }

    @Test func `an epoch without an incremental is sent as a full map`() throws {
        let bench = try ServiceBench { try $0.run("osd set", ["key": "noout"]) }
        let osdMaps = bench.services.osdMaps
        let epoch = osdMaps.committed.epoch
        try bench.store { $0.erase("osdmap", "\(epoch)") }
        osdMaps.publisher.pushMaps(to: ServiceBench.session(), from: epoch)
        let message = try #require(bench.sent(MOSDMap.self).last)
        #expect(Array(message.maps.keys) == [epoch])
        #expect(message.incrementalMaps.isEmpty)
    }

    @Test(arguments: [(true, 100), (false, 0)] as [(Bool, UInt64)])
    func `a pause in the tracking of pools does not count as uptime`(wasTracked: Bool, uptime: UInt64) throws
    {
        let bench = try ServiceBench(.tentacle, ["enable_availability_tracking": "true"]) {
            try $0.run("osd pool create", ["pool": "rbd", "pg_num": 1])
        }
        let stats = bench.services.managerStats
        var digest = PGMapDigest()
        digest.unavailablePGs = [1: []]
        var report = MMonMgrReport()
        report.data = bench.context.encoded(digest, features: .tentacle)
        _ = try stats.prepare(ServiceBench.request(report))
        try bench.commit(stats)
        stats.hasTrackedPools = wasTracked
        try bench.environment.advance(by: .seconds(100))
        _ = try stats.prepare(ServiceBench.request(report))
        try bench.commit(stats)
        #expect(stats.poolAvailability[1]?.uptime == uptime)
    }

    @Test func `the next map has the CRUSH map as its readers will decode it`() throws {
        let bench = try ServiceBench()
        let osdMaps = bench.services.osdMaps
        let decoded = osdMaps.committed.crush
        var draft = OSDMapDraft()
        var changed = decoded
        changed.typeNames[99] = "lost"
        draft.setCrush(changed)
        var pending = osdMaps.pending
        pending.add(draft, at: bench.environment.now)
        #expect(pending.next.crush.typeNames[99] == "lost")
        try pending.encodeCrush { _ in bench.context.encoded(decoded, features: .tentacle) }
        #expect(pending.next.crush.typeNames[99] == nil)
    }
}
