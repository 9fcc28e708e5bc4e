import Foundation
import TestSupport
import Testing

/// The commands and links of the walk through the monitor.
@Suite(.ownThreads) struct WalkPageTests {
    private static let page = "docs/walk.md"

    @Test func `The commands of the walk print what the page shows`() throws {
        let commands = try ManualPage(Self.page).commands
        #expect(commands.count >= 20)
        let directory = try TemporaryDirectory()
        let result = try Self.run(commands, in: directory)
        try #require(result.status == 0, "\(result.errorText)")
        for (index, command) in commands.enumerated() {
            let output = try String(contentsOfFile: "\(directory.path)/\(index).out", encoding: .utf8)
            #expect(ShownOutput.matches(output, command.output[...]), "$ \(command.text)\nprints:\n\(output)")
        }
    }

    @Test func `Every function that the walk links to is in the linked file`() throws {
        let links = try Self.text(of: Self.page).matches(of: /\[([^\]]*)\]\(\.\.\/([^)]+\.swift)\)/)
        #expect(links.count >= 40)
        for link in links {
            let path = String(link.2)
            let name = try #require(
                link.1.wholeMatch(of: /`([A-Za-z]+)[.]([A-Za-z]+)`/), "\(link.1) is not `Type.function`")
            let source = try Self.text(of: path)
            let hasType = ["class", "struct", "enum", "extension"].contains { keyword in
                source.contains("\(keyword) \(name.1) ") || source.contains("\(keyword) \(name.1):")
            }
            let hasFunction = source.contains("func \(name.2)(")
            #expect(hasType && hasFunction, "\(path) has no \(link.1)")
        }
    }

    /// Runs the commands in one shell, as a reader does, and writes the output of each to `INDEX.out`.
    private static func run(_ commands: [ManualPage.Command], in directory: TemporaryDirectory) throws
        -> ProgramResult
    {
        // A failed command must not leave the monitor running.
        var lines = ["trap 'kill -KILL $(cat mon.a.pid) || true' EXIT", "cd \"$TMPDIR\""]
        for (index, command) in commands.enumerated() {
            lines.append("{ \(command.text); } > \"$TMPDIR/\(index).out\"")
        }
        let programs = URL(fileURLWithPath: Program.built("monsim")).deletingLastPathComponent().path
        let path = ProcessInfo.processInfo.environment["PATH"] ?? "/usr/bin:/bin"
        let environment = [
            // The page's own additions to PATH find nothing, because the shell does not start in the clone.
            "PATH": "\(programs):\(Repository.root.path)/tools/lib:\(path)",
            "TMPDIR": directory.path,
            "PORTS": try twoFreePorts(),
        ]
        // With -x, the error output shows which command has failed.
        return try Program.run(
            "bash", ["-xeo", "pipefail", "-c", lines.joined(separator: "\n")], environment: environment)
    }

    private static func twoFreePorts() throws -> String {
        var ports: Set<UInt16> = []
        while ports.count < 2 { ports.insert(try CephMonitor.freePort()) }
        return ports.map { String($0) }.joined(separator: ",")
    }

    private static func text(of path: String) throws -> String {
        try String(contentsOf: Repository.root.appending(path: path), encoding: .utf8)
    }
}
