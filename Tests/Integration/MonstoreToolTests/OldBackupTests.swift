import Foundation
import TestSupport
import Testing

/// The last backup of version 1, and an archive with an outage, as commit a081f16 wrote them (`Fixtures/compatibility`).
@Suite struct OldBackupTests {
    private let sample: OldSample

    init() throws { sample = try OldSample(commit: "a081f16") }

    private func run(_ name: String, _ words: String...) throws -> ProgramResult {
        try Program.run(
            Program.built("monstore-tool"),
            ["\(sample.path)/\(name)", "--archive-key", "\(sample.path)/whole.key"] + words)
    }

    @Test(arguments: ["backup", "archive"])
    func `The newest state has every key and value that it had`(name: String) throws {
        #expect(try run(name, "list-crc").text == sample.text(of: "\(name).txt"))
    }

    @Test func `The quorum during an outage is reported as unknown`() throws {
        let time = try sample.text(of: "outage").trimmingCharacters(in: .newlines)
        let result = try run("archive", "ask", "--at", time, "status", "-f", "json")
        #expect(result.errorText.contains("quorum and health are UNKNOWN"))
        let status = try JSONSerialization.jsonObject(with: Data(result.text.utf8)) as? [String: Any]
        let unobserved = try #require(status?["unobserved"] as? [String: String])
        #expect(try #require(unobserved["from"]) < time)
        #expect(try #require(unobserved["to"]) > time)
    }
}
