import CephCluster
import CephCommon
import CephEncoding
import CephMessages
import ConsensusTypes
import NIOCore
import StoreModel
import Testing

@testable import Consensus

/// How mon.c treats peers whose monmap has its fsid, but another time of creation.
@Suite struct ClusterOriginTests {
    private static func map(founded: UInt32, epoch: UInt32 = 5) -> MonMap {
        var map = ScriptedReplica.monmap("abc", epoch: epoch)
        map.created = UTime(seconds: founded)
        return map
    }

    private static func encoded(_ map: MonMap) -> ByteBuffer {
        CephEncoder.encode(map, level: map.encodingLevel)
    }

    private let own = map(founded: 100)
    private let newer = map(founded: 200, epoch: 6)

    private func started(
        _ map: MonMap? = nil, log: ClosedRange<UInt64>? = 1...9, marks: [StoreKey] = [.joined]
    ) throws -> ScriptedReplica {
        let replica = try ScriptedReplica("c", monmap: map ?? own, log: log) { store in
            for mark in marks { store.put(mark, version: 1) }
        }
        replica.start()
        replica.writes = []
        return replica
    }

    private func reply(to replica: ScriptedReplica, with map: MonMap, log: ClosedRange<UInt64>) {
        var reply = replica.probeReply(of: 0, quorum: [0, 1], log: log)
        reply.monMap = Self.encoded(map)
        replica.receive(reply, from: 0)
    }

    private func replyAsNew(_ host: Int, to replica: ScriptedReplica) {
        var reply = replica.probeReply(of: host, log: 0...0)
        reply.hasEverJoined = false
        replica.receive(reply, from: host)
    }

    /// Plays mon.a as the provider of a sync with one chunk.
    private func provide(_ chunk: StoreTransaction, upTo last: UInt64, to replica: ScriptedReplica) {
        replica.receive(MMonSync(op: .cookie, cookie: 7, lastCommitted: last), from: 0)
        var message = MMonSync(op: .lastChunk, cookie: 7, lastCommitted: last)
        message.chunk = CephEncoder.encode(chunk)
        replica.receive(message, from: 0)
    }

    private func log(_ versions: ClosedRange<UInt64>, suffix: String = "") -> StoreTransaction {
        var chunk = StoreTransaction()
        for version in versions {
            chunk.put(StorePrefix.paxos, version, ScriptedReplica.value("\(version)\(suffix)"))
        }
        return chunk
    }

    private func expectRefusal(by replica: ScriptedReplica, keeping map: MonMap) {
        #expect(replica.member.state == .probing)
        #expect(replica.member.monmap == map)
        #expect(replica.writes.isEmpty)
        #expect(replica.member.prober.fault(of: "c") == .secondCluster)
        #expect(replica.lines.count { $0.hasPrefix("keeping this store, and not joining: mon.a") } == 1)
    }

    @Test
    func `a monitor that a recovery has left out exits with its store, instead of forming a stale quorum`()
        throws
    {
        let replica = try started()
        var recovered = Self.map(founded: 200, epoch: 1005)
        recovered.remove("c")
        reply(to: replica, with: recovered, log: 100_000...100_009)
        #expect(replica.member.state == .shutdown)
        #expect(replica.writes.isEmpty)
    }

    @Test(arguments: [2...9, 2...12, 2...90, 2...5] as [ClosedRange<UInt64>], [4, 5, 6] as [UInt32])
    func `a peer with other Paxos values gives neither its monmap nor its store, and gets no election`(
        peerLog: ClosedRange<UInt64>, epoch: UInt32
    ) throws {
        let replica = try started()
        let map = Self.map(founded: 200, epoch: epoch)
        reply(to: replica, with: map, log: peerLog)
        provide(log(3...peerLog.upperBound, suffix: " elsewhere"), upTo: peerLog.upperBound, to: replica)
        for _ in 0..<2 { reply(to: replica, with: map, log: peerLog) }
        #expect(replica.takeSent() == ["get_cookie_recent to 0", "get_chunk to 0"])
        expectRefusal(by: replica, keeping: own)
    }

    @Test func `a peer whose log has nothing in common does not replace the store`() throws {
        let replica = try started()
        reply(to: replica, with: newer, log: 500...900)
        #expect(replica.takeSent() == [])
        expectRefusal(by: replica, keeping: own)
    }

    @Test func `a history that was once proven common needs no overlapping log again`() throws {
        let record = StoreKey(StoreKey.joined.prefix, "same_history_200_0")
        let first = try started()
        reply(to: first, with: newer, log: 2...12)
        provide(log(3...12), upTo: 12, to: first)
        #expect(try first.member.environment.store.value(of: record) != nil)

        let restarted = try started(marks: [.joined, record])
        reply(to: restarted, with: newer, log: 500...600)
        #expect(restarted.member.monmap == newer)
    }

    @Test func `an injected monmap is adopted once the logs have proven equal`() throws {
        let replica = try started()
        reply(to: replica, with: newer, log: 2...12)
        #expect(replica.member.monmap == own)
        provide(log(3...12), upTo: 12, to: replica)
        #expect(replica.paxos.lastCommitted == 9)
        reply(to: replica, with: newer, log: 2...12)
        #expect(replica.member.monmap == newer)
    }

    @Test func `an equal trim does not prove a common history`() throws {
        var trim = StoreTransaction()
        trim.erase(StorePrefix.paxos, "0")
        var chunk = StoreTransaction()
        chunk.put(StorePrefix.paxos, 9, CephEncoder.encode(trim))
        let replica = try started()
        try replica.memory.apply(chunk)
        reply(to: replica, with: newer, log: 8...9)
        provide(chunk, upTo: 9, to: replica)
        reply(to: replica, with: newer, log: 8...9)
        #expect(replica.member.monmap == own)
    }

    @Test func `an unanswered comparison is repeated, but not with every probe`() throws {
        let replica = try started()
        for _ in 0..<6 {
            reply(to: replica, with: newer, log: 2...12)
            replica.run(.seconds(2))
        }
        #expect(replica.takeSent().count { $0 == "get_cookie_recent to 0" } == 2)
    }

    @Test(arguments: [5, 6] as [UInt32])
    func `a proposal from another cluster does not end a quorum`(epoch: UInt32) throws {
        let replica = try started()
        replica.recover(quorum: [0, 2])
        var proposal = replica.member.elector.message(.propose)
        proposal.epoch = replica.member.electionEpoch + 101
        proposal.monMap = Self.encoded(Self.map(founded: 200, epoch: epoch))
        replica.receive(proposal, from: 1)
        #expect(replica.member.isPeon)
        #expect(replica.member.monmap == own)
        #expect(replica.takeSent() == ["probe to 1"])
    }

    @Test func `a monitor whose own sync was interrupted does not copy another cluster`() throws {
        let replica = try started(log: nil, marks: [.joined, .inSync])
        reply(to: replica, with: newer, log: 2...12)
        expectRefusal(by: replica, keeping: own)
    }

    @Test func `a forced sync copies another cluster, and takes its older monmap`() throws {
        let replica = try started(marks: [.joined, .forceSync])
        let older = Self.map(founded: 200, epoch: 1)
        reply(to: replica, with: older, log: 2...4)
        var store = log(1...4, suffix: " elsewhere")
        store.put(.firstCommitted(StorePrefix.paxos), version: 1)
        store.put(StorePrefix.monMap, 1, Self.encoded(older))
        store.put(.lastCommitted(StorePrefix.monMap), version: 1)
        provide(store, upTo: 4, to: replica)
        #expect(replica.paxos.lastCommitted == 4)
        #expect(replica.member.monmap.created == older.created)
        #expect(replica.member.monmap.epoch == 1)
    }

    @Test(arguments: [(66...80, true), (2...20, false), (2...80, false)] as [(ClosedRange<UInt64>, Bool)])
    func `a rebuilt store takes the monmap only of a log that continues its own`(
        peerLog: ClosedRange<UInt64>, follows: Bool
    ) throws {
        let replica = try started(Self.map(founded: 100, epoch: 0), log: 66...66, marks: [])
        reply(to: replica, with: newer, log: peerLog)
        #expect((replica.member.monmap == newer) == follows)
    }

    @Test func `a former member follows a recovery from its OSDs that has kept its name`() throws {
        let replica = try started()
        replica.osdMapCreated = UTime(seconds: 101)
        let recovered = Self.map(founded: 101, epoch: 1005)
        reply(to: replica, with: recovered, log: 100_000...100_009)
        #expect(replica.member.monmap == recovered)
    }

    @Test
    func `a rebuilt store takes the votes of a peer only after a probe has shown that it has the same log`()
        throws
    {
        let replica = try started(Self.map(founded: 100, epoch: 0), log: 66...66, marks: [])
        var proposal = replica.member.elector.message(.propose)
        proposal.monMap = Self.encoded(newer)
        #expect(!replica.member.origin.admits(proposal))
        var answer = replica.probeReply(of: 0, log: 66...66)
        answer.monMap = Self.encoded(newer)
        answer.hasEverJoined = false
        replica.receive(answer, from: 0)
        #expect(replica.member.origin.admits(proposal))
    }

    @Test(arguments: [0, 3] as [UInt32])
    func `a new monitor stores the settings of a rebuilt store before it copies it`(epoch: UInt32) throws {
        var fresh = Self.map(founded: 0, epoch: 0)
        fresh.minMonRelease = .tentacle
        fresh.ciphers = .strict
        var rebuilt = Self.map(founded: 200, epoch: epoch)
        rebuilt.minMonRelease = .reef
        let replica = try started(fresh, log: nil, marks: [])
        var answer = replica.probeReply(of: 0, log: 66...66)
        answer.monMap = Self.encoded(rebuilt)
        answer.hasEverJoined = false
        replica.receive(answer, from: 0)
        #expect(replica.member.state == .synchronizing)
        let stored = try MonMap.decode(from: #require(replica.memory.value(of: .initialMonMap)))
        #expect(stored.epoch == 0)
        #expect(stored.release == .reef)
        #expect(!stored.hasCiphers)
    }

    @Test func `a member of a young cluster becomes a new monitor when it copies a rebuilt store`() throws {
        var young = Self.map(founded: 100, epoch: 1)
        young.minMonRelease = .tentacle
        var rebuilt = Self.map(founded: 200, epoch: 0)
        rebuilt.minMonRelease = .reef
        let replica = try started(young)
        var answer = replica.probeReply(of: 0, log: 66...66)
        answer.monMap = Self.encoded(rebuilt)
        answer.hasEverJoined = false
        replica.receive(answer, from: 0)
        #expect(replica.member.state == .synchronizing)
        #expect(replica.member.monmap.epoch == 0)
        #expect(replica.member.release == .reef)
        #expect(replica.memory.value(of: .joined) == nil)
    }

    @Test(arguments: [1, 2] as [UInt32])
    func `a copied store's monmap replaces a new monitor's injected one`(epoch: UInt32) throws {
        let replica = try started(Self.map(founded: 0, epoch: epoch), log: nil, marks: [])
        let committed = Self.map(founded: 200, epoch: 1)
        reply(to: replica, with: committed, log: 2...4)
        var store = log(1...4)
        store.put(.firstCommitted(StorePrefix.paxos), version: 1)
        store.put(StorePrefix.monMap, 1, Self.encoded(committed))
        store.put(.lastCommitted(StorePrefix.monMap), version: 1)
        provide(store, upTo: 4, to: replica)
        #expect(replica.member.monmap.created == committed.created)
    }

    // MARK: Founding

    @Test(arguments: [[.joined, .forceSync], [.inSync]] as [[StoreKey]])
    func `empty monitors that hold a cluster's monmap found no second cluster`(marks: [StoreKey]) throws {
        let replica = try started(log: nil, marks: marks)
        replyAsNew(0, to: replica)
        #expect(replica.member.state == .probing)
        #expect(replica.member.prober.whyNoQuorum?.contains("waits for a peer that has one") == true)
        #expect(!replica.member.origin.admits(replica.member.elector.message(.propose)))
    }

    @Test func `a new monitor that has lost its provider founds no cluster under that monmap`() throws {
        let replica = try started(Self.map(founded: 0, epoch: 0), log: nil, marks: [])
        reply(to: replica, with: own, log: 2...9)
        replyAsNew(1, to: replica)
        #expect(replica.member.monmap == own)
        #expect(replica.member.state == .probing)
    }

    @Test func `a new monitor founds a cluster with the monmap that was injected into a new peer`() throws {
        let replica = try started(Self.map(founded: 0, epoch: 0), log: nil, marks: [])
        replica.member.replaceMap(Self.map(founded: 0, epoch: 1))
        replyAsNew(0, to: replica)
        #expect(replica.member.state == .electing)
    }

    @Test func `new monitors found a cluster with an injected monmap`() throws {
        let replica = try started(Self.map(founded: 0, epoch: 1), log: nil, marks: [])
        replyAsNew(0, to: replica)
        #expect(replica.member.state == .electing)
    }

    @Test(arguments: [false, true])
    func `empty monitors found a cluster with a majority, unless all are required`(needsAll: Bool) throws {
        let replica = try started(Self.map(founded: 0, epoch: 0), log: nil, marks: [])
        replica.member.prober.foundsOnlyWithAllMembers = needsAll
        replyAsNew(0, to: replica)
        #expect(replica.member.state == (needsAll ? .probing : .electing))
        replyAsNew(1, to: replica)
        #expect(replica.member.state == .electing)
    }

    @Test func `a monitor with a store needs only a majority, even if a founding needs all`() throws {
        let replica = try started()
        replica.member.prober.foundsOnlyWithAllMembers = true
        replica.receive(replica.probeReply(of: 0, log: 2...9), from: 0)
        #expect(replica.member.state == .electing)
    }
}
