import CephCluster
import CephCommon
import CephEncoding
import CephMessages
import ConsensusTypes
import NIOCore
import StoreModel
import Testing

@testable import Consensus

/// How a monitor finds, updates and loses its entry in the monmap.
@Suite struct MonMapMembershipTests {
    private let removal = "this monitor is no longer in the monmap"

    /// A running mon.a, at the moment when it learns that only these monitors remain.
    private func removed(leaving others: String, hasJoined: Bool = true, isRebuilding: Bool = false) throws
        -> ScriptedReplica
    {
        let replica = try ScriptedReplica(monmap: ScriptedReplica.monmap("a" + others))
        if isRebuilding { replica.member.rebuildStore(advice: "", canGoBack: false) }
        replica.start()
        if hasJoined { replica.member.markJoined() }
        replica.member.replaceMap(ScriptedReplica.monmap(others, epoch: 6))
        replica.member.bootstrap()
        return replica
    }

    private func listening(_ name: String, at host: Int, monmap: MonMap, members: String = "") throws
        -> ScriptedReplica
    {
        let replica = try ScriptedReplica(name, monmap: monmap, options: ["mon_initial_members": members])
        replica.member.ownEntry.listeningAddresses = ScriptedReplica.addresses(host)
        return replica
    }

    // MARK: Removal

    @Test(arguments: [("bc", false), ("b", true)])
    func `a removed monitor ends at once if no successor can need it`(others: String, isRebuilding: Bool)
        throws
    {
        let replica = try removed(leaving: others, isRebuilding: isRebuilding)
        #expect(replica.failures.first?.contains("it must have been removed") == true)
        #expect(replica.takeSent() == [])
    }

    @Test func `a removed monitor that has never joined keeps probing without a rank`() throws {
        let replica = try removed(leaving: "bc", hasJoined: false)
        replica.run(.seconds(4))
        #expect(replica.member.state == .probing)
        #expect(replica.member.rank == -1)
        #expect(replica.lines.count { $0 == removal } == 1)
    }

    @Test(arguments: ["a", "b"]) func `a member keeps its rank, and has no reason to end`(name: String) throws
    {
        let replica = try ScriptedReplica(name) { $0.put(.joined, version: 1) }
        replica.start()
        #expect(replica.member.ownEntry.removalReason == nil)
        #expect(!replica.lines.contains { $0 == removal || $0.hasPrefix("my rank is now") })
    }

    @Test func `a renamed monitor is told the name at its address`() throws {
        let replica = try listening("x", at: 1, monmap: ScriptedReplica.monmap("abc"))
        replica.member.markJoined()
        replica.start()
        #expect(replica.failures.first?.contains("mon.b has its address in the monmap") == true)
    }

    @Test func `a removed monitor keeps its rank and probes its only successor for one minute`() throws {
        let replica = try removed(leaving: "b")
        replica.run(.seconds(1))
        #expect(replica.takeSent() == ["probe to 1", "probe to 1", "probe to 1"])
        replica.run(.milliseconds(58_999))
        #expect(replica.member.rank == 0)
        #expect(replica.failures == [])
        #expect(replica.lines.count { $0 == removal } == 1)
        replica.run(.milliseconds(1))
        #expect(replica.failures.count == 1)
    }

    @Test(arguments: [(6, [0], true), (6, [], false), (5, [0], false)] as [(UInt32, [Int32], Bool)])
    func `the handover ends once the successor has a quorum with the new monmap`(
        epoch: UInt32, quorum: [Int32], ends: Bool
    ) throws {
        let replica = try removed(leaving: "b")
        replica.takeSent()
        let map = ScriptedReplica.monmap("b", epoch: epoch)
        var reply = replica.probeReply(of: 1, quorum: quorum)
        reply.monMap = CephEncoder.encode(map, level: map.encodingLevel)
        replica.receive(reply, from: 1)
        #expect(replica.member.state == (ends ? .shutdown : .probing))
        #expect(replica.takeSent() == [])
    }

    // MARK: Updates

    @Test(arguments: ["nothing", "name", "address", "location"])
    func `a peon asks its leader to update an outdated entry`(outdated: String) throws {
        var map = ScriptedReplica.monmap("abc")
        if outdated == "name" { try #require(map.rename("b", to: "noname-b") as Bool) }
        let host = outdated == "address" ? 4 : 1
        let location: CephMap<String, String> = outdated == "location" ? ["rack": "1"] : [:]
        let replica = try listening("b", at: host, monmap: map)
        replica.member.request(location: location)
        replica.start()
        replica.elect()
        #expect(replica.takeSent() == (outdated == "nothing" ? [] : ["join to 0"]))
        guard outdated != "nothing" else { return }
        let join = MMonJoin(
            name: "b", addresses: ScriptedReplica.addresses(host), crushLocation: location,
            forceLocation: outdated == "location")
        #expect(try replica.lastSent(MMonJoin.self) == join)
    }

    @Test func `a monitor moves only if the monmap has just changed the addresses at which it listens`()
        throws
    {
        let replica = try listening("a", at: 0, monmap: ScriptedReplica.monmap("abc"))
        replica.start()
        var map = replica.member.monmap
        map.setAddresses(ScriptedReplica.addresses(3), of: "a")
        replica.member.replaceMap(map)
        replica.member.bootstrap()
        replica.member.replaceMap(map)
        replica.member.ownEntry.listeningAddresses = ScriptedReplica.addresses(4)
        replica.member.bootstrap()
        #expect(replica.moves == [ScriptedReplica.addresses(3)])
    }

    // MARK: New clusters

    @Test(arguments: [("cab", 0, "abc"), ("abc", 0, "abc"), ("cab", 1, "cab")] as [(String, UInt32, String)])
    func `only a new cluster sorts its ranks by address`(letters: String, epoch: UInt32, sorted: String)
        throws
    {
        let replica = try ScriptedReplica(monmap: ScriptedReplica.monmap(letters, epoch: epoch))
        replica.start()
        #expect(replica.member.monmap.ranks.joined() == sorted)
        #expect(replica.member.rank == replica.member.monmap.rank(of: "a"))
        #expect(replica.events.contains("monmapChanged") == (letters != sorted))
    }

    @Test(arguments: [("a", true), ("d", false)])
    func `mon_initial_members does not apply to a monitor of an existing cluster`(
        name: String, hasJoined: Bool
    )
        throws
    {
        let map = ScriptedReplica.monmap("abc", epoch: 0)
        let replica = try listening(name, at: hasJoined ? 0 : 3, monmap: map, members: "a d")
        if hasJoined { replica.member.markJoined() }
        replica.start()
        #expect(replica.member.monmap == map)
    }

    @Test func `initial members replace the placeholders, and learn their addresses from probes`() throws {
        var map = ScriptedReplica.monmap("ab", epoch: 0)
        for name in map.ranks { _ = map.rename(name, to: "noname-" + name) }
        let replica = try listening("a", at: 0, monmap: map, members: "a b")
        InitialMembers(member: replica.member).restrictToConfigured()
        #expect(replica.member.monmap.ranks == ["b", "a"])
        #expect(replica.member.prober.extraPeers == [ScriptedReplica.addresses(1)])
        replica.start()
        replica.receive(MMonProbe(name: "b"), from: 1)
        #expect(replica.member.monmap.ranks == ["a", "b"])
        #expect(replica.member.rank == 0)
        #expect(replica.takeSent() == ["probe to 1", "reply to 1"])
    }

    @Test(arguments: [(0, "b", true), (0, "c", false), (1, "b", false)] as [(UInt32, String, Bool)])
    func `a placeholder takes a peer's name if that is free and the monmap is not committed`(
        epoch: UInt32, name: String, isRenamed: Bool
    ) throws {
        for op in [MMonProbe.Op.probe, .reply] {
            var map = ScriptedReplica.monmap("abc", epoch: epoch)
            _ = map.rename("b", to: "noname-b")
            let replica = try ScriptedReplica(monmap: map)
            replica.recover()
            replica.receive(MMonProbe(op: op, name: name), from: 1)
            #expect(replica.member.monmap.ranks == ["a", isRenamed ? "b" : "noname-b", "c"])
            #expect(replica.events == (isRenamed ? ["monmapChanged"] : []))
        }
    }
}
