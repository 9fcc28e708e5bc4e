import CephMessages
import MonitorHarness
import MonitorStore
import NIOCore
import Testing

@testable import Monitor

/// Three instances of Paxos on fake hosts. Each test starts with rank 0 as the leader, and version 1 committed.
@Suite struct PaxosTests {
    private let hosts = (0..<3).map { FakePaxosHost(rank: $0) }

    init() throws {
        for host in hosts { try host.paxos.load() }
        try elect([0, 1, 2], epoch: 2)
        propose("one", at: 0)
        try deliver()
    }

    private func elect(_ quorum: Set<Int>, epoch: UInt32, noCommitBefore: Duration = .zero) throws {
        for rank in quorum.sorted() { hosts[rank].join(quorum, epoch: epoch, noCommitBefore: noCommitBefore) }
        try deliver()
    }

    private func propose(_ text: String, at rank: Int, finisher: @escaping (WakeReason) -> Void = { _ in }) {
        var transaction = StoreTransaction()
        transaction.put("test", "key", ByteBuffer(string: text))
        hosts[rank].paxos.queue(transaction, finisher: finisher)
        hosts[rank].paxos.triggerPropose()
    }

    /// Completes writes and delivers messages until none is left, except that messages to `lostRank` are dropped.
    private func deliver(except lostRank: Int? = nil) throws {
        while true {
            for host in hosts { try host.stepped.completeWrites() }
            guard let sender = hosts.first(where: { !$0.outbox.isEmpty }) else { break }
            let (message, rank) = sender.outbox.removeFirst()
            if rank != lostRank { hosts[rank].paxos.receive(message, from: sender.rank) }
        }
        let failures = hosts.compactMap { $0.stepped.failure }
        #expect(failures.isEmpty, "\(failures)")
    }

    /// The committed value of the test key in each store.
    private var values: [String] {
        hosts.map { $0.stepped.memory.value(of: StoreKey("test", "key")).map { String(buffer: $0) } ?? "" }
    }

    private var readable: [Bool] { hosts.map { $0.paxos.isReadable() } }

    @Test func `a proposal is committed on every member, and its finisher runs once`() throws {
        var reasons: [WakeReason] = []
        propose("two", at: 0) { reasons.append($0) }
        try deliver()
        #expect(reasons == [.ready])
        #expect(values == ["two", "two", "two"])
        for host in hosts {
            #expect(host.paxos.lastCommitted == 2)
            #expect(host.refreshed.last == Set(["test"]))
        }
    }

    @Test func `a majority is not enough to commit while a quorum member has not accepted`() throws {
        propose("two", at: 0)
        try deliver(except: 2)
        #expect(values == ["one", "one", "one"])
        try hosts[0].stepped.advance(by: hosts[0].tunables.acceptTimeout)
        #expect(hosts[0].bootstraps > 0)
        #expect(hosts[0].paxos.counters.acceptTimeouts == 1)
    }

    @Test func `a peon serves no reads after it accepts a value, or after its lease expires`() throws {
        #expect(readable == [true, true, true])
        propose("two", at: 0)
        try deliver(except: 2)
        #expect(readable == [true, false, true])
        try hosts[2].stepped.advance(by: hosts[2].tunables.lease)
        #expect(readable == [true, false, false])
    }

    @Test func `a new leader commits the value that only its peon has accepted`() throws {
        propose("two", at: 0)
        try deliver(except: 1)
        try elect([1, 2], epoch: 4)
        #expect(values == ["one", "two", "two"])
    }

    @Test func `a new leader commits nothing until the leases of the previous quorum have expired`() throws {
        try elect([1, 2], epoch: 4, noCommitBefore: hosts[1].stepped.monotonicTime + .seconds(2))
        propose("two", at: 1)
        try deliver()
        #expect(values == ["one", "one", "one"])
        try hosts[1].stepped.advance(by: .seconds(2))
        try deliver()
        #expect(values == ["one", "two", "two"])
    }

    @Test func `a deposed leader cannot commit, and learns the commits that it missed`() throws {
        try elect([1, 2], epoch: 4)
        var reasons: [WakeReason] = []
        propose("stale", at: 0) { reasons.append($0) }
        propose("two", at: 1)
        try deliver()
        #expect(values == ["one", "two", "two"])
        try elect([0, 1, 2], epoch: 6)
        #expect(reasons == [.again])
        #expect(values == ["two", "two", "two"])
    }
}
