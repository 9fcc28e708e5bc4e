import CephCluster
import CephCommon
import CephEncoding
import Consensus
import TestClusters
import Testing

@testable import CephCommands
@testable import MonitorServices

@Suite struct HealthReportingTests {
    /// A leader with a peon, and no warning of its own.
    private func pair(_ settings: [String: String] = [:]) throws -> ServiceBench {
        let quiet = ["auth_allow_insecure_global_id_reclaim": "false"]
        let bench = try ServiceBench(.pacific, quiet.merging(settings) { $1 })
        try bench.addMonitor("b", at: "v2:127.0.0.2:3300")
        bench.member.members = [0, 1]
        return bench
    }

    private func warning(_ summary: String = "slow", count: Int64 = 1) -> HealthCheckMap {
        var checks = HealthCheckMap()
        checks.add("TEST", .warning, summary, count: count)
        return checks
    }

    /// Commits the leader's checks, and forgets the effects so far.
    private func raise(_ checks: HealthCheckMap, on bench: ServiceBench) throws {
        bench.member.leaderChecks = checks
        _ = bench.services.health.checkLeader()
        try bench.commit(bench.services.health)
        bench.effects = []
    }

    private func summaries(_ bench: ServiceBench) -> [String] {
        bench.logged.filter { $0.hasPrefix("overall") || $0.hasPrefix("Health detail") }
    }

    @Test(
        arguments: [
            (2, 3, "slow", "count increased from 2 to 3"), (2, 2, "slower", nil), (0, 1, "slow", nil),
            (0, 0, "slower", "summary changed"),
        ] as [(Int64, Int64, String, String?)])
    func `a mute ends when the count grows or, without a count, when the summary changes`(
        _ before: Int64, _ after: Int64, _ summary: String, _ reason: String?
    ) throws {
        let bench = try pair()
        let health = bench.services.health
        try raise(warning(count: before), on: bench)
        try bench.ask("health mute", ["code": "TEST"])
        try raise(warning(summary, count: after), on: bench)
        health.tickAsMember()
        let expected = reason.map { ["Health alert mute TEST cleared (\($0))"] } ?? []
        #expect(bench.logged.filter { $0.hasPrefix("Health alert") } == expected)
        #expect(bench.wantsProposal(health) == (reason != nil))
        try bench.commit(health)
        #expect(health.mutes.keys == (reason == nil ? ["TEST"] : []))
    }

    @Test func `a sticky mute outlasts its alert, and ends exactly with its TTL`() throws {
        let bench = try pair()
        let health = bench.services.health
        try bench.ask("health mute", ["code": "TEST", "sticky": true, "ttl": "10s"])
        try bench.environment.advance(by: .seconds(9))
        health.tickAsMember()
        #expect(health.pendingMutes.keys == ["TEST"])
        try bench.environment.advance(by: .seconds(1))
        health.tickAsMember()
        #expect(health.pendingMutes.isEmpty)
        #expect(bench.logged.contains("Health alert mute TEST cleared (passed TTL \(bench.environment.now))"))
    }

    @Test func `checks wait while the service proposes`() throws {
        let bench = try pair()
        bench.member.leaderChecks = warning()
        bench.services.health.isProposing = true
        bench.services.health.tickAsMember()
        #expect(bench.services.health.leaderChecks.isEmpty)
    }

    @Test func `health stays out of the cluster log if so configured`() throws {
        let bench = try pair(["mon_health_to_clog": "false"])
        bench.services.health.logTransition(to: warning(), of: "osdmap")
        bench.services.health.tickAsMember()
        #expect(bench.logged == [])
    }

    @Test func `an interval of zero turns the periodic summary off`() throws {
        let bench = try pair(["mon_health_to_clog_interval": "0"])
        bench.services.health.tickAsMember()
        #expect(summaries(bench) == [])
    }

    @Test func `an unchanged summary is logged once in each interval, without details if so configured`()
        throws
    {
        let bench = try pair(["mon_health_detail_to_clog": "false", "mon_health_to_clog_interval": "600"])
        try raise(warning(), on: bench)
        for (seconds, count) in [(0, 1), (100, 1), (500, 2)] {
            try bench.environment.advance(by: .seconds(seconds))
            bench.services.health.tickAsMember()
            #expect(summaries(bench) == Array(repeating: "overall HEALTH_WARN slow", count: count))
        }
    }

    @Test(arguments: [true, false]) func `the warning of insecure reclaim can be turned off`(_ warns: Bool)
        throws
    {
        let bench = try ServiceBench(.pacific, ["mon_warn_on_insecure_global_id_reclaim_allowed": "\(warns)"])
        _ = bench.services.health.checkMember()
        let codes = bench.services.health.quorumChecks.checks[0]?.checks.keys ?? []
        #expect(codes == (warns ? ["AUTH_INSECURE_GLOBAL_ID_RECLAIM_ALLOWED"] : []))
    }

    @Test func `a monitor without msgr2 raises a warning`() throws {
        let bench = try pair()
        try bench.addMonitor("c", at: "v1:127.0.0.3:6789")
        _ = bench.services.health.checkLeader()
        let check = try #require(bench.services.health.leaderChecks.checks["MON_MSGR2_NOT_ENABLED"])
        #expect(check.severity == .warning)
        #expect(check.summary == "1 monitors have not enabled msgr2")
        #expect(check.count == 1)
        #expect(check.detail == ["mon.c is not bound to a msgr2 port, only v1:127.0.0.3:6789/0"])
    }

    @Test(arguments: [MonMap.ElectionStrategy.classic, .connectivity])
    func `netsplits are reported only with the connectivity strategy`(_ strategy: MonMap.ElectionStrategy)
        throws
    {
        let bench = try ServiceBench(.tentacle, ["mon_netsplit_grace_period": "0"])
        try bench.addMonitor("b", at: "v2:127.0.0.2:3300")
        try bench.addMonitor("c", at: "v2:127.0.0.3:3300")
        bench.member.monmap.strategy = strategy
        bench.member.separated = [(1, 2)]
        var checks = HealthCheckMap()
        bench.services.health.checkNetsplits(&checks, down: [])
        var expected = HealthCheckMap()
        if strategy == .connectivity {
            expected.add(
                "MON_NETSPLIT", .warning, "1 network partition detected", count: 1,
                detail: ["Netsplit detected between mon.b and mon.c"])
        }
        #expect(checks == expected)
    }

    @Test func `a cluster without daemons of a later release has no warning about them`() throws {
        let bench = try ServiceBench()
        var checks = HealthCheckMap()
        UnsupportedRelease.check(bench.services, &checks)
        #expect(checks.isEmpty)
    }
}
