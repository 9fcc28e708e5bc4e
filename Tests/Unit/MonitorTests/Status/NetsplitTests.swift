import CephCluster
import CephCommon
import CephEncoding
import MonitorHarness
import TestClusters
import Testing

@testable import CephCommands
@testable import Consensus
@testable import Monitor
@testable import MonitorServices

@Suite struct NetsplitTests {
    private func descriptions(_ pairs: [(String, String)], _ places: [String: String?]) -> [String] {
        Netsplits(
            pairs: pairs.map { MonitorPair($0.0, $0.1) }, locations: places.map { ($0.key, $0.value) }
        ).descriptions
    }

    /// Builds a tracker from each monitor's view of its connections, by rank.
    private func tracker(_ views: [Int32: [Int32: Bool]]) -> ConnectionTracker {
        var all = ConnectionTracker(rank: 0)
        for (rank, peers) in views.sorted(by: { $0.key < $1.key }) {
            var one = ConnectionTracker(rank: rank)
            for (peer, isAlive) in peers {
                _ = isAlive ? one.reportAlive(peer, seconds: 1) : one.reportDead(peer, seconds: 1)
            }
            if rank == 0 { all = one } else { all.receive(one) }
        }
        return all
    }

    @Test func `a netsplit is reported for monitors that others can reach, not for those that are down`() {
        let split = tracker([
            0: [1: true, 2: true], 1: [0: true, 2: false], 2: [0: true, 1: false],
        ])
        #expect(split.separatedPairs(without: []).map { [$0.0, $0.1] } == [[1, 2]])
        #expect(split.separatedPairs(without: [2]).isEmpty)
        // One side is enough: the other may not have noticed yet.
        let noticed = tracker([0: [1: true, 2: true], 1: [0: true, 2: false], 2: [0: true, 1: true]])
        #expect(noticed.separatedPairs(without: []).isEmpty)
    }

    @Test func `a netsplit between two locations is reported if it separates all of their monitors`() {
        let places: [String: String?] = ["a": "dc1", "b": "dc1", "c": "dc2", "d": "dc2", "e": "dc3"]
        let all = [("a", "c"), ("a", "d"), ("c", "b"), ("b", "d")]
        #expect(descriptions(all, places) == ["dc1 and dc2"])
        #expect(
            descriptions(Array(all.dropLast()), places)
                == ["mon.a and mon.c", "mon.a and mon.d", "mon.b and mon.c"])
        #expect(descriptions([("a", "b")], places) == ["mon.a and mon.b"])
        #expect(descriptions([("a", "x")], ["a": "dc1", "x": nil]) == ["mon.a and mon.x"])
    }

    @Test func `a partition is reported once it has lasted`() throws {
        let (monitor, environment) = try TestEnvironment.newCluster()
        for name in ["b", "c"] {
            monitor.uncommittedMonMap.add(MonInfo(name: name, publicAddresses: EntityAddressVector()))
        }
        monitor.uncommittedMonMap.minMonRelease = .tentacle
        monitor.uncommittedMonMap.strategy = .connectivity
        monitor.member.elector.tracker = tracker([
            0: [1: true, 2: true], 1: [0: true, 2: false], 2: [0: true, 1: false],
        ])
        let health = monitor.services.health
        func look() -> HealthCheck? {
            var checks = HealthCheckMap()
            health.checkNetsplits(&checks, down: [])
            return checks.checks["MON_NETSPLIT"]
        }
        #expect(look() == nil)
        environment.monotonicTime += .seconds(10)
        #expect(look()?.summary == "1 network partition detected")
        let names = monitor.monmap.ranks[1...2].sorted()
        #expect(look()?.detail == ["Netsplit detected between mon.\(names[0]) and mon.\(names[1])"])
    }
}
