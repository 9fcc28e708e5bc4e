import CephCluster
import CephEncoding
import CephMessages
import CephPlacement
import Consensus
import ConsensusTypes
import TestClusters
import Testing

@testable import CephCommands
@testable import MonitorServices

/// Tests the proposal interval, during which changes are batched.
@Suite struct VersionPaceTests {
    private func delays(of pace: VersionPace, _ options: MonitorOptions = MonitorOptions()) -> [Duration] {
        let tunables = MonitorTunables(options)
        return [0, 500, 5000].map {
            pace.delay(at: .seconds(10) + .milliseconds($0), tunables, isAdaptive: true)
        }
    }

    private func pace(took: Duration = .zero, cost: Duration) -> VersionPace {
        var pace = VersionPace()
        pace.begin(at: .seconds(10) - took)
        pace.published(at: .seconds(10), cost: cost)
        return pace
    }

    @Test func `A cheap version is followed by the next without delay`() {
        #expect(delays(of: pace(cost: .microseconds(300))) == [.zero, .zero, .zero])
    }

    @Test func `The interval grows with the cost, up to Ceph's one second`() {
        #expect(
            delays(of: pace(cost: .milliseconds(600)))
                == [.milliseconds(600), .milliseconds(100), .milliseconds(30)])
        let slow = pace(took: .seconds(40), cost: .zero)
        #expect(delays(of: slow) == [.seconds(1), .milliseconds(500), .milliseconds(50)])
    }

    @Test func `An explicitly configured interval is used`() throws {
        var options = MonitorOptions()
        try options.set("paxos_propose_interval", to: "2", at: .file)
        #expect(
            delays(of: pace(cost: .zero), options)
                == [.seconds(2), .milliseconds(1500), .milliseconds(50)])
        try options.set("paxos_min_wait", to: "0.2", at: .file)
        #expect(delays(of: pace(cost: .zero), options)[2] == .milliseconds(200))
    }

    @Test func `Commands in a small cluster do not wait, and simultaneous ones share an epoch`()
        throws
    {
        let (monitor, environment) = try StubMonitor.newCluster()
        _ = try monitor.ask("osd set", ["key": "noout"])
        let (time, epoch) = (environment.monotonicTime, monitor.services.osdMaps.committed.epoch)
        for key in ["noin", "noup", "nodown"] { _ = try monitor.ask("osd set", ["key": .string(key)]) }
        #expect(environment.monotonicTime == time)
        #expect(monitor.services.osdMaps.committed.epoch == epoch + 3)
        let session = Session(connection: ConnectionID(1), name: EntityName(.client, 1))
        session.caps = .allowAll
        var answers = 0
        for key in ["noin", "noup", "nodown"] {
            monitor.execute(CommandArguments(prefix: "osd unset", ["key": .string(key)]), session: session) {
                if $0.code == 0 { answers += 1 }
            }
        }
        try environment.completeWrites()
        #expect(answers == 3 && environment.monotonicTime == time)
        // The first command is already being committed when the others arrive.
        #expect(monitor.services.osdMaps.committed.epoch == epoch + 5)
    }
}
