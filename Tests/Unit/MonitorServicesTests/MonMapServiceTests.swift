import CephCluster
import CephEncoding
import CephMessages
import CephPlacement
import NIOCore
import TestClusters
import Testing

@testable import CephCommands
@testable import MonitorServices

@Suite struct MonMapServiceTests {
    private let cluster: OSDCluster
    private var monitor: StubMonitor { cluster.monitor }

    init() throws {
        cluster = try OSDCluster(osds: 0, release: .tentacle)
        try monitor.run("mon add", ["name": "b", "addr": "127.0.0.2"])
    }

    @Test func `a monitor with only the old port gets the new one too`() throws {
        try monitor.run("mon set-addrs", ["name": "b", "addrs": "v1:127.0.0.2:6789"])
        try monitor.run("mon enable-msgr2")
        #expect(
            monitor.monmap.monitors["b"]?.publicAddresses
                == EntityAddressVector("[v2:127.0.0.2:3300,v1:127.0.0.2:6789]"))
    }

    @Test func `an address needs a port`() throws {
        #expect(
            try monitor.refusal("mon set-addrs", ["name": "b", "addrs": "v2:127.0.0.2:0"])?.contains(
                "non-zero port") == true)
    }

    @Test func `disallowing a leader twice changes nothing`() throws {
        try monitor.run("mon set election_strategy", ["strategy": "disallow"])
        try monitor.run("mon add disallowed_leader", ["name": "b"])
        #expect(try monitor.run("mon add disallowed_leader", ["name": "b"]) == "mon.b is already disallowed")
    }

    @Test func `a monitor that joins at another's address replaces it`() throws {
        let addresses = try #require(monitor.monmap.monitors["b"]?.publicAddresses)
        let peer = cluster.session(EntityName(.mon, 1), addresses)
        try cluster.tell(
            MMonJoin(fsid: monitor.monmap.fsid, name: "x", addresses: EntityAddressVector()), from: peer)
        try cluster.tell(MMonJoin(fsid: monitor.monmap.fsid, name: "c", addresses: addresses), from: peer)
        #expect(monitor.monmap.monitors.keys == ["a", "c"])
    }
}
