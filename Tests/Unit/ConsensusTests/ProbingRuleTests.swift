import CephCluster
import CephCommon
import CephEncoding
import CephMessages
import ConsensusTypes
import NIOCore
import StoreModel
import Testing

@testable import Consensus

/// What mon.c does with probes and their replies. Its log holds the versions 1 to 3.
@Suite struct ProbingRuleTests {
    private let probes = ["probe to 0", "probe to 1"]

    private func probing(options: [String: String] = [:]) throws -> ScriptedReplica {
        let replica = try ScriptedReplica("c", options: options)
        replica.start()
        return replica
    }

    private func probe(of name: String) -> MMonProbe { MMonProbe(op: .probe, name: name) }

    // MARK: Rounds of probes

    @Test func `probes name the newest release, and are repeated with one log line`() throws {
        let replica = try probing()
        #expect(try replica.lastSent(MMonProbe.self).monRelease == .newest)
        replica.run(.seconds(4))
        #expect(replica.takeSent() == probes + probes)
        #expect(replica.lines == ["looking for a quorum: probing mon.a, mon.b"])
        replica.run(.seconds(26))
        #expect(replica.lines.last?.hasPrefix("No quorum") == true)
    }

    @Test func `a single monitor wins a new epoch at each bootstrap, without probing`() throws {
        let replica = try ScriptedReplica(monmap: ScriptedReplica.monmap("a"))
        replica.start()
        let epoch = replica.member.electionEpoch
        replica.member.bootstrap()
        #expect(replica.member.isLeader)
        #expect(replica.member.electionEpoch > epoch)
        #expect(replica.lines == [])
    }

    @Test func `calls for a bootstrap during a write cause one bootstrap after it`() throws {
        let replica = try probing()
        replica.paxos.writer.write(StoreTransaction(), sync: true) {}
        for _ in 0..<2 { replica.member.bootstrap() }
        #expect(replica.member.isLeavingQuorum)
        replica.run()
        #expect(replica.takeSent() == probes)
    }

    @Test func `a bootstrap withdraws a candidacy`() throws {
        let replica = try probing()
        replica.member.startElection()
        try #require(replica.member.elector.isCandidate)
        replica.member.bootstrap()
        #expect(!replica.member.elector.isCandidate)
    }

    @Test func `a member that has shut down neither probes nor records results`() throws {
        let replica = try probing()
        replica.member.shutDown()
        replica.member.bootstrap()
        replica.member.prober.record(.noQuorum, at: ScriptedReplica.addresses(0))
        #expect(replica.member.state == .shutdown)
        #expect(replica.member.prober.results.isEmpty)
    }

    @Test(arguments: [false, true])
    func `probes wait for the compaction, even for one that fails`(fails: Bool) throws {
        let replica = try probing(options: ["mon_compact_on_bootstrap": "true"])
        replica.writeTime = .seconds(3)
        replica.writeError = fails ? StoreError(.inputOutput, "disk full") : nil
        replica.member.bootstrap()
        replica.run(.milliseconds(2999))
        #expect(replica.takeSent() == [])
        replica.run(.milliseconds(1))
        #expect(replica.takeSent() == probes)
        #expect(replica.lines.contains("bootstrap -- compaction stopped: disk full") == fails)
    }

    @Test func `a compaction that ends in a quorum starts no probes`() throws {
        let replica = try probing(options: ["mon_compact_on_bootstrap": "true"])
        replica.writeTime = .seconds(1)
        replica.member.bootstrap()
        replica.writeTime = .zero
        replica.recover()
        replica.run(.seconds(1))
        #expect(replica.takeSent() == [])
    }

    // MARK: Answering

    @Test func `a reply describes the quorum, the monmap and the log`() throws {
        let replica = try ScriptedReplica("c", log: 2...3)
        replica.recover(quorum: [0, 2])
        replica.receive(probe(of: "b"), from: 1)
        var expected = replica.probeReply(of: 2, quorum: [0, 2], log: 2...3)
        expected.hasEverJoined = false
        expected.monRelease = .newest
        #expect(try replica.lastSent(MMonProbe.self) == expected)
    }

    @Test(arguments: [(4, true), (5, false)] as [(UInt64, Bool)])
    func `a member leaves its quorum if the prober's log begins after a gap`(first: UInt64, stays: Bool)
        throws
    {
        let replica = try ScriptedReplica("c")
        replica.recover()
        var probe = probe(of: "b")
        probe.paxosFirstVersion = first
        replica.receive(probe, from: 1)
        #expect(replica.member.isPeon == stays)
    }

    @Test func `a probing or syncing member only replies to a prober that is far ahead`() throws {
        let replica = try probing()
        var probe = probe(of: "b")
        probe.paxosFirstVersion = 9
        replica.receive(probe, from: 1)
        replica.member.sync.start(from: ScriptedReplica.addresses(0), full: false)
        replica.receive(probe, from: 1)
        #expect(replica.takeSent() == ["reply to 1", "get_cookie_recent to 0", "reply to 1"])
    }

    @Test(
        arguments: [(5, .quincy, false), (5, .reef, true), (0, .quincy, true)]
            as [(UInt32, CephRelease, Bool)])
    func `only a committed monmap sets a minimum release`(epoch: UInt32, release: CephRelease, fits: Bool)
        throws
    {
        var map = ScriptedReplica.monmap("abc", epoch: epoch)
        map.minMonRelease = .reef
        let replica = try ScriptedReplica("c", monmap: map)
        replica.start()
        replica.receive(MMonProbe(name: "a", monRelease: release), from: 0)
        #expect(replica.takeSent() == [fits ? "reply to 0" : "missing_features to 0"])
    }

    @Test(arguments: [(1...1, 1), (1...3, 2), (3...5, 3)] as [(ClosedRange<UInt64>, UInt64)])
    func `a reply does not offer an empty peer the whole log`(log: ClosedRange<UInt64>, first: UInt64) throws
    {
        let replica = try ScriptedReplica("c", log: log)
        replica.start()
        replica.receive(probe(of: "a"), from: 0)
        #expect(try replica.lastSent(MMonProbe.self).paxosFirstVersion == first)
    }

    @Test func `a prober outside the monmap is probed in turn`() throws {
        let replica = try probing()
        replica.receive(probe(of: "a"), from: 0)
        replica.receive(probe(of: "d"), from: 3)
        #expect(replica.member.prober.extraPeers == [ScriptedReplica.addresses(3)])
        replica.takeSent()
        replica.run(.seconds(2))
        #expect(replica.takeSent() == probes + ["probe to 3"])
    }

    @Test func `a reply from another cluster is not answered`() throws {
        let replica = try probing()
        var reply = replica.probeReply(of: 0)
        reply.fsid = CephUUID(high: 1, low: 2)
        replica.receive(reply, from: 0)
        #expect(replica.takeSent() == [])
        #expect(replica.member.state == .probing)
    }

    // MARK: Replies

    @Test(
        arguments: [
            (1...3, 1...13, nil), (1...3, 1...14, "get_cookie_recent"), (1...3, 3...5, nil),
            (1...3, 4...5, "get_cookie_full"), (nil, 1...5, "get_cookie_full"),
            (nil, 2...5, "get_cookie_full"),
        ] as [(ClosedRange<UInt64>?, ClosedRange<UInt64>, String?)])
    func `a peer's log decides between an election and a sync`(
        own: ClosedRange<UInt64>?, peer: ClosedRange<UInt64>, request: String?
    ) throws {
        let replica = try ScriptedReplica("c", log: own, options: ["paxos_max_join_drift": "10"])
        replica.start()
        replica.receive(replica.probeReply(of: 0, log: peer), from: 0)
        #expect(replica.takeSent() == (request.map { ["\($0) to 0"] } ?? []))
        #expect(replica.member.state == (request == nil ? .electing : .synchronizing))
    }

    @Test(arguments: [(19, false), (20, true)] as [(UInt64, Bool)])
    func `no store is copied from a peer that is behind the erased store`(last: UInt64, syncs: Bool) throws {
        let replica = try ScriptedReplica("c", log: nil) { $0.put(.syncFloor, version: 20) }
        replica.start()
        replica.receive(replica.probeReply(of: 0, log: 5...last), from: 0)
        #expect((replica.member.state == .synchronizing) == syncs)
    }

    @Test(arguments: [(6, true, true), (6, false, false), (5, true, false)] as [(UInt32, Bool, Bool)])
    func `only a newer monmap that was committed is adopted`(epoch: UInt32, hasJoined: Bool, adopts: Bool)
        throws
    {
        let replica = try probing()
        let map = ScriptedReplica.monmap("abcd", epoch: epoch)
        var reply = replica.probeReply(of: 0)
        reply.monMap = CephEncoder.encode(map, level: map.encodingLevel)
        reply.hasEverJoined = hasJoined
        replica.receive(reply, from: 0)
        #expect(replica.member.monmap.count == (adopts ? 4 : 3))
        #expect(replica.takeSent() == (adopts ? probes + ["probe to 3"] : []))
        #expect(replica.member.state == (adopts ? .probing : .electing))
    }

    @Test(arguments: [("", true), ("x", false)])
    func `a reply counts without a monmap, but not with an unreadable one`(text: String, counts: Bool) throws
    {
        let replica = try probing()
        var reply = replica.probeReply(of: 0)
        reply.monMap = ByteBuffer(string: text)
        replica.receive(reply, from: 0)
        #expect(replica.member.state == (counts ? .electing : .probing))
    }

    @Test func `an election needs replies from a majority within one round`() throws {
        let replica = try ScriptedReplica("c", monmap: ScriptedReplica.monmap("abcde"))
        replica.start()
        replica.receive(replica.probeReply(of: 0), from: 0)
        replica.run(.seconds(2))
        for host in [1, 5] { replica.receive(replica.probeReply(of: host), from: host) }
        #expect(replica.member.state == .probing)
        replica.receive(replica.probeReply(of: 3), from: 3)
        #expect(replica.member.state == .electing)
    }

    @Test(
        arguments: [(0, [0, 1], true), (1, [0, 1], false), (1, [0, 1, 2], true)] as [(Int, [Int32], Bool)])
    func `a member joins when the leader replies, or when the quorum still counts on it`(
        host: Int, quorum: [Int32], joins: Bool
    ) throws {
        let replica = try probing()
        replica.receive(replica.probeReply(of: host, quorum: quorum), from: host)
        #expect(replica.member.state == (joins ? .electing : .probing))
    }

    @Test(arguments: [false, true])
    func `a monitor without an address in the monmap asks the leader to add it`(isListed: Bool) throws {
        var map = ScriptedReplica.monmap("ab")
        let blank = EntityAddress(kind: .legacy, nonce: 1, socket: .ipv4(0, 0, 0, 0, port: 0))
        if isListed { map.add(MonInfo(name: "c", publicAddresses: EntityAddressVector([blank]))) }
        let replica = try ScriptedReplica("c", monmap: map)
        replica.member.ownEntry.listeningAddresses = ScriptedReplica.addresses(2)
        replica.start()
        replica.receive(replica.probeReply(of: 1, quorum: [0, 1]), from: 1)
        #expect(replica.takeSent() == ["join to 0"])
        let join = MMonJoin(name: "c", addresses: ScriptedReplica.addresses(2))
        #expect(try replica.lastSent(MMonJoin.self) == join)
    }

    @Test(arguments: [false, true])
    func `after two failed elections a member waits for all replies, or for a proposal`(isProposal: Bool)
        throws
    {
        let replica = try probing()
        for _ in 0..<2 { replica.member.prober.electionTimedOut() }
        replica.receive(replica.probeReply(of: 0), from: 0)
        #expect(replica.member.state == .probing)
        if isProposal {
            replica.member.prober.heardProposal()
        } else {
            replica.receive(replica.probeReply(of: 1), from: 1)
        }
        #expect(replica.member.state == .electing)
    }

    @Test func `a proposal does not interrupt a sync during the quiet time`() throws {
        let replica = try probing()
        for _ in 0..<2 { replica.member.prober.electionTimedOut() }
        replica.receive(replica.probeReply(of: 0), from: 0)
        replica.receive(replica.probeReply(of: 1, log: 8...9), from: 1)
        replica.member.prober.heardProposal()
        replica.receive(replica.probeReply(of: 0), from: 0)
        #expect(replica.member.state == .synchronizing)
    }

    @Test func `one failed election starts no quiet time, also after a proposal`() throws {
        let replica = try probing()
        replica.member.prober.heardProposal()
        replica.member.prober.electionTimedOut()
        replica.receive(replica.probeReply(of: 0), from: 0)
        #expect(replica.member.state == .electing)
    }

    @Test func `a member of a quorum adopts no monmap from a late reply`() throws {
        let replica = try ScriptedReplica("c")
        replica.recover()
        let map = ScriptedReplica.monmap("abcd", epoch: 6)
        var reply = replica.probeReply(of: 0)
        reply.monMap = CephEncoder.encode(map, level: map.encodingLevel)
        replica.receive(reply, from: 0)
        #expect(replica.member.isPeon)
        #expect(replica.member.monmap.epoch == 5)
    }

    // MARK: Explanations

    @Test func `the explanation of a missing quorum lists every peer with its result`() throws {
        let replica = try probing()
        replica.receive(probe(of: "d"), from: 3)
        replica.receive(replica.probeReply(of: 3), from: 3)
        replica.receive(MMonProbe(op: .missingFeatures, name: "a", monRelease: .squid), from: 0)
        let expected = [
            "No quorum: 2 of 3 monitors are required.",
            "mon.a at v2:127.0.0.1:3300/0 requires release squid or newer: upgrade this monitor.",
            "mon.b at v2:127.0.0.2:3300/0 has not answered.",
            "a monitor at v2:127.0.0.4:3300/0 is running, and has no quorum either.",
        ]
        #expect(replica.member.prober.whyNoQuorum == expected.joined(separator: " "))
    }

    @Test func `a fault is reported only for a peer outside the quorum`() throws {
        let replica = try ScriptedReplica()
        let prober = replica.member.prober
        replica.recover(quorum: [0, 1], mode: .heartbeats)
        for host in [1, 2] { prober.recordWrongKey(at: ScriptedReplica.addresses(host)) }
        #expect(["a", "b", "c", "d"].map(prober.fault) == [nil, nil, .wrongKey, nil])
        #expect(prober.results.isEmpty)
        replica.receive(MMonSync(op: .getCookieFull), from: 2)
        #expect(prober.fault(of: "c") == .syncing)
        replica.receive(peer: .away(syncTime: .seconds(1)), from: 2)
        #expect(prober.fault(of: "c") == .diskSlow)
    }

    @Test func `a member that is away for its disk says so, and does not erase its store`() throws {
        let replica = try probing()
        try replica.stepAside()
        replica.receive(replica.probeReply(of: 0, quorum: [0, 1], log: 8...9), from: 0)
        #expect(replica.member.state == .probing)
        #expect(replica.member.prober.fault(of: "c") == .diskSlow)
        #expect(replica.member.prober.whyNoQuorum?.contains("its disk is slow") == true)
    }
}
