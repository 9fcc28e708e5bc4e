import CephCluster
import CephEncoding
import CephMessages
import Consensus
import TestClusters
import Testing

@testable import CephCommands
@testable import Monitor
@testable import MonitorServices

@Suite struct QuorumChangeTests {
    private func startManager(in quorum: SteppedQuorum) -> () -> Void {
        let (monitor, session) = (
            quorum.monitors[1], quorum.connect(EntityName(.mgr, 7), at: EntityAddressVector(), to: 1)
        )
        return {
            monitor.receive(
                MessageEnvelope(MMgrBeacon(gid: 7, name: "x", fsid: monitor.monmap.fsid)),
                on: session.connection)
        }
    }

    @Test func `a dead manager is dropped although elections keep coming`() throws {
        let quorum = try SteppedQuorum(settings: [:])
        let leader = quorum.monitors[0]
        startManager(in: quorum)()
        var active: [UInt64] = []
        for _ in 0..<6 {
            try quorum.advance(seconds: 9)
            active.append(leader.mgrMap.activeGID)
            leader.turn { leader.member.startElection() }
        }
        #expect(active.prefix(3) == [7, 7, 7] && active.last == 0)
    }

    /// The log's summary recognizes only the last 50 lines as duplicates.
    @Test(arguments: [nil, 0, 1], [MMonPaxos.Op.begin, .accept, .commit])
    func `the monitors' own log lines are committed once, wherever an election interrupts them`(
        absent: Int?, lost: MMonPaxos.Op
    ) throws {
        let quorum = try SteppedQuorum(settings: [:])
        let lines = quorum.monitors.map { monitor in (0..<70).map { "line of \(monitor.name): \($0)" } }
        quorum.loses = { ($0 as? MMonPaxos)?.op == lost }
        for (monitor, lines) in zip(quorum.monitors, lines) {
            monitor.turn { for line in lines { monitor.clusterLog(.info, line) } }
        }
        try quorum.advance(seconds: 1)
        (quorum.isolated, quorum.loses) = (absent, { _ in false })
        for _ in 0..<2 {
            quorum.monitors[2].turn { quorum.monitors[2].member.startElection() }
            try quorum.advance(seconds: 8)
            quorum.isolated = nil
        }
        for environment in quorum.environments {
            let logged = environment.clusterLog.map(\.message).filter { $0.hasPrefix("line of ") }
            #expect(logged.count == 210 && Set(logged) == Set(lines.joined()))
        }
    }

    @Test func `a returning leader does not miss the beacons that another leader has received`() throws {
        let quorum = try SteppedQuorum(settings: [:])
        let beacon = startManager(in: quorum)
        beacon()
        try quorum.advance(seconds: 25)
        quorum.isolated = 0
        try quorum.advance(seconds: 5)
        beacon()
        quorum.isolated = nil
        try quorum.advance(seconds: 28)
        #expect(quorum.monitors[0].isLeader && quorum.monitors[0].mgrMap.activeGID == 7)
    }

    @Test func `a quorum with Ceph's timers does not wait for a member that is copying a store`() throws {
        let quorum = try SteppedQuorum(settings: ["mon_short_lease": "0"])
        try quorum.rebuild(2, with: quorum.monitors[0].monmap)
        try quorum.advance(seconds: 7)
        #expect(quorum.monitors[0].quorum == [0, 1])
    }

    @Test(arguments: [false, true])
    func `a monitor with an injected monmap can copy a store`(isKnownToPeers: Bool) throws {
        let quorum = try SteppedQuorum(settings: [:])
        var map = quorum.monitors[0].monmap
        map.epoch += 1
        for monitor in quorum.monitors where isKnownToPeers { _ = monitor.member.adopt(map) }
        try quorum.rebuild(2, with: map)
        try quorum.advance(seconds: 15)
        #expect(quorum.environments[2].failure?.contains("rebuilt") == true)
    }
}
