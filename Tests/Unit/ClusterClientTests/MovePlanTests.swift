import CephCluster
import CephEncoding
import Testing

@testable import ClusterClient

@Suite struct MovePlanTests {
    /// Monitors a, b and c at 10.0.0.1 to 10.0.0.3, all in quorum, with a as the leader.
    private var state: ObservedQuorum

    init() throws {
        var map = MonMap()
        for (index, name) in ["a", "b", "c"].enumerated() {
            let isAdded = map.add(
                MonInfo(name: name, publicAddresses: try Self.addresses("10.0.0.\(index + 1)")))
            try #require(isAdded)
        }
        state = ObservedQuorum(map: map, members: ["a", "b", "c"], leader: "a", cephMonitors: [])
    }

    private static func addresses(_ host: String) throws -> EntityAddressVector {
        try #require(EntityAddressVector("[v2:\(host):3300,v1:\(host):6789]"))
    }

    @Test func `A move to a network keeps host bits and ports, and moves the leader last`() throws {
        let plan = try MovePlan(["10.1.16.0/20"], state)
        #expect(plan.steps.map(\.name) == ["b", "c", "a"])
        #expect(plan.steps.map(\.new) == (try ["10.1.16.2", "10.1.16.3", "10.1.16.1"].map(Self.addresses)))
    }

    @Test func `Only named monitors whose address changes are moved`() throws {
        let plan = try MovePlan(["a=10.0.0.1", "c=fd00::3"], state)
        #expect(plan.steps.map(\.name) == ["c"])
        #expect(plan.steps.first?.new == (try Self.addresses("[fd00::3]")))
    }

    @Test(arguments: [
        (["a=10.0.0.2"], "mon.b has or would get that address"),
        (["a=10.0.0.2", "b=10.0.0.9"], "mon.b has or would get that address"),
        (["a=10.0.0.9", "b=10.0.0.9"], "has or would get that address"),
        (["d=10.0.0.9"], "mon.d does not exist"), (["a=10.0.0.8", "a=10.0.0.9"], "more than once"),
        (["a=nowhere"], "invalid address"), (["10.1.0.0"], "invalid destination"),
        (["10.1.0.0/32"], "invalid network"), (["fd00::/64"], "address family differs"),
    ])
    func `A conflicting or malformed destination is rejected`(_ destinations: [String], _ cause: String) {
        let error = #expect(throws: InvalidRequest.self) { try MovePlan(destinations, state) }
        #expect(error?.description.contains(cause) == true)
    }

    @Test func `No move is planned while a monitor is out of quorum`() {
        var state = state
        state.members = ["a", "b"]
        let error = #expect(throws: InvalidRequest.self) { try MovePlan(["10.1.0.0/24"], state) }
        #expect(error?.description.contains("out of quorum (mon.c)") == true)
    }

    @Test mutating func `A ceph-mon needs a restart, and keeps old addresses from staying open`() throws {
        #expect(try MovePlan(["10.1.0.0/24"], state).text(keepingOldFor: "7d").contains("unused for 7d"))
        state.cephMonitors = ["b"]
        let plan = try MovePlan(["10.1.0.0/24"], state)
        #expect(plan.steps.map(\.needsRestart) == [true, false, false])
        let text = plan.text(keepingOldFor: "7d")
        #expect(text.contains("mon.b: ceph-mon exits") && !text.contains("unused for"))
    }
}
