import CephCommon
import CephEncoding
import CephPlacement
import Testing

@testable import CephCommands
@testable import MonitorServices

/// Tests hierarchies that only an imported CRUSH map can have.
@Suite struct CrushTreeTests {
    @Test func `Devices are sorted by class and id, buckets by name, and none is missing`() throws {
        let map = try CrushMap(
            text: """
                device 2 osd.2 class ssd
                device 10 osd.10 class hdd
                device 9 osd.9 class hdd
                device 0 osd.0
                type 0 osd
                type 1 host
                type 11 root
                host osd. { alg straw2 hash 0 item osd.0 weight 1 }
                host b { alg straw2 hash 0 item osd.2 weight 1 item osd.10 weight 1 item osd.9 weight 1 }
                root default { alg straw2 hash 0 item osd. item osd.0 weight 1 item b }

                """)
        let tree = CrushTree(map, roots: map.nonShadowRoots)
        #expect(
            tree.nodes.map { tree.title(of: $0) } == [
                "root default", "    host b", "        osd.9", "        osd.10", "        osd.2",
                "    host osd.", "        osd.0", "    osd.0",
            ])
    }

    /// Each of 70 levels contains both buckets below it, so there are 2^70 paths to the OSD.
    @Test func `Printing a hierarchy with exponentially many paths terminates`() throws {
        var text = "device 0 osd.0\ntype 0 osd\n"
        for level in 1...70 { text += "type \(level) level\(level)\n" }
        text += "level1 a1 { alg straw2 hash 0 item osd.0 weight 1 }\n"
        text += "level1 b1 { alg straw2 hash 0 item osd.0 weight 1 }\n"
        for level in 2...70 {
            for name in ["a", "b"] {
                text += "level\(level) \(name)\(level) { alg straw2 hash 0 "
                text += "item a\(level - 1) weight 1 item b\(level - 1) weight 1 }\n"
            }
        }
        let crush = try CrushMap(text: text)
        #expect(CrushTree(crush, roots: crush.nonShadowRoots).nodes.count < 100_000)
        var map = OSDMap()
        map.crush = crush
        map.setMaxOSD(1)
        map.osdStates[0] = .exists
        map.osdWeights[0] = OSDWeight.in
        #expect(map.healthChecks().checks["OSD_DOWN"]?.count == 1)
        #expect(map.healthChecks().checks["OSD_LEVEL70_DOWN"]?.count == 1)
    }

    @Test func `The search for down buckets ends at the first bucket of the highest type`() throws {
        var map = OSDMap()
        map.crush = try CrushMap(
            text: """
                device 0 osd.0
                type 0 osd
                type 1 host
                type 11 root
                host used { alg straw2 hash 0 item osd.0 weight 1 }
                host empty { alg straw2 hash 0 }
                root inner { alg straw2 hash 0 item used }
                root outer { alg straw2 hash 0 item empty item inner }

                """)
        map.setMaxOSD(1)
        map.osdStates[0] = .exists
        map.osdWeights[0] = OSDWeight.in
        let checks = map.healthChecks().checks
        #expect(checks["OSD_HOST_DOWN"]?.summary == "1 host (1 osds) down")
        #expect(checks["OSD_ROOT_DOWN"]?.detail == ["root inner (1 osds) is down"])
    }
}
