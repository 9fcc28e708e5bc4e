import CephCluster
import CephCommon
import CephEncoding
import CephMessages
import NIOCore
import StoreModel
import Testing

@testable import Consensus
@testable import ConsensusTypes

/// What a leader and its peons exchange before the first round of a quorum.
@Suite struct PaxosRecoveryRuleTests {
    private let alone = ScriptedReplica.monmap("a")

    // MARK: Loading

    @Test func `a log that begins after its end is refused`() {
        let error = #expect(throws: MonitorStartError.self) {
            _ = try ScriptedReplica { $0.put(.firstCommitted(StorePrefix.paxos), version: 4) }
        }
        let reason = "paxos/first_committed is 4, above paxos/last_committed, 3"
        #expect(error?.description.hasPrefix(reason) == true)
    }

    @Test func `a version from 2 to the power of 62 counts as corruption`() throws {
        let limit: UInt64 = 1 << 62
        #expect(try ScriptedReplica(log: (limit - 1)...(limit - 1)).paxos.lastCommitted == limit - 1)
        #expect(throws: MonitorStartError.self) { _ = try ScriptedReplica(log: limit...limit) }
    }

    @Test func `a store whose last value is no transaction is refused`() {
        #expect(throws: (any Error).self) {
            _ = try ScriptedReplica { $0.put(StorePrefix.paxos, 3, ByteBuffer(string: "x")) }
        }
    }

    // MARK: A quorum of one

    @Test func `a single monitor commits the value that it had accepted before its restart`() throws {
        let replica = try ScriptedReplica(monmap: alone) {
            $0.put(StorePrefix.paxos, 4, ScriptedReplica.value("accepted"))
        }
        replica.start()
        #expect(replica.value == "accepted")
        #expect(replica.paxos.lastCommitted == 4)
        #expect(replica.paxos.isActive)
    }

    @Test(arguments: [false, true])
    func `the first value sets first_committed exactly once`(isMarked: Bool) throws {
        var marked = StoreTransaction()
        marked.put(.firstCommitted(StorePrefix.paxos), version: 1)
        marked.append(ScriptedReplica.change("first"))
        let accepted = isMarked ? CephEncoder.encode(marked) : ScriptedReplica.value("first")
        let replica = try ScriptedReplica(monmap: alone, log: nil) { $0.put(StorePrefix.paxos, 1, accepted) }
        replica.start()
        #expect(replica.memory.value(of: StoreKey(StorePrefix.paxos, "1")) == CephEncoder.encode(marked))
        #expect(replica.paxos.firstCommitted == 1)
    }

    @Test(arguments: [(1, "a proposed value is not a transaction"), (4, "paxos/4 is not a transaction")])
    func `an accepted value that is no transaction stops the monitor`(version: Int, reason: String) throws {
        let replica = try ScriptedReplica(monmap: alone, log: version == 1 ? nil : 1...3) {
            $0.put(StorePrefix.paxos, UInt64(version), ByteBuffer(string: "x"))
        }
        replica.start()
        #expect(replica.failures.first?.hasPrefix(reason) == true)
        #expect(replica.paxos.lastCommitted == UInt64(version - 1))
    }

    @Test func `a former peon syncs its last commit once before it serves alone`() throws {
        let replica = try ScriptedReplica("b")
        replica.recover()
        replica.receive(replica.message(.commit, committed: [4]), from: 0)
        #expect(replica.writes.map(\.isSynced) == [false])
        replica.writeTime = .milliseconds(10)
        replica.elect(1, quorum: [1])
        #expect(!replica.paxos.isReadable())
        replica.run(.milliseconds(10))
        #expect(replica.paxos.isReadable())
        #expect(replica.writes.map(\.isSynced) == [false, true])
        replica.elect(1, quorum: [1])
        #expect(replica.paxos.isReadable())
    }

    @Test(arguments: [[0], [0, 1]] as [Set<Int>])
    func `a leader that cannot read its store stops`(quorum: Set<Int>) throws {
        let replica = try ScriptedReplica()
        replica.reader.isBroken = true
        replica.elect(quorum: quorum)
        #expect(replica.failures == ["bad block"])
    }

    // MARK: The peon

    @Test(arguments: [(4, true), (5, false)] as [(UInt64, Bool)])
    func `a peon follows only a leader whose log continues its own`(first: UInt64, follows: Bool) throws {
        let replica = try ScriptedReplica("b")
        replica.elect()
        var collect = replica.message(.collect, pn: 100)
        collect.firstCommitted = first
        collect.lastCommitted = 9
        replica.receive(collect, from: 0)
        #expect(replica.takeSent() == (follows ? ["last to 0"] : ["probe to 0", "probe to 2"]))
    }

    @Test(arguments: [(200, 300, 300), (300, 301, 300), (400, 400, 400)] as [(UInt64, UInt64, UInt64)])
    func `a peon refuses a number that is lower, or was promised to an earlier leader`(
        asked: UInt64, replied: UInt64, promised: UInt64
    ) throws {
        let replica = try ScriptedReplica("b") { $0.put(.acceptedPN, version: 300) }
        replica.elect()
        for _ in 0..<2 {
            replica.receive(replica.message(.collect, pn: asked), from: 0)
            #expect(try replica.lastSent(MMonPaxos.self).pn == replied)
        }
        #expect(try replica.memory.version(.acceptedPN) == promised)
        #expect(replica.paxos.counters.collects == (asked > 300 ? 1 : 0))
    }

    @Test func `a higher collect takes a peon back to recovery, and is answered after the sync`() throws {
        let replica = try ScriptedReplica("b")
        replica.recover(mode: .leases)
        replica.writeTime = .milliseconds(10)
        replica.receive(replica.message(.collect, pn: 200), from: 0)
        replica.receive(replica.message(.collect, pn: 300), from: 0)
        #expect(replica.paxos.state == .recovering)
        #expect(!replica.paxos.isLeaseValid)
        #expect(replica.takeSent() == [])
        replica.run(.milliseconds(20))
        #expect(replica.takeSent() == ["last to 0", "last to 0"])
        #expect(replica.writes.map(\.isSynced) == [true, true])
    }

    @Test(arguments: [(1, [2, 3]), (2, [3]), (3, []), (4, [])] as [(UInt64, [UInt64])])
    func `a peon sends the commits that its leader lacks`(leaderLast: UInt64, shared: [UInt64]) throws {
        let replica = try ScriptedReplica("b")
        replica.elect()
        var collect = replica.message(.collect, pn: 100)
        collect.lastCommitted = leaderLast
        replica.receive(collect, from: 0)
        let last = try replica.lastSent(MMonPaxos.self)
        #expect(last.values.map(\.key) == shared)
        #expect(last.lastCommitted == 3)
        #expect(replica.paxos.counters.shares == (shared.isEmpty ? 0 : 1))
    }

    @Test(arguments: [(4, 70, 70), (3, 70, 100), (4, 0, 100)] as [(UInt64, UInt64, UInt64)])
    func `an accepted value is reported with its own number, if the store has one for it`(
        pendingVersion: UInt64, pendingPN: UInt64, reported: UInt64
    ) throws {
        let replica = try ScriptedReplica("b") {
            $0.put(StorePrefix.paxos, 4, ScriptedReplica.value("accepted"))
            $0.put(.pendingVersion, version: pendingVersion)
            $0.put(.pendingPN, version: pendingPN)
        }
        replica.elect()
        replica.receive(replica.message(.collect, pn: 100), from: 0)
        let last = try replica.lastSent(MMonPaxos.self)
        #expect(last.uncommittedPN == reported)
        #expect(last.values[4] == ScriptedReplica.value("accepted"))
    }

    @Test func `an empty value, or one of another version, is never proposed again`() throws {
        let replica = try ScriptedReplica(monmap: alone) { $0.put(StorePrefix.paxos, 4, ByteBuffer()) }
        replica.start()
        #expect(replica.paxos.isActive)
        #expect(replica.paxos.lastCommitted == 3)
        func recovery(_ text: String) -> PaxosRecovery {
            let value = UncommittedValue(version: 4, pn: 100, value: ByteBuffer(string: text))
            return PaxosRecovery(leader: 0, uncommitted: value)
        }
        #expect(recovery("").valueToRepropose(as: 4) == nil)
        #expect(recovery("x").valueToRepropose(as: 5) == nil)
    }

    // MARK: The leader

    @Test func `a leader needs one promise for its latest number from every peon`() throws {
        let replica = try ScriptedReplica("b")
        replica.elect(1)
        #expect(try replica.lastSent(MMonPaxos.self).pn == 101)
        replica.receive(replica.message(.last), from: 2)
        replica.takeSent()
        replica.receive(replica.message(.last, pn: 702), from: 0)
        #expect(replica.takeSent() == ["collect to 0", "collect to 2"])
        #expect(try replica.lastSent(MMonPaxos.self).pn == 801)
        replica.receive(replica.message(.last), from: 0, 0)
        replica.receive(replica.message(.last, pn: 101), from: 2)
        #expect(replica.paxos.state == .recovering)
        replica.receive(replica.message(.last), from: 2)
        #expect(replica.takeSent() == ["lease to 0", "lease to 2"])
        #expect(replica.paxos.isActive)
    }

    @Test(arguments: [(4, true), (5, false)] as [(UInt64, Bool)])
    func `a leader steps down if a peon's log begins after a gap`(first: UInt64, leads: Bool) throws {
        let replica = try ScriptedReplica()
        replica.elect()
        var last = replica.message(.last, committed: Array(first...5))
        last.firstCommitted = first
        replica.receive(last, from: 1)
        #expect(replica.member.isLeader == leads)
        #expect(replica.value == (leads ? "5" : "3"))
    }

    @Test(arguments: [(1, 0, true), (2, 0, false), (2, 1, true), (3, 1, false)] as [(UInt64, UInt64, Bool)])
    func `a leader updates a lagging peon only if its log reaches back far enough`(
        first: UInt64, peonLast: UInt64, isUpdated: Bool
    ) throws {
        let replica = try ScriptedReplica(log: first...3)
        replica.elect()
        replica.receive(replica.message(.last), from: 1)
        replica.takeSent()
        var last = replica.message(.last)
        last.lastCommitted = peonLast
        replica.receive(last, from: 2)
        let expected =
            isUpdated ? ["commit to 2", "lease to 1", "lease to 2"] : ["probe to 1", "probe to 2"]
        #expect(replica.takeSent() == expected)
    }

    @Test func `a leader syncs the commits that it learns, and handles the next reply afterwards`() throws {
        let replica = try ScriptedReplica()
        replica.elect()
        replica.writes = []
        replica.takeSent()
        replica.writeTime = .milliseconds(10)
        replica.receive(replica.message(.last, committed: [4]), from: 1, 2)
        replica.run(.milliseconds(30))
        #expect(replica.writes.map(\.isSynced) == [true])
        #expect(replica.events.contains("otherLeaderSeen"))
        #expect(replica.takeSent() == ["lease to 1", "lease to 2"])
        #expect(replica.value == "4")
    }

    @Test func `a learned commit that ends the quorum also voids the replies that wait`() throws {
        let replica = try ScriptedReplica()
        replica.elect()
        replica.takeSent()
        replica.onCommit = { .mustBootstrap }
        replica.writeTime = .milliseconds(10)
        replica.receive(replica.message(.last, pn: 900, committed: [4]), from: 1)
        replica.receive(replica.message(.last, committed: [4, 5]), from: 2)
        replica.run(.milliseconds(30))
        #expect(replica.takeSent() == ["probe to 1", "probe to 2"])
        #expect(replica.paxos.acceptedPN == 100)
        #expect(replica.value == "4")
    }

    @Test(arguments: [false, true])
    func `a leader grants no lease if its services end the quorum after recovery`(byElection: Bool) throws {
        let replica = try ScriptedReplica()
        replica.elect()
        replica.onCommit = {
            if byElection { replica.member.startElection() }
            return byElection ? .done : .mustBootstrap
        }
        replica.replyFromPeons(.last)
        #expect(replica.member.state == (byElection ? .electing : .probing))
        #expect(replica.paxos.state == .recovering)
    }

    @Test func `a reply to collect changes nothing after recovery`() throws {
        let replica = try ScriptedReplica()
        replica.recover()
        replica.receive(replica.message(.last, committed: [4]), from: 1)
        #expect(replica.value == "3")
    }

    @Test func `nothing is readable until an earlier leader's value is committed`() throws {
        let replica = try ScriptedReplica {
            $0.put(StorePrefix.paxos, 4, ScriptedReplica.value("own"))
            $0.put(.acceptedPN, version: 300)
        }
        replica.elect()
        var last = replica.message(.last)
        last.uncommittedPN = 300
        last.values[4] = ScriptedReplica.value("peon's")
        replica.receive(last, from: 1, 2)
        #expect(replica.paxos.state == .updatingPrevious)
        #expect(!replica.paxos.isReadable())
        replica.writeTime = .milliseconds(10)
        replica.replyFromPeons(.accept)
        #expect(replica.paxos.state == .writingPrevious)
        #expect(!replica.paxos.isReadable())
        replica.run(.milliseconds(10))
        #expect(replica.value == "peon's")
        #expect([4, 5].map { replica.paxos.isReadable($0) } == [true, false])
    }
}
