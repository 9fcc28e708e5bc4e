import CephCluster
import CephEncoding
import CephMessages
import ConsensusTypes
import MonitorHarness
import TestClusters
import Testing

@testable import CephCommands
@testable import Consensus
@testable import Monitor
@testable import MonitorServices

/// Tests the CRUSH locations of monitors, which define the sites of a stretch cluster.
@Suite struct MonitorLocationTests {
    private let monitor: Monitor
    private let environment: TestEnvironment
    init() throws { (monitor, environment) = try TestEnvironment.newCluster() }

    private func setLocation(_ site: String) throws {
        let answer = try monitor.ask(
            "mon set_location", ["name": "a", "args": .strings(["datacenter=\(site)"])])
        try #require(answer.code == 0, "\(answer.status)")
    }

    @Test func `a monitor's startup location applies until it is given another`() throws {
        try monitor.requestCrushLocation(["datacenter=east"])
        #expect(monitor.member.requestedLocation.isDue)
        try setLocation("east")
        #expect(!monitor.member.requestedLocation.isDue)
        try setLocation("west")
        #expect(
            !monitor.member.requestedLocation.isDue
                && monitor.monmap.monitors["a"]?.crushLocation == ["datacenter": "west"])
        try monitor.requestCrushLocation([])
        #expect(!monitor.member.requestedLocation.isDue)
    }

    private func join(_ change: (inout MMonJoin) -> Void) throws -> MonInfo? {
        var join = MMonJoin(
            fsid: monitor.monmap.fsid, name: "b",
            addresses: try #require(EntityAddressVector("[v2:127.0.0.2:3300/0,v1:127.0.0.2:6789/0]")))
        change(&join)
        let session = Session(
            connection: ConnectionID(9), name: EntityName(.mon, -1), addresses: join.addresses)
        session.authName = AuthEntityName(.mon, "")
        session.caps = .allowAll
        session.isAuthenticated = true
        monitor.sessionOpened(session)
        monitor.receive(MessageEnvelope(join, tid: 1), on: session.connection)
        try environment.advance(by: .seconds(1))
        return monitor.monmap.monitors["b"]
    }

    @Test func `a monitor cannot join a stretch cluster without a location`() throws {
        monitor.uncommittedMonMap.stretchModeEnabled = true
        #expect(try join { _ in } == nil)
        let joined = try join { $0.crushLocation = ["datacenter": "west"] }
        #expect(joined?.crushLocation == ["datacenter": "west"])
    }
}
