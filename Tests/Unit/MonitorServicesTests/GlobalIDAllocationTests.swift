import CephCluster
import CephEncoding
import CephMessages
import Consensus
import ConsensusTypes
import TestClusters
import Testing

@testable import CephCommands
@testable import MonitorServices

/// Global ids, in a cluster that commits them a hundred at a time.
@Suite struct GlobalIDAllocationTests {
    private let bench: ServiceBench
    private var auth: AuthService { bench.services.auth }

    init() throws { bench = try ServiceBench(.pacific, ["mon_globalid_prealloc": "100"]) }

    /// The results that arrive at once for a number of clients.
    private func allocate(_ count: Int = 1) -> [UInt64?] {
        var results: [UInt64?] = []
        for _ in 0..<count { auth.allocateGlobalID { results.append($0) } }
        return results
    }

    @Test func `a monitor that turns clients away issues no ids`() {
        bench.member.isOutForTooLong = true
        #expect(allocate() == [nil])
        #expect(auth.spareGlobalIDs(1) == [])
    }

    @Test func `without a quorum no client waits for more ids`() {
        #expect(auth.spareGlobalIDs(100).count == 99)
        bench.member.state = .electing
        #expect(allocate() == [nil])
    }

    @Test func `at most ten thousand clients wait for ids`() {
        _ = auth.spareGlobalIDs(100)
        bench.member.state = .peon
        #expect(allocate(10_000).isEmpty)
        #expect(allocate() == [nil])
    }

    @Test func `the leader extends the range once for all waiting clients`() throws {
        _ = auth.spareGlobalIDs(100)
        let end = auth.state.maxGlobalID
        var ids: [UInt64?] = []
        for _ in 0..<2 { auth.allocateGlobalID { ids.append($0) } }
        #expect(auth.pending.count == 1)
        try bench.commit()
        #expect(ids == [end, end + 1])
        #expect(auth.state.maxGlobalID == end + 100)
    }

    @Test(arguments: [60, 100]) func `a leader that cannot write does not extend the range`(_ used: Int) {
        _ = auth.spareGlobalIDs(used)
        auth.hasPending = false
        #expect(allocate().count == (used == 60 ? 1 : 0))
        auth.tick()
        #expect(auth.pending.isEmpty)
        #expect(!bench.wantsProposal(auth))
    }

    @Test(arguments: [49, 50]) func `a peon asks for more ids when half are used`(_ used: Int) {
        _ = auth.spareGlobalIDs(used)
        bench.member.state = .peon
        auth.tickAsMember()
        #expect(bench.sent(MMonGlobalID.self).map(\.oldMaxID) == (used == 50 ? [auth.state.maxGlobalID] : []))
    }

    @Test func `a peon with waiting clients asks again when it becomes active`() {
        _ = auth.spareGlobalIDs(100)
        bench.member.state = .peon
        #expect(allocate().isEmpty)
        auth.onActive()
        #expect(bench.sent(MMonGlobalID.self).count == 2)
    }

    @Test func `a repeated request of a peon extends the range only once`() throws {
        let request = ServiceBench.request(MMonGlobalID(oldMaxID: auth.state.maxGlobalID))
        #expect(ServiceBench.step(try auth.prepare(request)) == "changed")
        #expect(ServiceBench.step(try auth.prepare(request)) == "replied")
        #expect(auth.pending.count == 1)
    }

    @Test func `a share is valid only for its rank, and outside a quorum only for its monmap`() {
        var monmap = bench.member.monmap
        var source = GlobalIDSource()
        source.maximum = 100
        source.settle(rank: 0, in: monmap)
        source.maximum = 200
        var ids = [source.next(rank: 1, in: monmap)]
        source.leaveQuorum()
        ids.append(source.next(rank: 0, in: monmap))
        monmap.epoch += 1
        ids.append(source.next(rank: 0, in: monmap))
        #expect(ids == [nil, 101, nil])
    }
}
