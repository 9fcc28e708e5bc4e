import Foundation
import TestSupport
import Testing

@Suite struct ProgressTests {
    private let directory: TemporaryDirectory

    init() throws { directory = try TemporaryDirectory() }

    /// Runs a plan whose file arrives over three seconds, so that it is a long command on any host.
    private func planSlowly(_ options: String, errors: TerminalSession.Stream) throws -> String {
        let script = "\(directory.path)/plan"
        try """
        { for i in $(seq 30); do printf '#%9000s\\n'; sleep 0.1; done; echo osd set noout; } |
            \(Tool.path) \(options) \(SmallStore.path) plan --file -
        """.write(toFile: script, atomically: true, encoding: .utf8)
        return try TerminalSession(input: .terminal, output: .terminal, errors: errors)
            .run("sh \(script)", typing: "")
    }

    @Test func `A long command shows progress on a terminal, and erases it before its output`() throws {
        let parts = try planSlowly("", errors: .terminal).components(separatedBy: "\r\u{1B}[K")
        #expect(parts.contains { $0.hasPrefix("plan: ") })
        #expect(parts.last?.contains("osd set noout") == true)
        #expect(parts.last?.hasPrefix("plan: ") == false)
    }

    @Test(arguments: [("--quiet", TerminalSession.Stream.terminal), ("", .pipe)])
    func `A quiet or redirected command shows no progress`(options: String, errors: TerminalSession.Stream)
        throws
    {
        let shown = try planSlowly(options, errors: errors)
        #expect(shown.contains("osd set noout"))
        #expect(!shown.contains("\u{1B}"))
    }
}
