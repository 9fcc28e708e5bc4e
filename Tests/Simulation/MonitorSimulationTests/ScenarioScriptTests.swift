import Foundation
import Testing

@Suite struct ScenarioScriptTests {
    private static let directory = URL(fileURLWithPath: #filePath).deletingLastPathComponent()
        .appendingPathComponent("Scripts")

    static let names: [String] = {
        let found = try? FileManager.default.contentsOfDirectory(atPath: directory.path)
        return (found ?? []).filter { $0.hasSuffix(".txt") }.sorted()
    }()

    @Test func `there are scripts`() {
        #expect(Self.names.count >= 15)
    }

    @Test(arguments: names) func `a script produces its expected output`(_ name: String) throws {
        let url = Self.directory.appendingPathComponent(name)
        let script = ScenarioScript(try String(contentsOf: url, encoding: .utf8))
        let outputs = try script.run()
        if ScenarioScript.isRewriting {
            try script.text(with: outputs).write(to: url, atomically: true, encoding: .utf8)
            return
        }
        for (block, output) in zip(script.blocks, outputs) {
            #expect(output == block.expected, "\(name): \(block.commands.joined(separator: "; "))")
        }
    }
}
