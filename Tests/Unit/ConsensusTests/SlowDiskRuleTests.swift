import CephCluster
import CephCommon
import CephMessages
import ConsensusTypes
import StoreModel
import Testing

@testable import Consensus

/// The conditions under which a member with a slow disk leaves its quorum, stays away, and returns.
@Suite struct SlowDiskRuleTests {
    /// The peon of rank 2, whose syncs take 125 ms.
    private func makePeon(options: [String: String] = [:], mode: QuorumMode = .heartbeats) throws
        -> ElectionScript
    {
        let script = try ElectionScript(rank: 2, options: options)
        try script.follow(0, mode: mode)
        script.diskActivity.latestSync = .milliseconds(125)
        return script
    }

    /// Runs some checks of the disk, each after one more sync and the replies of two fast peers.
    private func check(_ script: ElectionScript, times: Int = 1) {
        for _ in 0..<times {
            script.diskActivity.syncCount += 1
            script.deliver(.confirm(round: 0), from: 0)
            for rank in [0, 1] { script.deliver(.syncTime(.milliseconds(2)), from: rank) }
            script.run(ms: 250)
        }
    }

    private func hasAskedToLeave(_ script: ElectionScript) -> Bool {
        script.take(MTimeCheck2.self).contains { $0.message.peerMessageName == "permitRequest" }
    }

    private func makeAbsentPeon() throws -> ElectionScript {
        let script = try makePeon()
        check(script, times: 9)
        script.forget()
        script.deliver(.permit(requestSent: script.monotonicTime), from: 0)
        try #require(script.member.isAwayForSlowDisk)
        return script
    }

    @Test(
        arguments: [
            (100, 0, .heartbeats, true), (99, 0, .heartbeats, false), (100, 2000, .heartbeats, false),
            (100, 0, .confirmedReads, false),
        ] as [(Int, Int, QuorumMode, Bool)])
    func `only a recent slow sync in a quorum with heartbeats is compared with the peers`(
        syncTime: Int, age: Int, mode: QuorumMode, asks: Bool
    ) throws {
        let script = try makePeon(mode: mode)
        script.diskActivity.latestSync = .milliseconds(syncTime)
        script.diskActivity.sinceLatestSync = .milliseconds(age)
        script.run(ms: 250)
        #expect(script.takeRecipients(of: .syncTimeQuery) == (asks ? [0, 1] : []))
    }

    @Test func `the slow writes of a store sync are not compared`() throws {
        let script = try ElectionScript(rank: 2)
        script.member.sync.start(from: script.member.addressesByRank[0], full: false)
        script.diskActivity.latestSync = .seconds(1)
        script.run(ms: 250)
        #expect(script.takeRecipients(of: .syncTimeQuery) == [])
    }

    @Test(arguments: [QuorumMode.heartbeats, .confirmedReads, nil])
    func `only a member of a quorum with heartbeats reports its sync time`(mode: QuorumMode?) throws {
        let script = try ElectionScript(rank: 2)
        if let mode { try script.follow(0, mode: mode) }
        script.diskActivity.currentWrite = .milliseconds(500)
        script.deliver(.syncTimeQuery, from: 1)
        #expect(script.takeRecipients(of: .syncTime(.milliseconds(500))) == (mode == .heartbeats ? [1] : []))
    }

    @Test(arguments: [(2000, 2, true), (1999, 2, false), (2000, 1, false)] as [(Int, UInt64, Bool)])
    func `a disk is steadily slow after two seconds and two further syncs`(
        length: Int, syncs: UInt64, isLasting: Bool
    ) {
        var disk = DiskActivity()
        disk.latestSync = .milliseconds(500)
        var episode = SlowEpisode(disk, at: .milliseconds(500))
        disk.syncCount += syncs
        episode.extend(by: disk, at: .milliseconds(length))
        #expect(episode.isLasting == isLasting)
    }

    @Test(arguments: [true, false])
    func `a slow disk is always reported, but asks to leave only with failover`(isOn: Bool) throws {
        let script = try makePeon(options: ["mon_slow_disk_failover": "\(isOn)"])
        check(script, times: 9)
        #expect(script.member.hasSlowDisk)
        #expect(hasAskedToLeave(script) == isOn)
        // Lost replies do not end the episode.
        script.run(ms: 250)
        #expect(script.member.hasSlowDisk)
        #expect(!hasAskedToLeave(script))
    }

    @Test func `a member stays if its test of the disk was slow only long ago`() throws {
        let script = try makePeon()
        script.probedDisk = script.diskActivity
        script.probedDisk?.sinceLatestSync = .seconds(2)
        check(script, times: 9)
        #expect(!hasAskedToLeave(script))
    }

    @Test(arguments: [(250, 0, 1), (249, 0, 0), (250, 1, 0)])
    func `an idle disk is tested with one empty sync at a time`(idle: Int, writing: Int, tests: Int) throws {
        let script = try makePeon()
        script.diskActivity.sinceLatestSync = .milliseconds(idle)
        script.diskActivity.currentWrite = .milliseconds(writing)
        script.holdWrites()
        check(script, times: 2)
        #expect(script.writes.count == tests)
        script.finishWrites()
        check(script)
        #expect(script.writes.count == tests * 2)
        #expect(script.writes.allSatisfy { $0.isSynced && $0.transaction.isEmpty })
    }

    @Test func `a member that leaves notifies its clients, its peers and its log, and calls no election`()
        throws
    {
        let script = try makeAbsentPeon()
        #expect(script.eventNames.first == "steppedAside")
        #expect(script.takeRecipients(of: .away(syncTime: .milliseconds(125))) == [0, 1])
        #expect(
            script.lines.last == "slow disk: a sync takes 125 ms; leaving the quorum until the disk is fast")
        script.member.startElection()
        #expect(script.member.state == .probing)
        script.diskActivity.sinceLatestSync = .milliseconds(250)
        script.run(ms: 250)
        #expect(script.writes.count == 1)
    }

    @Test func `a member that leaves drops the proposal that waited for its write`() throws {
        let script = try makePeon()
        check(script, times: 9)
        script.beginPaxosWrite()
        script.propose(from: 0, epoch: 13)
        script.deliver(.permit(requestSent: script.monotonicTime), from: 0)
        script.finishWrites()
        #expect(script.member.isAwayForSlowDisk)
        #expect(script.member.electionEpoch == 12)
    }

    @Test(arguments: [(12, 2250), (13, 1250)])
    func `a member returns unless a far faster leader covers it in time`(leaderSyncTime: Int, stay: Int)
        throws
    {
        let script = try makeAbsentPeon()
        script.run(ms: 1000)
        script.deliver(.covered(syncTime: .milliseconds(leaderSyncTime)), from: 0)
        script.run(ms: stay)
        #expect(script.member.isAwayForSlowDisk)
        script.forget()
        script.run(ms: 250)
        #expect(!script.member.isAwayForSlowDisk)
        #expect(script.eventNames.contains("restarted"))
        #expect(
            script.lines.last
                == "returning to the quorum: the other monitors cannot spare this monitor, or are as slow")
    }

    @Test(arguments: [(100, true), (99, false)])
    func `a member returns when a sync takes less than 100 ms`(syncTime: Int, stays: Bool) throws {
        let script = try makeAbsentPeon()
        script.diskActivity.latestSync = .milliseconds(syncTime)
        script.run(ms: 250)
        #expect(script.member.isAwayForSlowDisk == stays)
        #expect(script.member.hasSlowDisk == stays)
    }

    @Test func `a member returns when failover is turned off`() throws {
        let script = try makeAbsentPeon()
        script.member.tunables = ConsensusTunables(MonitorOptions(["mon_slow_disk_failover": "false"]))
        script.run(ms: 250)
        #expect(script.lines.last == "returning to the quorum: mon_slow_disk_failover is off")
    }

    @Test func `a late cover does not take a member out of its quorum`() throws {
        let script = try makePeon()
        script.deliver(.covered(syncTime: .zero), from: 0)
        #expect(!script.member.isAwayForSlowDisk)
    }

    @Test(arguments: ["stalled", "short write", "staying", "no failover", "no heartbeats"])
    func `a member that cannot leave because of a stalled write sends its clients away`(situation: String)
        throws
    {
        let script = try makePeon(
            options: ["mon_slow_disk_failover": "\(situation != "no failover")"],
            mode: situation == "no heartbeats" ? .confirmedReads : .heartbeats)
        script.beginPaxosWrite()
        script.diskActivity.currentWrite = .milliseconds(situation == "short write" ? 999 : 1000)
        if situation != "staying" { script.member.startElection() }
        script.run(ms: 250)
        #expect(script.eventNames.contains("steppedAside") == (situation == "stalled"))
    }

    @Test(arguments: ["spare", "no failover", "no heartbeats", "bare majority", "site", "last of site"])
    func `a member is dispensable only if the others would continue without it`(situation: String) throws {
        let script = try ElectionScript(
            rank: 2, options: ["mon_slow_disk_failover": "\(situation != "no failover")"]
        ) { $0.stretchModeEnabled = situation.hasSuffix("site") }
        script.sites = situation == "site" ? [[1, 2]] : [[2]]
        #expect(!script.member.isDispensable)
        try script.follow(
            0, quorum: situation == "bare majority" ? [0, 2] : nil,
            mode: situation == "no heartbeats" ? .confirmedReads : .heartbeats)
        let isDispensable = situation == "spare" || situation == "site"
        #expect(script.member.isDispensable == isDispensable)
        script.diskActivity.currentWrite = .milliseconds(100)
        #expect(!script.member.isStalled)
        script.beginPaxosWrite()
        #expect(script.member.isStalled == isDispensable)
    }

    @Test(
        arguments: [
            (100, 1, 13, true), (99, 1, 13, false), (100, 4, 13, false), (100, 1, 11, false),
            (100, 1, 12, false),
        ]
            as [(Int, Int, UInt32, Bool)])
    func `a stalled member knows from a member's later election that its quorum has ended`(
        writeTime: Int, sender: Int, epoch: UInt32, hasEnded: Bool
    ) throws {
        let script = try ElectionScript(rank: 2, of: 5)
        try script.follow(0, quorum: [0, 1, 2, 3])
        script.beginPaxosWrite()
        script.diskActivity.currentWrite = .milliseconds(writeTime)
        script.propose(from: sender, epoch: epoch)
        #expect(script.member.isLeavingQuorum == hasEnded)
    }

    @Test(arguments: [QuorumMode.heartbeats, .confirmedReads])
    func `a peer's report that it is away lasts two seconds, in a quorum with heartbeats`(mode: QuorumMode)
        throws
    {
        let script = try makePeon(mode: mode)
        script.deliver(.away(syncTime: .seconds(1)), from: 1)
        #expect(script.member.peers.absence(of: 1) == (mode == .heartbeats ? .resigned : nil))
        script.suspend(ms: 1999)
        #expect(script.member.abstainingRanks == (mode == .heartbeats ? [1] : []))
        script.suspend(ms: 1)
        #expect(script.member.abstainingRanks == [])
    }

    @Test(arguments: ["spare", "asked a peon", "needed at its site", "no progress"])
    func `only the leader of a working quorum that can spare a peer covers it`(situation: String) throws {
        let network = try TestNetwork()
        network.reject(2)
        network.run(1)
        if situation == "needed at its site" { network.sites = [[2]] }
        if situation == "no progress" { network[0].paxos.state = .recovering }
        let replies = network.messages(MTimeCheck2.self, within: 0) {
            network[situation == "asked a peon" ? 1 : 0].member.slowPeers.noteAbsence(of: 2)
        }
        #expect(replies.map(\.peerMessageName) == (situation == "spare" ? ["covered"] : []))
    }
}
