import Foundation
import TestSupport
import Testing

/// Runs the README's tour on a monitor that `tools/try` has started, and the manual's steps for such a monitor.
@Suite(.tier(.ceph)) struct ReadmeTests {
    private let programs = URL(fileURLWithPath: Program.built("swift-ceph-mon")).deletingLastPathComponent()
        .path

    @Test func `The tour works as printed`() throws {
        let directory = try TemporaryDirectory()
        defer { Self.killMonitor(in: directory) }
        let started = try Program.run(
            "\(Repository.root.path)/tools/try", ["--programs", programs, directory.path])
        try #require(started.status == 0, "\(started.errorText)")
        let setup = try #require(started.text.split(separator: "\n").first { $0.contains("export PATH=") })

        let readme = try Self.text(of: "README.md")
        let tour = try ManualPage("README.md").commands.filter { readme.contains("\n$ \($0.text)\n") }
        #expect(tour.count >= 6)
        for command in tour {
            let result = try Program.run("bash", ["-ec", "exec 2>&1\n\(setup)\n\(command.text)"])
            try #require(result.status == 0, "\(command.text)\n\(result.text)")
            var rest = Self.withoutFigures(result.text)[...]
            for shown in command.output.flatMap({ $0.components(separatedBy: "…") }).map(Self.withoutFigures)
            where !shown.isEmpty {
                let found = try #require(rest.range(of: shown), "\(command.text)\n\(result.text)")
                rest = rest[found.upperBound...]
            }
        }
    }

    @Test(.enabled(if: Program.installed("ceph") != nil, "ceph is not installed"))
    func `The manual's commands and configuration start a test monitor`() throws {
        let directory = try TemporaryDirectory()
        defer { Self.killMonitor(in: directory) }
        let blocks = try Self.text(of: "docs/operating/test-monitor.md").components(separatedBy: "```")
        try #require(blocks.first { $0.contains("run_dir = /tmp/d") }).replacing(
            "/tmp/d", with: directory.path
        )
        .replacing(":17700", with: ":\(CephMonitor.freePort())").replacing(
            ":17701]", with: ":\(CephMonitor.freePort())]"
        )
        .write(toFile: "\(directory.path)/ceph.conf", atomically: true, encoding: .utf8)
        let commands = try ManualPage("docs/operating/test-monitor.md").commands
        let script = try #require(commands.first { $0.text.contains("-c ceph.conf -i a --mkfs") }).text
        let result = try Program.run(
            "bash", ["-ec", "cd \"$0\"; PATH=$1:$PATH\n\(script)", directory.path, programs])
        #expect(result.text.contains("quorum a"), "\(result.errorText)")
    }

    private static func killMonitor(in directory: TemporaryDirectory) {
        let text = try? String(contentsOfFile: "\(directory.path)/mon.a.pid", encoding: .utf8)
        if let pid = text.flatMap({ Int32($0.trimmingCharacters(in: .whitespacesAndNewlines)) }) {
            kill(pid, SIGKILL)
        }
    }

    private static func text(of page: String) throws -> String {
        try String(contentsOf: Repository.root.appending(path: page), encoding: .utf8)
    }

    /// Removes what differs between runs: numbers, units of size, and alignment.
    private static func withoutFigures(_ text: String) -> String {
        text.replacing(/[0-9][0-9.]*(e-[0-9]+)?( ([KM]i)?B)?/, with: "#").filter { !$0.isWhitespace }
    }
}
