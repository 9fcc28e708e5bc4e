import CephEncoding
import CephPlacement
import TestClusters
import Testing

@testable import CephCommands
@testable import MonitorServices

@Suite struct PoolPriorityTests {
    @Test(arguments: [
        ([0, 5, 30, 55, 100], [nil, nil, 3, 5, 10]), ([0, -5, -30, -55, -100], [nil, nil, -3, -5, -10]),
        ([-4, 2, 4, 18, 36], [-4, nil, 1, 5, 10]), ([-36, -2, 2, 4], [-10, nil, 2, 4]),
        ([-10, 3, 10], [-10, 3, 10]),
    ])
    func `at startup, pool priorities of old clusters are scaled into the range that OSDs accept`(
        _ before: [Int64], _ after: [Int64?]
    ) throws {
        let world = try OSDCluster(osds: 3)
        let settings = ["debug_allow_any_pool_priority": "true", "osd_pool_default_pg_num": "1"]
        for (name, value) in settings {
            _ = try world.monitor.ask(
                "config set", ["who": "mon", "name": .string(name), "value": .string(value)])
        }
        for (index, priority) in before.enumerated() {
            let pool = CommandValue.string("p\(index)")
            #expect(try world.monitor.ask("osd pool create", ["pool": pool]).code == 0)
            let answer = try world.monitor.ask(
                "osd pool set", ["pool": pool, "var": "recovery_priority", "val": .string("\(priority)")])
            #expect(answer.code == 0, "\(answer.status)")
        }
        world.monitor.shutDown()

        let again = try StubMonitor.started(in: world.environment)
        try world.environment.advance(by: .seconds(10))
        let map = again.services.osdMaps.committed
        let key = try #require(PoolOptions.Key(name: "recovery_priority"))
        let found: [Int64?] = try before.indices.map { index in
            let number = try #require(map.pool(named: "p\(index)"))
            guard case .int(let value)? = map.pools[number]?.options[key] else { return nil }
            return value
        }
        #expect(found == after)
    }
}
