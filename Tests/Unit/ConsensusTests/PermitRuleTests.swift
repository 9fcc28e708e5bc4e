import CephCluster
import CephEncoding
import CephMessages
import ConsensusTypes
import Testing

@testable import Consensus

/// Which requests to leave the quorum are granted, and which permits are used.
@Suite struct PermitRuleTests {
    /// Asks the leader on behalf of a rank, and returns whether the leader sends a permit.
    private func grants(_ kind: Permits.Reason, to rank: Int, _ script: ElectionScript) -> Bool {
        script.member.permits.handleRequest(kind, sent: .seconds(1), from: rank)
        return script.takeRecipients(of: .permit(requestSent: .seconds(1))) == [rank]
    }

    @Test(arguments: [(16_999, false), (17_000, true)])
    func `a holder counts as absent until the leader would have noticed its departure`(
        elapsed: Int, isFree: Bool
    ) throws {
        let script = try ElectionScript(rank: 0)
        try script.lead([1, 2])
        try #require(grants(.slowDisk, to: 1, script))
        script.suspend(ms: elapsed)
        #expect(grants(.slowDisk, to: 2, script) == isFree)
    }

    @Test func `a new quorum forgets the holders of the previous one`() throws {
        let script = try ElectionScript(rank: 0)
        try script.lead([1, 2])
        try #require(grants(.slowDisk, to: 1, script))
        try script.lead([1, 2])
        #expect(grants(.slowDisk, to: 2, script))
    }

    @Test func `a leader that is still recovering permits no repair, but lets a slow disk leave`() throws {
        let script = try ElectionScript(rank: 0)
        try script.lead([1, 2])
        #expect(!grants(.repair, to: 1, script))
        #expect(grants(.slowDisk, to: 1, script))
    }

    @Test func `a leader that is leaving its quorum grants nothing`() throws {
        let script = try ElectionScript(rank: 0)
        try script.lead([1, 2])
        script.beginPaxosWrite()
        script.member.startElection()
        #expect(!grants(.slowDisk, to: 1, script))
    }

    @Test func `slow rounds do not postpone the repair of a monitor outside the quorum`() throws {
        let network = try TestNetwork()
        network.reject(2)
        network.run(1)
        network[0].paxos.pace.noteRound(from: network.time - .seconds(2), to: network.time)
        let replies = network.messages(MTimeCheck2.self, within: 0) {
            network[0].member.permits.handleRequest(.repair, sent: .zero, from: 2)
        }
        #expect(replies.map(\.peerMessageName) == ["permit"])
    }

    @Test(arguments: [QuorumMode.leases, .confirmedReads])
    func `a leader asks for a successor unless a peon is a ceph-mon`(mode: QuorumMode) throws {
        let script = try ElectionScript(rank: 0)
        try script.lead([1, 2], mode: mode)
        var uses = 0
        script.member.permits.request(.slowDisk) { uses += 1 }
        let asked = script.takeRecipients(of: .permitRequest(.slowDisk, sent: script.monotonicTime))
        #expect(asked == (mode == .leases ? [] : [1, 2]))
        #expect(uses == (mode == .leases ? 1 : 0))
    }

    @Test func `a peon of a ceph-mon grants itself nothing without a lease`() throws {
        let script = try ElectionScript(rank: 1)
        try script.follow(0, mode: .foreignLeader)
        script.suspend(ms: 35_000)
        var isUsed = false
        script.member.permits.request(.slowDisk) { isUsed = true }
        #expect(!isUsed)
        #expect(script.sent.isEmpty)
    }

    @Test func `a peon of a ceph-mon stays in its time slot if its site needs it`() throws {
        let network = try TestNetwork(cephMon: 0)
        network.run(30)
        var uses: [Bool] = []
        for isNeeded in [true, false] {
            network.sites = isNeeded ? [[1]] : []
            network[1].member.permits.request(.slowDisk) { uses.append(isNeeded) }
        }
        #expect(uses == [false])
    }

    @Test(
        arguments: [(0, 2000, 12, 1), (0, 2001, 12, 0), (-1, 0, 12, 1), (-2, 0, 12, 0), (0, 0, 10, 0)]
            as [(Int, Int, UInt32, Int)])
    func `a permit is used once, if it is recent, of this epoch, and answers the pending request`(
        offset: Int, delay: Int, epoch: UInt32, expectedUses: Int
    ) throws {
        let script = try ElectionScript(rank: 1)
        try script.follow(0)
        var uses = 0
        let sent = script.monotonicTime + .milliseconds(offset)
        script.member.permits.request(.slowDisk) { uses += 1 }
        script.suspend(ms: delay)
        for _ in 0..<2 { script.member.permits.handlePermit(requestSent: sent, epoch: epoch) }
        #expect(uses == expectedUses)
    }

    @Test func `a monitor outside the quorum uses a permit of any epoch`() throws {
        let script = try ElectionScript(rank: 1)
        var isUsed = false
        script.member.permits.request(.repair) { isUsed = true }
        script.deliver(.permit(requestSent: script.monotonicTime), from: 0, epoch: 50)
        #expect(isUsed)
    }

    @Test(arguments: [true, false])
    func `the permit for an earlier request serves a later one only of the same kind`(isSameKind: Bool) throws
    {
        let script = try ElectionScript(rank: 1)
        var uses: [String] = []
        let sent = script.monotonicTime
        script.member.permits.request(.slowDisk) { uses.append("earlier") }
        script.run(ms: 500)
        script.member.permits.request(isSameKind ? .slowDisk : .repair) { uses.append("later") }
        script.deliver(.permit(requestSent: sent), from: 0)
        #expect(uses == (isSameKind ? ["later"] : []))
    }

    @Test(arguments: [(0, "", true), (2, "", false), (0, "b", false)])
    func `only a peon that may lead tests its links, and only for its leader`(
        sender: Int, disallowed: String, tests: Bool
    ) throws {
        let script = try ElectionScript(rank: 1) { $0.disallowedLeaders = [disallowed] }
        try script.follow(0)
        script.deliver(.permitRequest(.repair, sent: .seconds(1)), from: sender)
        #expect(script.takeRecipients(of: .ping) == (tests ? [0, 2] : []))
    }

    @Test func `a successor permits once, when it has reached a majority without the leader`() throws {
        let script = try ElectionScript(rank: 1)
        try script.follow(0)
        script.deliver(.permitRequest(.repair, sent: .seconds(1)), from: 0)
        script.deliver(.pong, from: 0)
        script.deliver(.pong, from: 2, epoch: 10)
        #expect(script.takeRecipients(of: .permit(requestSent: .seconds(1))) == [])
        for _ in 0..<2 { script.deliver(.pong, from: 2) }
        #expect(script.takeRecipients(of: .permit(requestSent: .seconds(1))) == [0])
    }

    @Test func `a new quorum cancels the test of the links`() throws {
        let script = try ElectionScript(rank: 1)
        try script.follow(0)
        script.deliver(.permitRequest(.repair, sent: .seconds(1)), from: 0)
        try script.follow(0)
        script.deliver(.pong, from: 2)
        #expect(script.sent.isEmpty)
    }

    @Test func `a diverged store stays unfit for clients when a part of it is also unreadable`() throws {
        let script = try ElectionScript(rank: 1)
        script.member.repair.plan(.partlyUnreadable)
        #expect(!script.member.isUnfitForClients)
        script.member.repair.plan(.diverged)
        script.member.repair.plan(.partlyUnreadable)
        #expect(script.member.isUnfitForClients)
        // A monitor outside the quorum does not ask.
        #expect(script.sent.isEmpty)
    }

    @Test(arguments: [(599_999, []), (600_000, [0, 2])] as [(Int, [Int])])
    func `an abandoned repair is tried again after ten minutes`(elapsed: Int, asked: [Int]) throws {
        let script = try ElectionScript(rank: 1)
        try script.follow(0)
        script.member.postponeRepair()
        script.suspend(ms: elapsed)
        script.member.tick()
        #expect(script.take(MTimeCheck2.self).map(\.rank) == asked)
    }
}
