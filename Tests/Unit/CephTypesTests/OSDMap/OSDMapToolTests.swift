import CephCommon
import CephEncoding
import CephPlacement
import Foundation
import NIOCore
import SeededRandom
import TestSupport
import Testing

/// Ceph's osdmaptool.
private let osdMapTools = CephTool.all(named: "osdmaptool")

/// Compares random maps with the real osdmaptool.
@Suite(.tier(.ceph), .enabled(if: !osdMapTools.isEmpty, "osdmaptool is not installed"))
struct OSDMapToolTests {
    @Test(
        "osdmaptool reads random maps and finds the same placements, dump and text",
        arguments: osdMapTools, 0..<RandomMaps.count(usually: 8))
    func randomMaps(_ program: CephTool, _ seed: UInt64) throws {
        let tool = try ToolDirectory(program)
        let release = program.release
        defer { tool.remove() }
        var random = SeededRandom(seed: seed)
        let count = Int.random(in: 4...40, using: &random)
        try tool.run(["--createsimple", "\(count)", "--with-default-pool", "--clobber", "map"])
        var editor = RandomMapEditor(map: try OSDMap.decode(from: tool.read("map")), random: random)
        try editor.edit(release: release)
        let bytes = editor.map.encodedWithCRC(features: editor.map.encodingFeatures).bytes
        try tool.write(bytes, to: "map")
        let map = try OSDMap.decode(from: bytes)
        let placements = try tool.run(["map", "--test-map-pgs-dump-all"])
        #expect(placements.status == 0, "map \(seed)")
        #expect(
            firstDifference(
                placements.output.split(separator: "\n").prefix { !$0.hasPrefix("#osd") }.joined(
                    separator: "\n"),
                map.placementLines.joined(separator: "\n")) == nil, "map \(seed)")
        // Put one word on each line, so that a reported difference is short.
        func words(_ text: String) -> String { text.replacingOccurrences(of: " ", with: "\n") }
        func fields(_ text: String) -> String { text.replacingOccurrences(of: ",", with: ",\n") }
        let printed = try tool.run(["map", "--print"]).output
        let text = map.printed(at: release)
        #expect(printed == text, "map \(seed): \(firstDifference(words(printed), words(text)) ?? "")")
        // Since reef, the tool's JSON dump crashes on pools whose read balance it cannot compute.
        let dump = try tool.run(["map", "--dump", "json"])
        guard dump.status == 0 else {
            return #expect(
                printed.contains("\n ERROR: ") || printed.contains("\n Warning: "),
                "map \(seed): the dump failed")
        }
        let ours = CephFormatter.format(map, as: .json, release: release)
        #expect(
            dump.output == ours, "map \(seed): \(firstDifference(fields(dump.output), fields(ours)) ?? "")")
    }
}

/// How many random maps are compared with Ceph's tools.
enum RandomMaps {

    static var isLongRun: Bool { Tier.current == .all }

    static func count(usually few: UInt64) -> UInt64 { Tier.count(few, long: 200) }
}
