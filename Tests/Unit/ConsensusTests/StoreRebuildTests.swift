import CephCluster
import CephCommon
import CephEncoding
import CephMessages
import ConsensusTypes
import NIOCore
import StoreModel
import Testing

@testable import Consensus

/// How mon.c replaces its corrupt store with a peer's.
@Suite struct StoreRebuildTests {
    private func rebuilding(of letters: String = "abc", canGoBack: Bool = false) throws -> ScriptedReplica {
        let replica = try ScriptedReplica("c", monmap: ScriptedReplica.monmap(letters), log: nil)
        replica.member.rebuildStore(advice: "restore a backup", canGoBack: canGoBack)
        replica.start()
        return replica
    }

    private func report(_ quorum: [Int32], from hosts: Int..., to replica: ScriptedReplica) {
        for host in hosts { replica.receive(replica.probeReply(of: host, quorum: quorum), from: host) }
    }

    /// Gives both proofs, so that the copy from mon.a begins.
    private func beginCopy(_ replica: ScriptedReplica) throws {
        report([0, 1], from: 0, 1, to: replica)
        let handle = try replica.lastSent(MMonGetVersion.self).handle
        replica.receive(MMonGetVersionReply(handle: handle, version: 5), from: 0)
        try #require(replica.member.state == .synchronizing)
    }

    @Test func `a rebuilding member answers no probe, and explains why`() throws {
        let replica = try rebuilding()
        replica.receive(MMonProbe(name: "a"), from: 0)
        #expect(replica.takeSent() == [])
        #expect(replica.member.prober.fault(of: "c") == .storeCorrupt)
        #expect(replica.member.prober.whyNoQuorum?.hasSuffix("restore a backup") == true)
    }

    @Test func `the leader is asked for a read once a majority reports a quorum without the member`() throws {
        let replica = try rebuilding()
        report([0, 1], from: 1, to: replica)
        #expect(replica.takeSent() == ["resigned to 1"])
        report([0, 1], from: 0, to: replica)
        #expect(replica.takeSent() == ["resigned to 0", "get_version to 0"])
        #expect(try replica.lastSent(MMonGetVersion.self).what == "monmap")
    }

    @Test func `a leader that still counts on the member is made to leave its quorum`() throws {
        let replica = try rebuilding()
        report([0, 1, 2], from: 1, 0, to: replica)
        #expect(replica.takeSent() == ["resigned to 1", "resigned to 0", "lease_ack to 0"])
        #expect(try replica.lastSent(MMonPaxos.self) == PeerCodec.departure())
    }

    @Test(arguments: [[], [1, 0], [0]] as [[Int32]])
    func `a peer without a quorum, or with another leader, is no witness`(quorum: [Int32]) throws {
        let replica = try rebuilding()
        report([0, 1], from: 0, to: replica)
        report(quorum, from: 1, to: replica)
        #expect(replica.takeSent() == ["resigned to 0", "resigned to 1"])
    }

    @Test func `reports from different rounds of probes prove nothing`() throws {
        let replica = try rebuilding()
        report([0, 1], from: 0, to: replica)
        replica.run(.seconds(2))
        replica.takeSent()
        report([0, 1], from: 1, to: replica)
        #expect(replica.takeSent() == ["resigned to 1"])
    }

    @Test(arguments: [("abc", true), ("abcd", false)])
    func `a report counts only if its monmap has the same members`(letters: String, counts: Bool) throws {
        let replica = try rebuilding()
        let map = ScriptedReplica.monmap(letters, epoch: 4)
        var reply = replica.probeReply(of: 0, quorum: [0, 1])
        reply.monMap = CephEncoder.encode(map, level: map.encodingLevel)
        replica.receive(reply, from: 0)
        #expect(replica.takeSent() == (counts ? ["resigned to 0"] : []))
    }

    @Test func `only the asked peer's reply to this process, without a newer monmap, starts the copy`() throws
    {
        let replica = try rebuilding()
        report([0, 1], from: 0, 1, to: replica)
        let handle = try replica.lastSent(MMonGetVersion.self).handle
        replica.takeSent()
        replica.receive(MMonGetVersionReply(handle: handle, version: 5), from: 1)
        replica.receive(MMonGetVersionReply(handle: handle + 1, version: 5), from: 0)
        replica.receive(MMonGetVersionReply(handle: handle, version: 6), from: 0)
        #expect(replica.takeSent() == [])
        replica.receive(MMonGetVersionReply(handle: handle, version: 5), from: 0, 0)
        #expect(replica.takeSent() == ["get_cookie_full to 0"])
        #expect(replica.lines.count { $0 == "self-repair: copying the store of mon.a" } == 1)
    }

    @Test func `another witness is asked after the leader has given up the copy`() throws {
        let replica = try rebuilding()
        try beginCopy(replica)
        replica.receive(MMonSync(op: .noCookie), from: 0)
        report([0, 1], from: 0, 1, to: replica)
        #expect(replica.takeSent().last == "get_version to 1")
    }

    @Test func `a complete copy restarts the monitor on the new store`() throws {
        let replica = try rebuilding()
        try beginCopy(replica)
        replica.receive(MMonSync(op: .cookie, cookie: 7), from: 0)
        replica.receive(MMonSync(op: .lastChunk, cookie: 7), from: 0)
        #expect(replica.storeChange == .rebuilt)
    }

    @Test(arguments: [([0], 5), ([0, 1], 20)] as [([Int], Int)])
    func `a member goes back to its store soon in a minority, and later if no quorum forms`(
        hosts: [Int], seconds: Int
    ) throws {
        let replica = try rebuilding(canGoBack: true)
        for _ in 0..<seconds {
            #expect(replica.storeChange == nil)
            for host in hosts { report([], from: host, to: replica) }
            replica.run(.seconds(1))
        }
        #expect(replica.storeChange == .abandoned)
    }

    @Test func `the wait for a copy counts only after five seconds without progress`() throws {
        let replica = try rebuilding(canGoBack: true)
        try beginCopy(replica)
        replica.run(.seconds(24))
        #expect(replica.storeChange == nil)
        replica.run(.seconds(1))
        #expect(replica.storeChange == .abandoned)
    }
}
