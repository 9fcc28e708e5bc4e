import CephCommands
import CephEncoding
import CephMessages
import CephPlacement
import Consensus
import ConsensusTypes
import Monitor
import MonitorHarness
import MonitorServices
import StoreGrowth
import TestClusters
import Testing
import ToolAdvice

/// Tests the explanation of untrimmed osdmaps, on a cluster that keeps four of them and trims three at a time.
@Suite struct OSDMapHoldTests {
    private let cluster: BootedOSDs<Monitor>
    private var monitor: Monitor { cluster.monitor }

    init() throws {
        cluster = try BootedOSDs(osds: 3, settings: ["mon_mgr_beacon_grace": "100000"])
        try configure("mon_min_osdmap_epochs", "4")
        try configure("paxos_service_trim_min", "3")
    }

    private func configure(_ name: String, _ value: String) throws {
        try monitor.run(
            "config set", ["who": .string("mon"), "name": .string(name), "value": .string(value)])
    }

    /// Creates a pool whose PG never reports that it is clean, so that no osdmap is trimmed from then on.
    private func createPool(isCreated: Bool = true) throws {
        try monitor.run("osd pool create", ["pool": .string("p"), "pg_num": .int(1)])
        try cluster.environment.advance(by: .seconds(6))
        guard isCreated else { return }
        try cluster.tell(MOSDPGCreated(pgid: PGID(pool: 1, seed: 0)), from: cluster.osd(0))
    }

    private func commitEpochs(_ count: Int) throws {
        for _ in 0..<count {
            let ratio = 0.96 + Double(cluster.map.epoch) / 10_000
            try monitor.run("osd set-full-ratio", ["ratio": .float(ratio)])
        }
    }

    private func reportPGs(_ states: UnorderedMap<UInt64, Int32>) throws {
        try monitor.startManager(named: "x")
        var digest = PGMapDigest()
        digest.numPGByState = states
        let session = cluster.session(EntityName(.mgr, 4300), EntityAddressVector())
        try cluster.tell(MMonMgrReport(gid: 4300, data: CephEncoder.encode(digest)), from: session)
    }

    private func report() throws -> GrowthReport {
        try GrowthReport(monitor.environment.store, StoreUsage(monitor.environment.store), onDisk: nil)
    }

    private func holder() throws -> String? { try report().services.first { $0.name == "osdmap" }?.holder }

    private func sentence() throws -> String { try #require(report().reasons.first).sentence }

    @Test func `an OSD that has just failed is not blamed with the one that holds the maps`() throws {
        try reportPGs([PGState([.active, .undersized]).rawValue: 1])
        try monitor.run("osd down", ["ids": .strings(["2"])])
        let failure = cluster.map.epoch
        try createPool()
        try commitEpochs(12)
        try monitor.run("osd down", ["ids": .strings(["0"])])
        #expect(try sentence().contains("osd.2 is down but still in (since e\(failure))"))
        #expect(try !sentence().contains("osd.0"))
        #expect(try holder() == "osd.2, which is down since e\(failure)")
        #expect(monitor.services.osdMaps.trimObstacle == "osd.2 is down but still in (since e\(failure))")
    }

    @Test func `PGs that are not clean are counted, and OSDs that have never run are not blamed`() throws {
        try reportPGs([0: 33, PGState([.active, .clean]).rawValue: 7, PGState.down.rawValue: 2])
        try createPool()
        try monitor.run("osd setmaxosd", ["newmax": .int(9)])
        try monitor.run("osd create")
        try commitEpochs(12)
        #expect(try sentence().contains("has PGs that are not clean (33 unknown, 2 down)"))
        #expect(try !sentence().contains("osd."))
    }

    @Test(arguments: [0, 6])
    func `a late failure and its PGs are not called the cause of much older maps`(laterEpochs: Int) throws {
        try reportPGs([PGState([.active, .undersized]).rawValue: 1])
        try createPool()
        try commitEpochs(12)
        try monitor.run("osd down", ["ids": .strings(["0"])])
        try commitEpochs(laterEpochs)
        let reason = try #require(report().reasons.first)
        #expect(reason.sentence.hasSuffix("does not show whether this began early enough to be the cause"))
        #expect(reason.advice.description.contains("osdmap_clean_epochs"))
        #expect(try holder()?.hasPrefix("unknown; possibly ") == true)
    }

    @Test func `an OSD that is out is not blamed for the PGs of a later failure`() throws {
        try reportPGs([PGState([.active, .undersized]).rawValue: 1])
        try monitor.run("osd down", ["ids": .strings(["2"])])
        try monitor.run("osd out", ["ids": .strings(["2"])])
        try createPool()
        try commitEpochs(12)
        try monitor.run("osd down", ["ids": .strings(["1"])])
        #expect(try !sentence().contains("osd.2"))
        #expect(try holder() == "unknown; possibly PGs that are not clean")
    }

    @Test func `a missing manager and PGs that are being created are named`() throws {
        try createPool(isCreated: false)
        try commitEpochs(12)
        #expect(
            try sentence().contains(
                "PGs of pool 'p' are still being created; no manager has ever been active"))
    }

    @Test func `a store without evidence says so, and the stated bytes are those that the trim erases`()
        throws
    {
        try reportPGs([PGState([.active, .clean]).rawValue: 1])
        try createPool()
        try commitEpochs(12)
        let reason = try #require(report().reasons.first)
        #expect(reason.sentence.hasSuffix("the store does not show the cause"))

        let before = try osdMapBytes()
        let beacon = MOSDBeacon(
            paxos: PaxosServiceHeader(version: UInt64(cluster.map.epoch)), pgs: [PGID(pool: 1, seed: 0)],
            minLastEpochClean: cluster.map.epoch)
        try cluster.tell(beacon, from: cluster.osd(0), wait: .seconds(11))
        #expect(try reason.freedBytes == before - osdMapBytes())
        #expect(try report().reasons == [])
        #expect(try holder() == "mon_min_osdmap_epochs = 4")
    }

    private func osdMapBytes() throws -> UInt64 {
        try #require(StoreUsage(monitor.environment.store).prefixes.first { $0.name == "osdmap" }).bytes
    }
}
