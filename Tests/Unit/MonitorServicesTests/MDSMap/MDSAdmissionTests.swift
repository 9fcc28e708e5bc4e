import CephCluster
import CephCommon
import CephEncoding
import CephMessages
import Consensus
import ConsensusTypes
import MonitorStore
import NIOCore
import TestClusters
import Testing

@testable import CephCommands
@testable import MonitorServices

/// Which beacons and maps the service accepts, in a cluster without a file system.
@Suite struct MDSAdmissionTests {
    private let bench: ServiceBench
    private var service: MDSMapService { bench.services.fileSystems }

    init() throws {
        bench = try ServiceBench(
            .pacific, ["mds_enforce_unique_name": "false", "mon_max_mdsmap_epochs": "5"])
    }

    private func beacon(_ state: MDSState, gid: UInt64 = 11, sequence: UInt64 = 1, port: Int = 6800) throws
        -> Request
    {
        let session = ServiceBench.session(.mds)
        session.addresses = try #require(EntityAddressVector("v1:127.0.0.1:\(port)/\(gid)"))
        let beacon = MMDSBeacon(
            paxos: PaxosServiceHeader(version: UInt64(service.map.epoch)), fsid: bench.member.monmap.fsid,
            globalID: gid, state: state, sequence: sequence, name: "x", compat: .mdsAll,
            features: CephFeatures.all.rawValue)
        return ServiceBench.request(beacon, from: session)
    }

    private func boot(_ gid: UInt64 = 11, sequence: UInt64 = 1) throws {
        _ = try service.prepare(try beacon(.boot, gid: gid, sequence: sequence))
        try bench.commit(service)
    }

    @Test(arguments: [0, 6800]) func `an MDS without a port is ignored`(_ port: Int) throws {
        #expect(try service.preprocess(try beacon(.boot, port: port)) == (port == 0))
    }

    @Test func `a peon leaves an unknown MDS to the leader`() throws {
        bench.member.state = .peon
        #expect(try !service.preprocess(try beacon(.standby)))
        #expect(bench.effects.isEmpty)
    }

    @Test func `a repeated beacon is acknowledged, and an older one is not`() throws {
        try boot(sequence: 5)
        for sequence: UInt64 in [4, 5] {
            #expect(try service.preprocess(try beacon(.standby, sequence: sequence)))
        }
        #expect(bench.sent(MMDSBeacon.self).map(\.sequence) == [5])
    }

    @Test func `daemons may share a name if so configured`() throws {
        try boot(11)
        try boot(12)
        #expect(service.map.standbyDaemons.keys == [11, 12])
    }

    @Test func `a second boot beacon leaves the daemon as it is`() throws {
        try boot()
        let before = try #require(service.map.standbyDaemons[11])
        try boot(sequence: 2)
        #expect(service.map.standbyDaemons[11] == before)
    }

    @Test func `a daemon without metadata stores none`() throws {
        try boot()
        #expect(try !service.hasStoredMetadata)
    }

    @Test func `the health of an unknown daemon is not kept`() throws {
        _ = try service.prepare(try beacon(.standby))
        #expect(service.pendingHealth.isEmpty)
    }

    @Test func `an empty health record is read as none`() throws {
        try boot()
        try bench.store { $0.put(StorePrefix.mdsHealth, "11", ByteBuffer()) }
        service.forgetState()
        try service.refresh()
        #expect(service.health.isEmpty)
    }

    @Test func `a map that skips an epoch or is inconsistent is not proposed`() throws {
        service.pending.epoch += 1
        #expect(throws: (any Error).self) { try service.encodeProposal(checkingCountersOf: []) }
        try service.createPending()
        service.pending.legacyClientFSCID = 7
        let error = #expect(throws: (any Error).self) { try service.encodeProposal(checkingCountersOf: []) }
        #expect(error.map { "\($0)" }?.contains("the pending FSMap is inconsistent") == true)
    }

    @Test(arguments: [(15, 0), (16, 11)] as [(UInt64, UInt64)])
    func `maps are trimmed only beyond the configured number`(_ last: UInt64, _ target: UInt64) throws {
        service.firstCommitted = 10
        service.lastCommitted = last
        #expect(try service.trimTarget() == target)
    }
}
