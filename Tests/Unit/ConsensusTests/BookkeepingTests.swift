import CephCluster
import CephCommon
import CephEncoding
import CephMessages
import NIOCore
import StoreModel
import Testing

@testable import Consensus
@testable import ConsensusTypes

/// The value types that hold the state of consensus.
@Suite struct BookkeepingTests {
    @Test func `the quorum's clock stops outside a quorum, and when a tick is overdue`() {
        var clock = QuorumClock()
        clock.expectTick(after: .seconds(5), at: .zero)
        clock.run(true, at: .seconds(1))
        #expect([3, 60].map { clock.time(at: .seconds($0)) } == [.seconds(2), .seconds(4)])
        clock.expectTick(after: .seconds(5), at: .seconds(60))
        clock.run(false, at: .seconds(61))
        #expect(clock.time(at: .seconds(63)) == .seconds(5))
    }

    @Test func `recovery proposes the value with the highest number again, unless its version is committed`()
    {
        func reply(pn: UInt64, lastCommitted: UInt64 = 4) -> MMonPaxos {
            var reply = MMonPaxos(op: .last)
            reply.uncommittedPN = pn
            reply.lastCommitted = lastCommitted
            reply.values[lastCommitted + 1] = ByteBuffer(string: "\(pn)")
            return reply
        }
        var recovery = PaxosRecovery(
            leader: 0, uncommitted: UncommittedValue(version: 5, pn: 200, value: ByteBuffer(string: "own")))
        var chosen: [String?] = []
        for (peer, reply) in [
            (1, reply(pn: 100)), (1, reply(pn: 900)), (2, reply(pn: 900, lastCommitted: 3)),
            (3, reply(pn: 300)),
        ] {
            _ = recovery.addPromise(reply, from: peer, lastCommitted: 4)
            chosen.append(recovery.valueToRepropose(as: 5).map { String(buffer: $0) })
        }
        #expect(chosen == ["own", "own", "own", "300"])
        _ = recovery.addPromise(reply(pn: 100, lastCommitted: 5), from: 4, lastCommitted: 5)
        #expect(recovery.valueToRepropose(as: 6) == ByteBuffer(string: "100"))
    }

    @Test func `committed changes keep the newest health values`() throws {
        var transaction = StoreTransaction()
        transaction.put(StorePrefix.health, "osdmap", ByteBuffer(string: "checks"))
        transaction.erase(StorePrefix.health, "mgr")
        transaction.put("other", "key", version: 1)
        var changes = CommittedChanges()
        try changes.note(transaction, countersOf: [])
        #expect(changes.health == ["osdmap": ByteBuffer(string: "checks"), "mgr": ByteBuffer()])
    }

    @Test func `an outlier is repaired only if a majority has agreed on every part`() {
        func results(_ sums: UInt32...) -> [Int: ScrubResult] {
            Dictionary(
                uniqueKeysWithValues: sums.enumerated().map { ($0, ScrubResult(prefixCRC: ["p": $1])) })
        }
        var tally = ScrubTally(majority: 3)
        tally.add(results(1, 2, 1, 1, 1))
        #expect(tally.repairable(in: Set(0..<5)) == [1])
        tally.add(results(1, 2))
        #expect(tally.repairable(in: Set(0..<5)) == [])
    }

    @Test func `each false refusal is distrusted four times as long`() {
        var backoff = PeerBackoff()
        for time in [0, 100] { backoff.noteFalseRefusal(at: .seconds(time)) }
        #expect([339, 340].map { backoff.trustsRefusal(at: .seconds($0)) } == [false, true])
    }

    @Test func `a renewal gets its reply once every peon has acknowledged it`() {
        var leases = LeaderLeases(peons: [1, 2])
        leases.noteRenewal(expiring: UTime(seconds: 9), at: .seconds(4))
        leases.noteAcknowledgement(from: 1, stamp: UTime(seconds: 9))
        #expect(!leases.haveAllReplied)
        #expect(leases.acknowledgedUpTo == .zero)
        leases.noteAcknowledgement(from: 2, stamp: UTime(seconds: 9))
        #expect(leases.haveAllReplied)
        #expect(leases.acknowledgedUpTo == .seconds(4))
    }
}
