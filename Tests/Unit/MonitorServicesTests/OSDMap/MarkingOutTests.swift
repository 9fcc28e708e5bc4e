import CephPlacement
import TestClusters
import Testing

@testable import CephCommands
@testable import MonitorServices

/// Tests the automatic marking out of OSDs that stay down.
@Suite struct MarkingOutTests {
    /// The OSDs that are out after these have been down for a while.
    static func out(
        after down: [Int32], of osds: Int32 = 8, settings: [String: String] = [:], flagged: [Int32] = []
    ) throws -> [Int32] {
        let all = ["mon_osd_down_out_interval": "10"].merging(settings) { $1 }
        let world = try OSDCluster(osds: osds, settings: all)
        func names(_ osds: [Int32]) -> CommandValue { .strings(osds.map { "osd.\($0)" }) }
        if !flagged.isEmpty { _ = try world.monitor.ask("osd add-noout", ["ids": names(flagged)]) }
        _ = try world.monitor.ask("osd down", ["ids": names(down)])
        try world.environment.advance(by: .seconds(5))
        #expect(world.map.upOSDCount == Int(osds) - down.count && world.map.inOSDCount == Int(osds))
        try world.environment.advance(by: .seconds(25))
        return world.map.osdNumbers.filter { world.map.isOut($0) }
    }

    @Test func `an OSD that stays down is marked out, and its neighbours stay in`() throws {
        #expect(try Self.out(after: [3]) == [3])
    }

    @Test func `no more OSDs are marked out once a quarter of them are out`() throws {
        #expect(try Self.out(after: [1, 2, 4, 5, 7]) == [1, 2, 4])
    }

    @Test func `an OSD with a noout flag stays in`() throws {
        #expect(try Self.out(after: [2, 3], flagged: [2]) == [3])
    }

    @Test func `a subtree that is entirely down stays in`() throws {
        #expect(try Self.out(after: [2, 3], settings: ["mon_osd_down_out_subtree_limit": "host"]) == [])
    }
}
