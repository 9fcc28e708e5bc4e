import CephCluster
import CephCommon
import CephEncoding
import ConsensusTypes
import MonitorHarness
import MonitorStore
import NIOCore
import TestClusters
import Testing

@testable import CephCommands
@testable import Monitor
@testable import MonitorServices

/// The expected messages are those of ceph-mon 16.2.15.
@Suite struct HealthServiceTests {
    private let code = "AUTH_INSECURE_GLOBAL_ID_RECLAIM_ALLOWED"
    private let monitor: Monitor
    private let environment: TestEnvironment
    init() throws {
        (monitor, environment) = try TestEnvironment.newCluster()
        try environment.advance(by: .seconds(20))
    }

    private func ask(_ prefix: String, _ arguments: [String: CommandValue] = [:]) throws -> String {
        let answer = try monitor.ask(prefix, arguments)
        return "\(answer.code) \(answer.status)"
    }
    private var health: String {
        get throws { String(buffer: try monitor.ask("health").output) }
    }

    @Test func `a monitor raises and stores its own health checks`() throws {
        #expect(try health == "HEALTH_WARN mon is allowing insecure global_id reclaim\n")
        let stored = try #require(environment.memory.value(of: StoreKey("health", "quorum")))
        #expect(try QuorumHealth.decode(from: stored).checks[0]?.checks[code]?.count == 1)
        let again = try TestEnvironment.start(environment)
        #expect(String(buffer: try again.ask("health").output) == (try health))
    }

    @Test func `mutes hide a check until they expire`() throws {
        #expect(
            try ask("health mute", ["code": .string("NOPE")])
                == "-2 health alert NOPE is not currently raised")
        #expect(try ask("health mute", ["code": .string(code), "ttl": .string("1h")]) == "0 ")
        try environment.advance(by: .seconds(1))
        #expect(try health == "HEALTH_OK (muted: \(code)(59m))\n")
        try environment.advance(by: .seconds(3700))
        #expect(try health == "HEALTH_WARN mon is allowing insecure global_id reclaim\n")
        #expect(try ask("health mute", ["code": .string("ANY"), "sticky": .bool(true)]) == "0 ")
        try environment.advance(by: .seconds(60))
        #expect(try health.hasSuffix("; (muted: ANY)\n"))
        #expect(try ask("health unmute") == "0 ")
        #expect(monitor.services.health.mutes.isEmpty)
    }

    @Test(arguments: [
        ("0s", "timespan = 0"), ("", "timespan = 0"), ("h", "expected digit"), ("-5s", "expected digit"),
        ("5M", "unrecogized unit 'M'"), ("1.5h", "unexpected trailing '.5h'"),
        (
            "99999999999999999999s",
            "The option value '99999999999999999999' seems to be invalid"
        ),
    ])
    func `invalid durations are rejected`(text: String, reason: String) throws {
        #expect(
            try ask("health mute", ["code": .string(code), "ttl": .string(text)])
                == "-22 invalid duration: \(text) (\(reason))")
    }

    @Test(arguments: [("90", 90), ("1h 30m", 5400), ("1hour", 3600), ("3mo", 7_776_000), ("1h30", 3630)])
    func `durations are parsed in their common formats`(text: String, seconds: Int64) throws {
        #expect(try Timespan.seconds(text) == seconds)
    }

    @Test func `options determine which checks a monitor runs`() throws {
        let options = MonitorOptions([
            "auth_allow_insecure_global_id_reclaim": "false", "mon_osd_down_out_interval": "0",
        ])
        let (monitor, environment) = try TestEnvironment.newCluster(options: options)
        try environment.advance(by: .seconds(10))
        let answer = try monitor.ask("health", ["detail": .string("detail")])
        #expect(
            String(buffer: answer.output) == """
                HEALTH_WARN mon a has mon_osd_down_out_interval set to 0
                [WRN] OSD_NO_DOWN_OUT_INTERVAL: mon a has mon_osd_down_out_interval set to 0
                    mon.a has mon_osd_down_out_interval set to 0

                """)
    }

    @Test(arguments: [CephRelease.reef, .tentacle])
    func `since 20.2 only the clearing of a muted check is logged`(release: CephRelease) throws {
        let (monitor, environment) = try TestEnvironment.newCluster(release: release)
        for command in [
            #"{"prefix":"health mute","code":"OSDMAP_FLAGS","sticky":true}"#,
            #"{"prefix":"osd set","key":"noout"}"#, #"{"prefix":"osd unset","key":"noout"}"#,
        ] {
            try #require(try monitor.ask(json: command).code == 0)
            try environment.advance(by: .seconds(6))
        }
        let lines = environment.clusterLog.map(\.message).filter { $0.contains("OSDMAP_FLAGS") }
        #expect(lines.contains { $0.hasPrefix("Health check cleared") })
        #expect(lines.contains { $0.hasPrefix("Health check failed") } == (release == .reef))
    }

    @Test func `a failed check is written to the cluster log`() throws {
        try environment.advance(by: .seconds(10))
        #expect(
            environment.clusterLog.contains {
                $0.message == "Health check failed: mon is allowing insecure global_id reclaim (\(code))"
            })
    }
}
