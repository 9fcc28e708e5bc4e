import CephCluster
import CephEncoding
import MonitorHarness
import Testing

@testable import CephCommands
@testable import Consensus
@testable import Monitor
@testable import MonitorServices

@Suite struct StretchSitesTests {
    /// `a` and `b` in `west`, `c` and `d` in `east`, and the tiebreaker `e` in a third location.
    private let map: MonMap = {
        var map = MonMap()
        map.persistentFeatures = .supported
        for (name, site) in [("a", "west"), ("b", "west"), ("c", "east"), ("d", "east"), ("e", "third")] {
            map.add(
                MonInfo(
                    name: name, publicAddresses: EntityAddressVector(), crushLocation: ["datacenter": site]))
        }
        map.stretchModeEnabled = true
        map.tiebreakerMonitor = "e"
        return map
    }()

    private func sites(_ quorum: Set<Int>) -> StretchSites {
        StretchSites(monmap: map, quorum: quorum, siteType: "datacenter")
    }

    @Test func `a site is silent once none of its monitors is in the quorum`() {
        #expect(sites([0, 1, 2, 3, 4]).silent.isEmpty)
        #expect(sites([1, 2, 3]).silent.isEmpty)
        #expect(sites([2, 3, 4]).silent == ["west": ["a", "b"]])
        #expect(sites([2, 3, 4]).present == ["east"])
    }

    @Test func `the tiebreaker's location is not a site`() {
        #expect(sites([0, 1, 2, 3]).silent.isEmpty)
        #expect(sites([0, 1, 4]).present == ["west"])
    }

    @Test func `neither the tiebreaker nor a site that was lost may lead`() throws {
        let (monitor, _) = try TestEnvironment.newCluster()
        monitor.uncommittedMonMap = map
        #expect(monitor.member.elector.disallowed == [4])
        monitor.uncommittedMonMap.stretchMarkedDownMonitors = ["a", "b"]
        #expect(monitor.member.elector.disallowed == [0, 1, 4])
    }
}
