import Foundation
import TestSupport
import Testing

/// Runs the README's commands for starting a monitor, with the `ceph.conf` from docs/operating.md.
@Suite(.enabled(if: Program.installed("ceph") != nil, "ceph is not installed"))
struct ReadmeTests {
    private static func block(with text: String, of page: String) throws -> [String] {
        let path = "\(Fixtures.folder)/../../\(page)"
        let blocks = try String(contentsOfFile: path, encoding: .utf8).components(separatedBy: "```")
        let block = try #require(
            blocks.enumerated().first { $0.offset % 2 == 1 && $0.element.contains(text) })
        return Array(block.element.components(separatedBy: "\n").dropFirst())
    }

    @Test func `The README's commands start a monitor that replies as shown`() throws {
        let folder = try TemporaryDirectory()
        let ports = (try CephMonitor.freePort(), try CephMonitor.freePort())
        let configuration = try Self.block(with: "admin_socket", of: "docs/operating.md")
            .joined(separator: "\n").replacingOccurrences(of: "/tmp/d", with: folder.path)
            .replacingOccurrences(of: "17700", with: "\(ports.0)")
            .replacingOccurrences(of: "17701", with: "\(ports.1)")
        try configuration.write(toFile: "\(folder.path)/ceph.conf", atomically: true, encoding: .utf8)
        let programs = URL(fileURLWithPath: Program.built("swift-ceph-mon")).deletingLastPathComponent().path
        let path = "\(programs):\(ProcessInfo.processInfo.environment["PATH"] ?? "/usr/bin:/bin")"
        defer {
            let text = try? String(contentsOfFile: "\(folder.path)/mon.a.pid", encoding: .utf8)
            if let pid = text.flatMap({ Int32($0.trimmingCharacters(in: .whitespacesAndNewlines)) }) {
                kill(pid, SIGKILL)
            }
        }
        var answer: [String] = []
        for line in try Self.block(with: "--mkfs", of: "README.md") {
            guard line.hasPrefix("$ ") else {
                if line.isEmpty { continue }
                #expect(answer.contains(line), "\(answer)")
                continue
            }
            let result = try Program.run(
                "bash", ["-c", "cd \"$0\" && \(line.dropFirst(2))", folder.path], environment: ["PATH": path])
            #expect(result.status == 0, "\(line): \(result.errorText)")
            answer = (result.text + result.errorText).components(separatedBy: "\n")
        }
    }
}
