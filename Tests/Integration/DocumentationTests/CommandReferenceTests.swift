import Foundation
import TestSupport
import Testing

/// The command reference, which a script generates from the programs' help.
@Suite(.ownThreads) struct CommandReferenceTests {
    private static let page = "docs/operating/commands.md"
    private static let script = "tools/dev/command-reference"

    @Test func `The command reference has the current help of the programs`() throws {
        let programs = URL(fileURLWithPath: Program.built("monctl")).deletingLastPathComponent().path
        let generated = try Program.run("\(Repository.root.path)/\(Self.script)", [programs])
        try #require(generated.status == 0, "\(generated.errorText)")
        let stored = try String(contentsOf: Repository.root.appending(path: Self.page), encoding: .utf8)
        // Comparing the texts inside the expectation would print both pages.
        let isCurrent = stored == generated.text
        #expect(isCurrent, "\(Self.page) is out of date; run: \(Self.script) .build/debug > \(Self.page)")
    }
}
