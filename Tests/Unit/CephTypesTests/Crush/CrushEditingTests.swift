import CephCommon
import CephEncoding
import CephPlacement
import Foundation
import NIOCore
import Testing

/// Compares edits to a map with crushtool's.
@Suite(.enabled(if: CrushTool.installed != nil, "crushtool is not installed"))
struct CrushEditingTests {
    /// A map with classes and weight sets, and only straw2 buckets.
    private static let text = """
        tunable choose_local_tries 0
        tunable choose_local_fallback_tries 0
        tunable choose_total_tries 50
        tunable chooseleaf_descend_once 1
        tunable chooseleaf_vary_r 1
        tunable chooseleaf_stable 1
        tunable straw_calc_version 1
        tunable allowed_bucket_algs 54
        device 0 osd.0 class hdd
        device 1 osd.1 class ssd
        device 2 osd.2 class hdd
        device 3 osd.3 class ssd
        device 4 osd.4
        type 0 osd
        type 1 host
        type 2 rack
        type 3 root
        host a { id -2 alg straw2 item osd.0 weight 1 item osd.1 weight 2 }
        host b { id -3 alg straw2 item osd.2 weight 1.5 item osd.3 weight 0.5 }
        host c { id -4 alg straw2 item osd.4 weight 3 }
        rack r { id -5 alg straw2 item a item b }
        rack empty { id -6 alg straw2 }
        root root { id -1 alg straw2 item r item c }
        rule one { id 0 type replicated min_size 1 max_size 10 step take root step chooseleaf firstn 0 type host step emit }
        rule fast { id 1 type replicated min_size 1 max_size 10 step take root class ssd step choose firstn 0 type osd step emit }

        """

    private static let chooseArgs = """
        choose_args 18446744073709551615 {
          { bucket_id -1 weight_set [ [ 4 2 ] ] }
          { bucket_id -2 weight_set [ [ 1 1.5 ] ] }
          { bucket_id -3 weight_set [ [ 1 0.5 ] ] }
          { bucket_id -4 weight_set [ [ 2 ] ] }
          { bucket_id -5 weight_set [ [ 2.5 1.5 ] ] }
        }

        """

    /// The same with a second position.
    private static let twoPositions = chooseArgs.replacing(" ] ] }", with: " ] [ 1 1 ] ] }")
        .replacing(
            "{ bucket_id -4 weight_set [ [ 2 ] [ 1 1 ] ] }",
            with: "{ bucket_id -4 weight_set [ [ 2 ] [ 1 ] ] }")

    /// The maps to edit: straw2 with zero, one or two weight sets, and older algorithms.
    enum Variant: String, CaseIterable, Sendable {
        case straw2, weightSet, twoWeightSets, straw, list, oldStraw

        var text: String {
            switch self {
            case .straw2: CrushEditingTests.text
            case .weightSet: CrushEditingTests.text + CrushEditingTests.chooseArgs
            case .twoWeightSets: CrushEditingTests.text + CrushEditingTests.twoPositions
            case .straw, .list: CrushEditingTests.text.replacing("alg straw2", with: "alg \(rawValue)")
            case .oldStraw:
                CrushEditingTests.text.replacing("alg straw2", with: "alg straw")
                    .replacing("straw_calc_version 1", with: "straw_calc_version 0")
            }
        }
    }

    struct Edit: CustomTestStringConvertible, Sendable {
        let arguments: String
        let apply: @Sendable (inout CrushMap) throws -> Void
        var testDescription: String { arguments }

        init(_ arguments: String, _ apply: @escaping @Sendable (inout CrushMap) throws -> Void) {
            self.arguments = arguments
            self.apply = apply
        }
    }

    static let allEdits: [Edit] = [
        Edit("--add-item 5 2.5 osd.5 --loc host a --loc root root") {
            try $0.insertItem(5, weight: 2.5, name: "osd.5", at: ["host": "a", "root": "root"])
        },
        Edit("--add-item 7 1.0 osd.7 --loc host new --loc rack empty") {
            try $0.insertItem(7, weight: 1, name: "osd.7", at: ["host": "new", "rack": "empty"])
        },
        Edit("--update-item 0 4.0 osd.0 --loc host b --loc rack r --loc root root") {
            _ = try $0.updateItem(
                0, weight: 4, name: "osd.0", at: ["host": "b", "rack": "r", "root": "root"])
        },
        Edit("--update-item 0 4.0 osd.0 --loc host a --loc rack r --loc root root") {
            _ = try $0.updateItem(
                0, weight: 4, name: "osd.0", at: ["host": "a", "rack": "r", "root": "root"])
        },
        Edit("--remove-item osd.2") { try $0.removeItem(2) },
        Edit("--remove-item osd.4") { try $0.removeItem(4) },
        Edit("--remove-item empty") { try $0.removeItem(-6) },
        Edit("--reweight-item osd.1 7.25") { map in
            map.adjustWeight(of: 1, to: try CrushMap.fixedPoint(7.25))
        },
        Edit("--reweight") { try $0.reweight() },
        Edit("--rebuild-class-roots") { try $0.rebuildShadowTrees() },
        Edit("--add-bucket fresh host --loc rack empty") { map in
            let id = try map.addBucket(type: 1)
            map.itemNames[id] = "fresh"
            try map.moveBucket(id, to: ["rack": "empty"])
        },
        Edit("--move a --loc rack empty") { try $0.moveBucket(-2, to: ["rack": "empty"]) },
        Edit("--move r --loc root other") { try $0.moveBucket(-5, to: ["root": "other"]) },
        Edit("--create-simple-rule two root rack firstn") {
            try $0.addSimpleRule(named: "two", root: "root", failureDomain: "rack", isFirstN: true, type: 1)
        },
        Edit("--create-simple-rule three root osd indep") {
            try $0.addSimpleRule(named: "three", root: "root", failureDomain: "osd", isFirstN: false, type: 1)
        },
        Edit("--create-replicated-rule four root host --device-class hdd") {
            try $0.addSimpleRule(
                named: "four", root: "root", failureDomain: "host", deviceClass: "hdd", isFirstN: true,
                type: 1)
        },
        Edit("--remove-rule fast") { try $0.removeRule(1) },
    ]

    @Test("An edit gives crushtool's map", arguments: allEdits, Variant.allCases)
    func editsAsCrushtool(_ edit: Edit, variant: Variant) throws {
        let tool = try ToolDirectory(#require(CrushTool.installed))
        defer { tool.remove() }
        var map = try CrushMap(text: variant.text)
        try tool.write(map.encoded(), to: "map.bin")
        let arguments =
            ["-i", "map.bin", "-o", "edited.bin"] + edit.arguments.split(separator: " ").map(String.init)
        let status = try tool.run(arguments).status
        // crushtool crashes with memory corruption if a list bucket loses an item or a new bucket gets two
        // weight sets. In those cases the edit only has to succeed.
        let abort = 128 + SIGABRT
        let segmentationFault = 128 + SIGSEGV
        if status == abort || status == segmentationFault { return try edit.apply(&map) }
        try #require(status == 0)
        let expected = try CrushMap.decode(from: try tool.read("edited.bin"))
        try edit.apply(&map)
        // crushtool recomputes the highest device id only when it reads a map, so round-trip this map too.
        let found = try CrushMap.decode(from: map.encoded())
        #expect(found == expected, "\(differences(between: expected, and: found))")
        #expect(
            firstDifference(try expected.decompiled(at: .pacific), try found.decompiled(at: .pacific)) == nil)
    }

    @Test("Impossible edits are rejected with the reason")
    func refusals() throws {
        var map = try CrushMap(text: Self.text)
        func code(_ edit: (inout CrushMap) throws -> Void) -> CrushEditError.Code? {
            do {
                try edit(&map)
                return nil
            } catch { return (error as? CrushEditError)?.code }
        }
        #expect(code { try $0.removeItem(-2) } == .notEmpty)
        #expect(code { try $0.removeItem(-99) } == .notFound)
        #expect(code { try $0.moveBucket(-1, to: ["rack": "r"]) } == .loop)
        #expect(code { try $0.insertItem(8, weight: 1, name: "a b", at: ["host": "a"]) } == .invalid)
        #expect(code { try $0.insertItem(8, weight: 1, name: "osd.0", at: ["host": "a"]) } == .exists)
        #expect(
            code {
                try $0.addSimpleRule(named: "one", root: "root", failureDomain: "", isFirstN: true, type: 1)
            } == .exists)
        #expect(code { _ = try $0.setDeviceClass(of: 0, to: "ssd") } == .busy)
    }

    @Test("Classes are added and removed together with their shadow trees")
    func classes() throws {
        var map = try CrushMap(text: Self.text)
        #expect(try map.setDeviceClass(of: 4, to: "nvme"))
        let shadow = try #require(map.item(named: "root~nvme"))
        #expect(Array(map.devices(below: shadow)) == [4])
        try map.renameClass("nvme", to: "fastest")
        #expect(map.item(named: "root~fastest") == shadow)
        #expect(try map.unassignClass(of: 4))
        try map.rebuildShadowTrees()
        #expect(map.item(named: "root~fastest") == nil && map.deviceClass(named: "fastest") == nil)
    }
}
