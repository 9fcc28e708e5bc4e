import CephCluster
import CephCommon
import CephEncoding
import CephMessages
import CephPlacement
import Consensus
import ConsensusTypes
import TestClusters
import Testing

@testable import CephCommands
@testable import Monitor
@testable import MonitorServices

/// Changes of several services that depend on each other commit together or not at all.
@Suite struct JointProposalTests {
    private let cluster: FileSystemCluster
    private let active: Session
    private let standby: Session

    /// The MDS 11 has the rank of the file system `f`, and the MDS 12 stands by.
    init() throws {
        cluster = try FileSystemCluster(settings: ["mds_beacon_mon_down_grace": "15"])
        try cluster.ask("fs new", ["fs_name": "f", "metadata": "m", "data": "d"])
        (active, standby) = (try cluster.server(11), try cluster.server(12))
        try cluster.beacon(active, .boot, after: .seconds(6))
        try cluster.beacon(active, .active)
        try cluster.beacon(standby, .boot)
        try #require(cluster.map.info(ofGID: 11)?.state == .active)
    }

    private var isReplaced: Bool { cluster.map.info(ofGID: 11) == nil }
    private var isFenced: Bool { cluster.monitor.osdMap.blocklist.contains { $0.address.nonce == 11 } }

    /// Lets the active MDS fall silent, and checks after every second that it is fenced when it is replaced.
    private func silenceActive(for seconds: Int, beforeEachSecond: () -> Void = {}) throws {
        for _ in 0..<seconds {
            beforeEachSecond()
            try cluster.beacon(standby, cluster.map.info(ofGID: 12)?.state ?? .standby, after: .seconds(1))
            try #require(isReplaced == isFenced)
        }
    }

    @Test func `a failover is discarded together with an osdmap that cannot be proposed`() throws {
        var undecodable = cluster.monitor.osdMap.crush
        undecodable.ruleNames[0] = ""
        try silenceActive(for: 25) { cluster.osdMaps.edit { draft, _ in draft.setCrush(undecodable) } }
        #expect(!isReplaced)
        let errors = cluster.environment.clusterLog.filter { $0.priority == .error }.map(\.message)
        #expect(
            errors.contains { $0.hasPrefix("discarding the pending changes of mdsmap, osdmap") }, "\(errors)")
        #expect(errors.count { $0.hasPrefix("discarding") } == 1)
        #expect(cluster.monitor.services.health.report.checks.checks["MON_SERVICE_FAILING"] != nil)
        try silenceActive(for: 15)
        #expect(cluster.monitor.services.health.report.checks.checks["MON_SERVICE_FAILING"] == nil)
        #expect(isReplaced)
    }

    @Test func `a blocklist entry is discarded together with an FSMap that cannot be proposed`() throws {
        let fscid = try #require(cluster.service.pending.filesystems.keys.first)
        try silenceActive(for: 25) {
            guard !cluster.service.pending.usesPool(99) else { return }
            cluster.service.pending.modifyFilesystem(fscid) { $0.mdsMap.dataPools.append(99) }
        }
        #expect(!isFenced)
    }

    @Test func `no daemon is replaced while the osdmap is frozen`() throws {
        let osd = Session(connection: ConnectionID(1), name: EntityName(.osd, 0))
        cluster.osdMaps.storeGuard.notice(epoch: 1000, of: osd)
        try silenceActive(for: 25)
        #expect(try cluster.ask("mds fail", ["role_or_gid": "11"]).code == -1)
        #expect(!isReplaced && !cluster.environment.lines.contains { $0.contains("discarding") })
        try cluster.ask("config set", ["who": "mon", "name": "mon_osd_map_may_be_old", "value": "true"])
        try silenceActive(for: 10)
        #expect(isReplaced)
    }

    @Test func `a failover joins an epoch that admits no other change`() throws {
        let epoch = cluster.monitor.osdMap.epoch
        cluster.osdMaps.edit { draft, next in draft.requireOSDs(next.requireOSDRelease) }
        #expect(try cluster.ask("mds fail", ["role_or_gid": "11"]).code == 0)
        #expect(isReplaced && isFenced && cluster.monitor.osdMap.epoch == epoch + 1)
    }

    @Test func `a refused file system command blocklists nobody`() throws {
        let fscid = try #require(cluster.service.pending.filesystems.keys.first)
        cluster.service.pending.roles[77] = fscid
        #expect(try cluster.ask("mds fail", ["role_or_gid": "11"]).code == -22)
        cluster.service.pending.roles[77] = nil
        try cluster.ask("osd set", ["key": "noout"])
        #expect(!isReplaced && !isFenced)
    }
}
