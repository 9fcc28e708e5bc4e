import CephEncoding
import CephPlacement
import TestClusters
import Testing

@testable import CephCommands
@testable import MonitorServices

/// Tests CRUSH maps and rules that would crash or hang OSDs and clients.
@Suite struct CrushSmokeTests {
    private let monitor: StubMonitor
    private let environment: TestEnvironment
    init() throws { (monitor, environment) = try StubMonitor.newCluster() }

    /// A root (-1) with `devices` devices, and a rule that makes `tries` attempts for each.
    private func map(devices: Int = 2, tries: Int = 50) throws -> CrushMap {
        try CrushMap(
            text: """
                \((0..<devices).map { "device \($0) osd.\($0)\n" }.joined())
                type 0 osd
                type 1 root
                root top { id -1 alg straw2 hash 0 \((0..<devices).map { "item osd.\($0) weight 1 " }.joined()) }
                rule spread {
                    id 0 type replicated
                    step set_choose_tries \(tries) step take top step choose firstn 0 type osd step emit
                }
                """)
    }

    private func map(withItem item: Int32) throws -> CrushMap {
        var crush = try map()
        crush.buckets[0]?.items[1] = item
        return crush
    }

    private func set(_ crush: CrushMap) throws -> (code: Int32, status: String) {
        let before = monitor.services.osdMaps.committed.epoch
        let answer = try monitor.ask("osd setcrushmap", input: CephEncoder.encode(crush))
        #expect((monitor.services.osdMaps.committed.epoch > before) == (answer.code == 0))
        return (answer.code, answer.status)
    }

    private func turnTest(_ value: CommandValue) throws {
        let answer = try monitor.ask(
            "config set", ["who": "mon", "name": "mon_osd_crush_smoke_test", "value": value])
        try #require(answer.code == 0, "\(answer.status)")
    }

    @Test func `a rule that finds too few devices but gives up quickly is accepted`() throws {
        #expect(try set(map()).code == 0)
    }

    @Test func `a rule that never gives up is refused`() throws {
        let answer = try set(map(tries: 2_000_000_000))
        #expect(answer.code == -110)
        #expect(answer.status.contains("rule spread takes too long to find 3 devices"))
    }

    @Test(arguments: [
        (-1, "bucket top is below itself"), (-7, "bucket top contains bucket -7, which does not exist"),
    ])
    func `a broken hierarchy is refused, and the bucket is named`(item: Int32, words: String) throws {
        let answer = try set(map(withItem: item))
        #expect(answer.code == -22)
        #expect(answer.status.contains(words), "\(answer.status)")
    }

    @Test func `a rule is tested with the number of devices that it must find`() throws {
        let crush = try map(devices: 4, tries: 2_000_000_000)
        #expect(crush.smokeTest([(0, 4)], effort: 100_000) == nil)
        #expect(crush.smokeTest([(0, 5)], effort: 100_000) == .endless(rule: 0, devices: 5))
    }

    @Test func `a pool size that would make its rule search endlessly is rejected`() throws {
        try #require(try set(map(devices: 3, tries: 2_000_000_000)).code == 0)
        let made = try monitor.ask("osd pool create", ["pool": "p", "pg_num": .int(1), "size": .int(3)])
        try #require(made.code == 0, "\(made.status)")
        let grown = try monitor.ask("osd pool set", ["pool": "p", "var": "size", "val": "4"])
        #expect(grown.code == -110, "\(grown.status)")
        #expect(monitor.services.osdMaps.committed.pools.values.map(\.size) == [3])
    }

    @Test func `no pool is created on a broken hierarchy that was accepted earlier`() throws {
        try turnTest("false")
        try #require(try set(map(withItem: -7)).code == 0)
        try turnTest("true")
        let made = try monitor.ask("osd pool create", ["pool": "p", "pg_num": .int(1)])
        #expect(made.status.contains("which does not exist"))
    }

    @Test func `a wide MSR rule is accepted before its hosts exist`() throws {
        let crush = try CrushMap(
            text: """
                \((0..<3).map { "device \($0) osd.\($0)\n" }.joined())
                type 0 osd
                type 1 host
                type 2 root
                host only { id -1 alg straw2 hash 0 item osd.0 weight 1 item osd.1 weight 1 item osd.2 weight 1 }
                root top { id -2 alg straw2 hash 0 item only weight 3 }
                rule wide {
                    id 0 type msr_indep
                    step take top step choosemsr 16 type host step choosemsr 2 type osd step emit
                }
                """)
        #expect(crush.smokeTest([(0, 32)]) == nil)
        #expect(crush.smokeTest([(0, 32)], effort: 1 << 20) != nil, "the rule is costly")
    }

    @Test func `a bucket with two parents is not a cycle`() throws {
        let crush = try CrushMap(
            text: """
                device 0 osd.0
                type 0 osd
                type 1 host
                type 2 root
                host shared { id -1 alg straw2 hash 0 item osd.0 weight 1 }
                root east { id -2 alg straw2 hash 0 item shared weight 1 }
                root west { id -3 alg straw2 hash 0 item shared weight 1 }
                rule both {
                    id 0 type replicated
                    step take east step chooseleaf firstn 1 type host step emit
                    step take west step chooseleaf firstn 1 type host step emit
                }
                """)
        #expect(crush.smokeTest([(0, 2)]) == nil)
    }
}
