import CephCluster
import CephEncoding
import CephMessages
import StoreModel
import Testing

@testable import Consensus
@testable import ConsensusTypes

/// A member's ranks, monmap, features and changes of state.
@Suite struct QuorumMembershipTests {
    @Test func `a message goes to the delegate for the own rank, and nowhere for an unknown one`() throws {
        let blank = EntityAddress(kind: .legacy, nonce: 1, socket: .ipv4(0, 0, 0, 0, port: 0))
        let script = try ElectionScript(rank: 0) {
            $0.persistentFeatures = .nautilus
            $0.setAddresses(EntityAddressVector([blank]), of: "c")
        }
        for rank in -1...3 { script.member.send(MMonPing(), toRank: rank, tid: 7) }
        #expect(script.eventNames == ["ownMessage"])
        #expect(script.sent.map(\.rank) == [1])
        #expect(script.sent.first?.envelope.tid == 7)
        #expect(script.sent.first?.envelope.priority == MessageEnvelope.highPriority)
    }

    @Test(
        arguments: [
            (1, "", 1), (3, "", nil), (1, "v2:127.0.0.1:3300/0", 0), (7, "v2:127.0.0.2:3300/0", 1),
            (1, "v2:127.0.0.9:3300/0", nil), (0, "v1:127.0.0.3:6789/0", 2), (0, "v1:127.0.0.9:6789/0", nil),
            (0, "[v2:127.0.0.9:3300/0,v1:127.0.0.3:6789/0]", nil),
        ] as [(Int, String, Int?)])
    func `a peer's addresses determine its rank, and its own statement counts only without them`(
        stated: Int, addresses: String, rank: Int?
    ) throws {
        let both = try #require(EntityAddressVector("[v2:127.0.0.3:3300/0,v1:127.0.0.3:6789/0]"))
        let script = try ElectionScript(rank: 0) {
            $0.persistentFeatures = .nautilus
            $0.setAddresses(both, of: "c")
        }
        let peer = MonitorPeer(
            connection: ConnectionID(1), number: stated,
            addresses: EntityAddressVector(addresses) ?? EntityAddressVector(), features: .own)
        #expect(script.member.rank(of: peer) == rank)
    }

    @Test func `a member takes the messages of consensus, and leaves the others to the monitor`() throws {
        let script = try ElectionScript(rank: 0)
        let outsider = MonitorPeer(
            connection: ConnectionID(9), number: 9, addresses: try ElectionScript.addresses(ofHost: 9),
            features: .own)
        let messages: [any CephMessage] = [MMonPaxos(op: .lease), MTimeCheck2(), MMonPing(), MMonJoin()]
        for peer in [script.peer(1), outsider] {
            #expect(messages.map { script.member.receive($0, from: peer) } == [true, true, true, false])
        }
    }

    @Test(arguments: [MemberState.initializing, .probing, .synchronizing])
    func `a member that is not ready for elections ignores proposals`(state: MemberState) throws {
        let script = try ElectionScript(rank: 1, starts: state != .initializing)
        if state == .synchronizing { script.member.sync.start(from: script.peer(0).addresses, full: false) }
        script.propose(from: 0)
        #expect(script.member.state == state)
    }

    @Test func `a proposal that waits behind a bootstrap is dropped`() throws {
        let script = try ElectionScript(rank: 1)
        try script.follow(0)
        script.beginPaxosWrite()
        script.member.bootstrap()
        script.propose(from: 0, epoch: 13)
        script.finishWrites()
        #expect(script.member.state == .probing)
    }

    @Test(arguments: ["proposal", "vote", "outsider's proposal"])
    func `only a member's proposal ends the quiet time after failed elections`(input: String) throws {
        let script = try ElectionScript(rank: 1)
        for _ in 0..<2 { script.member.prober.electionTimedOut() }
        script.deliver(MMonProbe(fsid: script.member.monmap.fsid, op: .reply, name: "c"), from: 2)
        try #require(script.member.state == .probing)
        let host = input == "outsider's proposal" ? 9 : 3
        let peer = MonitorPeer(
            connection: ConnectionID(2), number: 2, addresses: try ElectionScript.addresses(ofHost: host),
            features: .own)
        _ = script.member.receive(script.message(input == "vote" ? .ack : .propose, epoch: 11), from: peer)
        #expect(script.member.state == (input == "proposal" ? .electing : .probing))
    }

    @Test(arguments: [false, true])
    func `a store that needs a full sync is not loaded, and is read again after its erasure`(needsSync: Bool)
        throws
    {
        let script = try ElectionScript(rank: 0, starts: false)
        var transaction = StoreTransaction()
        if needsSync { transaction.put(.forceSync, version: 1) }
        try script.memory.apply(transaction)
        #expect(try script.member.load() == !needsSync)
        var eventsWhenReady: [String]?
        script.member.start { eventsWhenReady = script.eventNames }
        script.run(ms: 0)
        #expect(eventsWhenReady == (needsSync ? ["storeSynced"] : []))
        #expect(script.member.state == .probing)
    }

    @Test(arguments: [(1, 1), (3, 0)])
    func `an offline member leads alone with its monmap's release, even from outside the monmap`(
        index: Int, rank: Int
    ) throws {
        let script = try ElectionScript(rank: index, starts: false) { $0.minMonRelease = .reef }
        script.member.leadOffline()
        #expect(script.member.isLeader)
        #expect(script.member.quorum == [rank])
        #expect(script.member.paxos.isActive)
        #expect(script.member.quorumState.terms.release == .reef)
    }

    @Test func `a monmap that is read at startup changes the rank without an election`() throws {
        let script = try ElectionScript(rank: 2, starts: false)
        var map = script.member.monmap
        map.remove("a")
        #expect(!script.member.adopt(map))
        #expect(script.member.rank == 1)
        map.remove("b")
        try script.member.loadCommitted { script.member.replaceMap(map) }
        #expect(script.member.rank == 0)
    }

    @Test(arguments: [
        "epoch", "address", "member", "strategy", "disallowed", "stretch", "tiebreaker", "release",
    ])
    func `a monmap ends the quorum if it changes anything that elections depend on`(change: String) throws {
        let script = try ElectionScript(rank: 1)
        try script.follow(0)
        var map = script.member.monmap
        map.epoch += 1
        switch change {
        case "address": map.setAddresses(try ElectionScript.addresses(ofHost: 9), of: "c")
        case "member": map.remove("c")
        case "strategy": map.strategy = .disallow
        case "disallowed": map.disallowedLeaders = ["c"]
        case "stretch": map.stretchModeEnabled = true
        case "tiebreaker": map.tiebreakerMonitor = "c"
        case "release": map.minMonRelease = .reef
        default: break
        }
        #expect(script.member.adopt(map) == (change != "epoch"))
    }

    @Test(arguments: [true, false])
    func `only a quorum member stores a monmap's features, and that it has joined, once`(isInQuorum: Bool)
        throws
    {
        let script = try ElectionScript(rank: 0)
        if isInQuorum { try script.lead([1, 2]) }
        var map = script.member.monmap
        map.persistentFeatures = .reef
        for _ in 0..<2 { _ = script.member.adopt(map) }
        #expect(script.member.hasEverJoined == isInQuorum)
        #expect(script.member.featureRequirements.store.incompat.contains(.monReef) == isInQuorum)
        #expect(script.writes.map(\.isSynced) == (isInQuorum ? [true, true] : []))
    }

    @Test func `a requested location is due until a monmap has it, and not again`() throws {
        let script = try ElectionScript(rank: 0)
        let member = script.member
        var map = member.monmap
        member.request(location: ["rack": "r1"])
        var due: [Bool] = []
        for rack in ["r2", "r1", "r2"] {
            map.update("a") { $0.crushLocation = ["rack": rack] }
            member.replaceMap(map)
            due.append(member.requestedLocation.isDue)
        }
        #expect(due == [true, false, false])
        for location in [[:], ["rack": "r2"]] as [CephMap<String, String>] {
            member.request(location: location)
            #expect(!member.requestedLocation.isDue)
        }
    }

    @Test func `a new rank is logged and reported to the environment`() throws {
        let script = try ElectionScript(rank: 2)
        var map = script.member.monmap
        map.remove("a")
        script.member.replaceMap(map)
        // The rank is still outdated, although this monmap changes nothing more.
        #expect(script.member.adopt(map))
        script.member.bootstrap()
        #expect(script.announcedRanks == [1])
        #expect(script.lines.contains("my rank is now 1 (was 2)"))
    }

    @Test func `the delegate learns whether a change of state has ended a quorum`() throws {
        let script = try ElectionScript(rank: 1)
        try script.follow(0)
        for _ in 0..<2 { script.member.bootstrap() }
        let flags: [Bool] = script.events.compactMap {
            switch $0 {
            case .stateChanged(let flag), .restarted(let flag): flag
            default: nil
            }
        }
        #expect(flags == [true, true, false, false])
    }

    @Test(arguments: [false, true])
    func `a store sync is announced, and outlasts the probe timeout`(isFull: Bool) throws {
        let script = try ElectionScript(rank: 1)
        script.member.sync.start(from: script.peer(0).addresses, full: isFull)
        #expect(
            script.eventNames == ["stateChanged", "otherLeaderSeen"] + (isFull ? ["fullSyncStarted"] : []))
        script.run(ms: 3000)
        script.forget()
        script.member.tick()
        #expect(script.lines.map { $0.hasPrefix("sync: ") } == [true])
        script.member.shutDown()
        #expect(!script.hasTimers)
    }

    @Test func `the quorum's time runs only in a quorum, and only until the expected tick`() throws {
        let script = try ElectionScript(rank: 1)
        script.member.expectTick(after: .seconds(5))
        script.run(ms: 1000)
        try script.follow(0, mode: .leases)
        script.run(ms: 6000)
        #expect(script.member.quorumTime == .seconds(4))
        script.member.expectTick(after: .seconds(5))
        script.run(ms: 1000)
        script.member.bootstrap()
        script.run(ms: 1000)
        #expect(script.member.quorumTime == .seconds(5))
    }

    @Test func `a member resigns once, and then handles nothing`() throws {
        let script = try ElectionScript(rank: 1)
        for _ in 0..<2 { script.member.resign() }
        script.deliver(MMonPing(op: .ping), from: 0)
        #expect(script.takeRecipients(of: .resigned) == [0, 2])
        #expect(script.sent.isEmpty)
        #expect(script.eventNames == ["stateChanged", "shutDown"])
    }

    @Test func `a detached member ignores its timers`() throws {
        let script = try ElectionScript(rank: 1)
        script.member.detach()
        script.run(ms: 3000)
        #expect(script.sent.isEmpty)
        #expect(!script.hasTimers)
    }

    @Test(arguments: [false, true])
    func `a failure or a removal is logged, and stops the member and its environment`(isRemoved: Bool) throws
    {
        let script = try ElectionScript(rank: 1)
        if isRemoved { script.member.end(asRemoved: "reason") } else { script.member.fail("reason") }
        #expect(script.member.state == .shutdown)
        #expect(script.lines == ["reason"])
        #expect(script.failures == ["reason"])
    }

    @Test func `an environment may let a member continue after a violated invariant`() throws {
        let script = try ElectionScript(rank: 1)
        script.continuesAfterViolation = true
        #expect(script.member.require(.epochGrows(from: 2, to: 1)))
        #expect(script.member.state == .probing)
    }

    @Test(
        arguments: [("0", .confirmedReads), ("4.9", .heartbeats), ("5", .confirmedReads)]
            as [(String, QuorumMode)])
    func `a member offers heartbeats only if they are faster than Ceph's lease`(
        shortLease: String, mode: QuorumMode
    ) throws {
        #expect(
            try ElectionScript(rank: 0, options: ["mon_short_lease": shortLease]).member.offeredMode == mode)
    }

    @Test(arguments: [true, false])
    func `a store requires the osdmap encoding only if its quorum has it, and opens with its own release`(
        hasEncoding: Bool
    ) throws {
        var map = MonMap()
        map.minMonRelease = .reef
        var written = FeatureRequirements()
        let change = written.raise(for: map, quorumFeatures: hasEncoding ? .osdMapEnc : [])
        let store = MemoryStore()
        try store.apply(try #require(change))
        var read = FeatureRequirements()
        try read.load(from: store, monmap: map, program: MonitorProgram.swiftCephMon(upTo: .reef))
        #expect(read.connections == (hasEncoding ? .osdMapEnc : []))
        #expect(written.connections == read.connections)
    }

    @Test func `a whole quorum raises the monmap to the release and the features of its oldest vote`() {
        let voters = [CephRelease.reef, .squid].map {
            Voter(ReleaseLimit(of: MonitorProgram.cephMon($0)), metadata: [:])
        }
        let map = QuorumTerms(of: voters, at: .pacific).raising(MonMap())
        #expect(map.minMonRelease == .reef)
        #expect(map.persistentFeatures == .supported(by: .reef))
    }
}
