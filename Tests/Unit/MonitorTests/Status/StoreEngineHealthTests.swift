import CephCluster
import CephCommon
import CephEncoding
import Consensus
import ConsensusTypes
import MonitorHarness
import TestClusters
import Testing

@testable import CephCommands
@testable import Monitor
@testable import MonitorServices

@Suite struct StoreEngineHealthTests {
    private func warning(
        release: CephRelease = .tentacle, replacing replaced: CephRelease? = nil, withCephMon: Bool = false,
        isLevelDB: Bool = true, engineOption: String? = nil
    ) throws -> HealthCheck? {
        let (first, environment) = try TestEnvironment.newCluster(release: release)
        first.shutDown()
        var options = MonitorOptions()
        if let engineOption { try options.set("mon_keyvaluedb", to: engineOption, at: .file) }
        let monitor = try TestEnvironment.start(
            environment, options: options,
            program: withCephMon ? MonitorProgram.cephMon(release) : .swiftCephMon(upTo: release))
        let health = monitor.services.health
        if isLevelDB {
            health.levelDBStore = LevelDBStoreNote(dataDirectory: "/data/mon", replacedRelease: replaced)
        }
        try environment.advance(by: .seconds(12))
        return health.report.checks.checks["MON_STORE_LEVELDB"]
    }

    @Test func `a LevelDB store is reported where the replaced ceph-mon could not open it`() throws {
        let check = try #require(try warning(replacing: .tentacle))
        #expect(check.summary == "mon a has a LevelDB store that ceph-mon cannot open")
        #expect(check.detail.first?.contains("monstore-tool /data/mon convert --to rocksdb") == true)
        #expect(try warning(release: .reef, withCephMon: true) != nil)
    }

    @Test func `a store is not reported if ceph-mon opens it, if there is none, or if LevelDB was chosen`()
        throws
    {
        #expect(try warning(replacing: .tentacle, isLevelDB: false) == nil)
        #expect(try warning(release: .pacific, replacing: .pacific, withCephMon: true) == nil)
        #expect(try warning() == nil)
        #expect(try warning(replacing: .tentacle, engineOption: "leveldb") == nil)
    }
}
