import CephCommon
import CephEncoding
import CephMessages
import ConsensusTypes
import Testing

@testable import Consensus

/// How a leader measures clocks, and what the monitors report about them.
@Suite struct ClockSkewReportTests {
    /// A leader that has begun its first round, with a peon at each further rank.
    private func makeLeader(of count: Int = 3, options: [String: String] = [:]) throws -> ElectionScript {
        let script = try ElectionScript(rank: 0, of: count, options: options)
        try script.lead(Array(1..<count), mode: .leases)
        return script
    }

    private func reply(from rank: Int, aheadBy milliseconds: Int, _ script: ElectionScript) {
        let pong = MTimeCheck2(
            op: .pong, epoch: UInt64(script.member.electionEpoch), round: script.member.timeCheck.round,
            timestamp: script.now.advanced(by: .milliseconds(milliseconds)))
        script.deliver(pong, from: rank)
    }

    private func health(_ script: ElectionScript) -> CephMap<String, HealthCheck> {
        var map = HealthCheckMap()
        script.member.timeCheck.check(&map)
        return map.checks
    }

    @Test func `the health check names each skewed monitor with its skew and latency`() throws {
        let script = try makeLeader()
        script.run(ms: 250)
        reply(from: 1, aheadBy: 1250, script)
        reply(from: 2, aheadBy: -2250, script)
        let expected = HealthCheck(
            severity: .warning, summary: "clock skew detected on mon.b, mon.c",
            detail: [
                "mon.b clock skew 1s > max 0.05s (latency 0.25s)",
                "mon.c clock skew 2s > max 0.05s (latency 0.25s)",
            ], count: 2)
        #expect(health(script) == ["MON_CLOCK_SKEW": expected])
        #expect(script.clusterLog == ["1 clock skew 1s > max 0.05s", "2 clock skew 2s > max 0.05s"])
    }

    @Test func `the health check blames the leader if a majority agrees on another time`() throws {
        let script = try makeLeader(options: ["mon_clock_drift_allowed": "0.5"])
        reply(from: 1, aheadBy: 3000, script)
        reply(from: 2, aheadBy: 3500, script)
        #expect(health(script)["MON_CLOCK_SKEW"]?.summary == "clock skew detected on mon.a")
    }

    @Test func `a skew within the allowed drift, or within the round trip, is healthy`() throws {
        let script = try makeLeader(options: ["mon_clock_drift_allowed": "0.5"])
        reply(from: 1, aheadBy: 500, script)
        script.run(ms: 1000)
        reply(from: 2, aheadBy: -900, script)
        #expect(health(script).isEmpty)
        #expect(script.member.timeCheck.skews[2]?.sign == .plus)
        #expect(script.clusterLog == [])
    }

    @Test func `a round is reported when each peon has replied once`() throws {
        let script = try makeLeader()
        reply(from: 1, aheadBy: 0, script)
        reply(from: 1, aheadBy: 1000, script)
        #expect(script.sent.isEmpty)
        reply(from: 2, aheadBy: 0, script)
        let reports = script.take(MTimeCheck2.self)
        #expect(reports.map(\.rank) == [1, 2])
        #expect(reports.last?.message.skews == [0: 0, 1: 0, 2: 0])
        #expect(reports.last?.message.round == 2)
    }

    @Test func `rounds come sooner while a skew persists, and ever less so`() throws {
        let script = try makeLeader(
            of: 2,
            options: ["mon_timecheck_interval": "3", "mon_timecheck_skew_interval": "1", "mon_lease": "100"])
        for (skew, pause) in [
            (1000, 1000), (1000, 2000), (1000, 3000), (1000, 3000), (0, 3000), (1000, 1000),
        ] {
            reply(from: 1, aheadBy: skew, script)
            script.run(ms: pause - 1)
            #expect(script.take(MTimeCheck2.self).map(\.message.op) == [.report])
            script.run(ms: 1)
            #expect(script.take(MTimeCheck2.self).map(\.message.op) == [.ping])
        }
    }

    @Test func `the agreed time is unknown until a majority or the whole quorum has replied`() throws {
        let script = try makeLeader()
        let timeCheck = script.member.timeCheck
        reply(from: 1, aheadBy: 60_000, script)
        #expect(timeCheck.agreedTime == nil)
        script.member.tick()
        #expect(timeCheck.round == 3)
        reply(from: 1, aheadBy: 60_000, script)
        reply(from: 2, aheadBy: -60_000, script)
        #expect(timeCheck.agreedTime == script.now)
        script.member.tick()
        #expect(timeCheck.round == 4)
    }

    @Test(arguments: [(499, false), (500, true)])
    func `a step of half a second voids the skews at the next tick`(step: Int, isVoid: Bool) throws {
        let script = try makeLeader()
        for rank in [1, 2] { reply(from: rank, aheadBy: 0, script) }
        script.clockOffset = .milliseconds(step)
        script.member.tick()
        #expect(script.member.timeCheck.skews.count == (isVoid ? 1 : 3))
    }

    @Test func `the end of a quorum discards its measurements`() throws {
        let script = try makeLeader()
        for rank in [1, 2] { reply(from: rank, aheadBy: 1000, script) }
        script.member.bootstrap()
        #expect(script.member.timeCheck.round == 0)
        #expect(script.member.timeCheck.skews.isEmpty)
    }

    @Test func `only a leader with peons begins a round`() throws {
        let peon = try ElectionScript(rank: 1)
        try peon.follow(0)
        for script in [peon, try ElectionScript(rank: 0, of: 1)] {
            script.member.timeCheck.start()
            #expect(script.member.timeCheck.round == 0)
        }
    }

    @Test(arguments: [(0, 12, true), (2, 12, false), (0, 10, false)] as [(Int, UInt64, Bool)])
    func `a peon takes pings and reports only from its leader, in its epoch`(
        sender: Int, epoch: UInt64, counts: Bool
    ) throws {
        let script = try ElectionScript(rank: 1)
        try script.follow(0)
        script.deliver(MTimeCheck2(op: .ping, epoch: epoch, round: 5), from: sender)
        script.deliver(MTimeCheck2(op: .report, epoch: epoch, round: 6, skews: [1: 2]), from: sender)
        let pong = MTimeCheck2(op: .pong, epoch: 12, round: 5, timestamp: script.now)
        #expect(script.take(MTimeCheck2.self).map(\.message) == (counts ? [pong] : []))
        #expect(script.member.timeCheck.skews == (counts ? [1: 2] : [:]))
    }

    @Test(
        arguments: [(.lease, 500, 0), (.lease, 501, 1), (.leaseAck, 501, 1), (.accept, 501, 0)]
            as [(MMonPaxos.Op, Int, Int)])
    func `only a lease message from beyond the allowed drift causes a warning, and only in a quorum`(
        op: MMonPaxos.Op, lead: Int, warnings: Int
    ) throws {
        let script = try ElectionScript(rank: 1, options: ["mon_clock_drift_allowed": "0.5"])
        var message = MMonPaxos(op: op)
        message.sentTimestamp = script.now.advanced(by: .milliseconds(lead))
        script.deliver(message, from: 0)
        #expect(script.clusterLog == [])
        try script.follow(0)
        script.deliver(message, from: 0)
        #expect(script.clusterLog.count == warnings)
    }

    @Test func `the second warning about a clock needs more than five seconds`() throws {
        let script = try ElectionScript(rank: 1)
        try script.follow(0, mode: .leases)
        var counts: [Int] = []
        for pause in [0, 5000, 1] {
            script.run(ms: pause)
            var message = MMonPaxos(op: .lease)
            message.sentTimestamp = script.now.advanced(by: .seconds(1))
            script.deliver(message, from: 0)
            counts.append(script.clusterLog.count)
        }
        #expect(counts == [1, 1, 2])
    }
}
