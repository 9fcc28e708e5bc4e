import CephCluster
import CephCommon
import CephEncoding
import CephMessages
import NIOCore
import StoreModel
import Testing

@testable import Consensus
@testable import ConsensusTypes

/// What ends a Paxos term, and what a term leaves in the store and in the counters.
@Suite struct PaxosTermTests {
    private func recovered(_ name: String = "a") throws -> ScriptedReplica {
        let replica = try ScriptedReplica(name)
        replica.recover()
        return replica
    }

    // MARK: Timeouts and epochs

    @Test(arguments: [[1], [1, 2]])
    func `a leader stays only while every peon acknowledges its leases`(peons: [Int]) throws {
        let replica = try recovered()
        for _ in 0..<4 {
            for peon in peons { replica.receive(replica.message(.leaseAck), from: peon) }
            replica.run(.seconds(3))
        }
        #expect(replica.member.isLeader == (peons.count == 2))
    }

    @Test func `a round replaces the timeout of the leases, and its own ends with the commit`() throws {
        let replica = try recovered()
        replica.run(.seconds(8))
        replica.propose("new")
        replica.run(.seconds(8))
        replica.replyFromPeons(.accept)
        replica.writeTime = .seconds(1)
        replica.propose("next")
        replica.run(.seconds(8))
        replica.writeTime = .seconds(5)
        replica.replyFromPeons(.accept)
        replica.run(.seconds(5))
        #expect(replica.member.isLeader)
        #expect(replica.value == "next")
    }

    @Test func `a peon that never hears from its leader gives up after the lease timeout`() throws {
        let replica = try ScriptedReplica("b")
        replica.elect()
        replica.run(.seconds(10))
        #expect(replica.member.state == .probing)
    }

    @Test func `a timeout of an ended term does not interrupt probing`() throws {
        let replica = try ScriptedReplica()
        replica.elect()
        replica.member.bootstrap()
        replica.run(.seconds(10))
        #expect(replica.paxos.counters.collectTimeouts == 0)
    }

    @Test func `a message of a later epoch ends a quorum, but does not restart probing`() throws {
        let replica = try recovered("b")
        for _ in 0..<2 { replica.receive(PeerCodec.departure(), from: 2) }
        #expect(replica.takeSent() == ["probe to 0", "probe to 2"])
    }

    @Test func `commits do not end a peon's recovery, but a lease does`() throws {
        let replica = try ScriptedReplica("b")
        replica.elect()
        replica.events = []
        var reasons: [WakeReason] = []
        replica.paxos.waitForActive { reasons.append($0) }
        replica.receive(replica.message(.commit, committed: [4, 5]), from: 0)
        #expect(replica.paxos.state == .recovering)
        #expect(replica.events == [])
        replica.receive(replica.lease(), from: 0)
        #expect(reasons == [.ready])
    }

    @Test func `the end of a leader's recovery refreshes the services once, and wakes the waiters`() throws {
        let replica = try ScriptedReplica()
        replica.elect()
        var reasons: [WakeReason] = []
        replica.paxos.waitForActive { reasons.append($0) }
        replica.paxos.waitForReadable { reasons.append($0) }
        replica.replyFromPeons(.last)
        #expect(reasons == [.ready, .ready])
        #expect(replica.refreshed == [[]])
    }

    @Test func `the timeout of an abandoned sync does not end a later term`() throws {
        let replica = try ScriptedReplica("b", options: ["mon_sync_timeout": "3"])
        replica.start()
        replica.member.sync.start(from: ScriptedReplica.addresses(0), full: false)
        replica.member.bootstrap()
        replica.recover()
        replica.run(.seconds(3))
        #expect(replica.member.isPeon)
    }

    @Test(arguments: [(.leases, 5), (.confirmedReads, 0)] as [(QuorumMode, Int)])
    func `a term begins with a promise only if it uses leases`(mode: QuorumMode, seconds: Int) throws {
        let replica = try ScriptedReplica("b")
        replica.run(.seconds(1))
        replica.elect(mode: mode)
        #expect(replica.paxos.remainingPromise.time == .seconds(seconds))
    }

    @Test func `a term with confirmed reads stays readable after its leases have expired`() throws {
        let replica = try recovered("b")
        replica.run(.seconds(6))
        #expect(replica.paxos.isReadable())
    }

    // MARK: The store and the counters

    @Test func `a single monitor accepts and commits in one synced write`() throws {
        let replica = try ScriptedReplica(monmap: ScriptedReplica.monmap("a"))
        replica.recover()
        replica.propose("new")
        #expect(replica.writes.map(\.isSynced) == [true])
        #expect(replica.value == "new")
    }

    @Test func `the services see each change once`() throws {
        let replica = try recovered()
        replica.propose("new")
        replica.replyFromPeons(.accept)
        replica.recover()
        #expect(replica.refreshed == [[], ["test"], []])
    }

    @Test func `a new proposal number is above the stored ones`() throws {
        let replica = try ScriptedReplica(log: 2...3) { $0.put(.lastPN, version: 700) }
        replica.elect()
        let collect = MMonPaxos(
            op: .collect, epoch: 2, firstCommitted: 2, lastCommitted: 3, pn: 800, sentTimestamp: replica.now)
        #expect(try replica.lastSent(MMonPaxos.self) == collect)
    }

    @Test(arguments: ["a", "b"]) func `a round is stored and counted on both sides`(name: String) throws {
        let replica = try recovered(name)
        let isLeader = replica.member.isLeader
        if isLeader {
            replica.propose("new")
            replica.replyFromPeons(.accept)
        } else {
            replica.receive(replica.begin(), from: 0)
            replica.receive(replica.message(.commit, committed: [4]), from: 0)
        }
        let keys: [StoreKey] = [.pendingVersion, .pendingPN, .acceptedPN, .lastCommitted(StorePrefix.paxos)]
        #expect(try keys.map { try replica.memory.version($0) } == [4, 100, 100, 4])
        #expect(try replica.memory.version(.lastPN) == (isLeader ? 100 : nil))
        let counters = replica.paxos.counters
        let common = [
            counters.restarts, counters.begins, counters.begun.bytes.count, counters.beginLatency.count,
            counters.commits,
        ]
        let ofLeader = [
            counters.startsAsLeader, counters.proposalNumbers, counters.proposalNumberLatency.count,
            counters.committed.keys.count, counters.commitLatency.total.count,
            counters.commitLatency.buckets.last?.count ?? 0,
        ]
        let ofPeon = [
            counters.collects, counters.collected.keys.count, counters.collectLatency.count, counters.stores,
            counters.stored.keys.count, counters.storeLatency.count,
        ]
        #expect(Set(common) == [1])
        #expect(Set(ofLeader) == [isLeader ? 1 : 0])
        #expect(Set(ofPeon) == [isLeader ? 0 : 1])
        #expect(counters.refreshes == UInt64(replica.refreshed.count))
    }
}
