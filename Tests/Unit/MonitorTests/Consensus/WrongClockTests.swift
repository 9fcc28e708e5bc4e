import CephAuth
import CephCluster
import CephCommon
import CephEncoding
import CephPlacement
import Consensus
import ConsensusTypes
import NIOCore
import TestClusters
import Testing

@testable import CephCommands
@testable import Monitor
@testable import MonitorServices

@Suite struct WrongClockTests {
    private let quorum: SteppedQuorum
    private var leader: Monitor { quorum.monitors[0] }
    private var checks: CephMap<String, HealthCheck> {
        leader.services.health.report.checks.checks
    }

    init() throws { quorum = try SteppedQuorum(settings: [:]) }

    private func shiftClocks(of ranks: [Int], days: Int) {
        for rank in ranks {
            quorum.environments[rank].now = quorum.environments[rank].now.advanced(by: .seconds(days * 86400))
        }
    }

    @Test(arguments: [0, 2])
    func `a monitor whose clocks stood still serves no old value`(rank: Int) throws {
        try quorum.run("config-key set", ["key": "k", "val": "old"])
        (quorum.frozen, quorum.isolated) = (rank, rank)
        try quorum.advance(seconds: 3)
        var replies: [CommandReply] = []
        func ask(_ monitor: Monitor, _ prefix: String, _ arguments: [String: CommandValue]) {
            monitor.execute(CommandArguments(prefix: prefix, arguments), session: .localAdministrator) {
                replies.append($0)
            }
        }
        ask(quorum.monitors[rank == 0 ? 1 : 0], "config-key set", ["key": "k", "val": "new"])
        try quorum.advance(seconds: 2)
        try #require(replies.popLast()?.code == 0)
        ask(quorum.monitors[rank], "config-key get", ["key": "k"])
        (quorum.frozen, quorum.isolated) = (nil, nil)
        try quorum.advance(seconds: 15)
        #expect(replies.map { String(buffer: $0.output) } == ["new"])
    }

    @Test func `a deposed leader refuses no write because of its old state`() throws {
        (quorum.frozen, quorum.isolated) = (0, 0)
        try quorum.advance(seconds: 3)
        var codes: [Int32] = []
        for (rank, prefix) in [(1, "osd crush add-bucket"), (0, "osd crush rename-bucket")] {
            let arguments = CommandArguments(
                prefix: prefix, ["name": "x", "type": "host", "srcname": "x", "dstname": "y"])
            quorum.monitors[rank].execute(arguments, session: .localAdministrator) { codes.append($0.code) }
            try quorum.advance(seconds: 2)
        }
        (quorum.frozen, quorum.isolated) = (nil, nil)
        try quorum.advance(seconds: 15)
        #expect(codes == [0, 0])
    }

    @Test(arguments: [nil, 2] as [Int?])
    func `without a majority of agreeing clocks, keys and blocklist entries expire by the leader's`(
        missing: Int?
    )
        throws
    {
        quorum.isolated = missing
        try quorum.run("osd blocklist", ["blocklistop": "add", "addr": "192.0.2.1:0/1"])
        let keys = leader.services.auth.state.keys.rotatingSecrets
        shiftClocks(of: [0], days: 1)
        shiftClocks(of: [2], days: -1)
        try quorum.advance(seconds: 15)
        #expect(leader.services.auth.state.keys.rotatingSecrets != keys)
        #expect(leader.osdMap.blocklist.isEmpty)
    }

    @Test(arguments: [0, 0.2])
    func `a leader that is a day ahead lets no key, blocklist entry or mute expire`(peonsDifferBy: Double)
        throws
    {
        try quorum.run("osd blocklist", ["blocklistop": "add", "addr": "192.0.2.1:0/1"])
        try quorum.run("health mute", ["code": "X", "ttl": "1h", "sticky": .bool(true)])
        let keys = leader.services.auth.state.keys.rotatingSecrets
        shiftClocks(of: [0], days: 1)
        // A measurement over a slow link is this far off.
        quorum.environments[2].now = quorum.environments[2].now.advanced(by: .seconds(peonsDifferBy))
        try quorum.advance(seconds: 10)
        leader.turn { leader.member.startElection() }
        try quorum.advance(seconds: 15)
        #expect(leader.services.auth.state.keys.rotatingSecrets == keys)
        #expect(leader.osdMap.blocklist.count == 1 && leader.services.health.mutes.count == 1)
        let named = peonsDifferBy == 0 ? "mon.a" : "mon.b, mon.c"
        #expect(checks["MON_CLOCK_SKEW"]?.summary == "clock skew detected on \(named)")
    }

    @Test func `a blocklist entry of a leader that is a day behind outlasts the correction of its clock`()
        throws
    {
        shiftClocks(of: [0], days: -1)
        try quorum.run("osd blocklist", ["blocklistop": "add", "addr": "192.0.2.1:0/1"])
        shiftClocks(of: [0], days: 1)
        try quorum.advance(seconds: 15)
        #expect(leader.osdMap.blocklist.count == 1)
    }

    @Test func `keys from the future are reported, and tickets use the key that all daemons have`() throws {
        let auth = leader.services.auth
        let known = try #require(auth.state.keys.rotatingSecrets[EntityType.osd.rawValue])
        for days in [1, -1] {
            shiftClocks(of: [0, 1, 2], days: days)
            try quorum.advance(seconds: 20)
        }
        let chosen = try #require(
            auth.keyServer?.serviceSecret(.osd, now: leader.environment.now, policy: auth.policy))
        #expect(known.secrets.contains(chosen.id))
        #expect(checks.contains("AUTH_KEYS_FROM_FUTURE"))
    }
}
