import Foundation
import TestSupport
import Testing

/// A quorum of real processes that needs neither Ceph nor root.
@Suite struct SmokeTests {
    private static let names = ["a", "b", "c"]

    @Test func `three monitors form a quorum, and keep a write when the first one is killed`() throws {
        let harness = try makeHarness()
        let monitor = Program.built("swift-ceph-mon")
        try #require(try Program.run(monitor, ["--generate-keyring", harness.keyring]).status == 0)
        var processes: [Process] = []
        defer { for process in processes where process.isRunning { process.end() } }
        for name in Self.names {
            let made = try Program.run(monitor, ["-c", harness.configuration, "-i", name, "--mkfs"])
            try #require(made.status == 0, "\(made.errorText)")
            processes.append(try harness.start([monitor], id: name))
        }
        func ask(_ words: String..., until isWanted: (String) -> Bool = { _ in true }) throws -> String {
            var (text, errors) = ("", "")
            try waitUntil("\(words) is as wanted: \(text)\(errors)", seconds: 90) {
                let reply = try Program.run(
                    Program.built("monctl"), ["-c", harness.configuration] + words, limit: 90)
                (text, errors) = (reply.text, reply.errorText)
                return reply.status == 0 && isWanted(text)
            }
            return text
        }
        _ = try ask("mon", "stat") { $0.contains("quorum 0,1,2 a,b,c") }
        _ = try ask("config-key", "set", "color", "blue")
        processes[0].crash()
        _ = try ask("mon", "stat") { $0.contains("quorum 1,2 b,c") }
        #expect(try ask("config-key", "get", "color").hasPrefix("blue"))
    }

    private func makeHarness() throws -> ClusterHarness {
        var ports: Set<UInt16> = []
        while ports.count < Self.names.count { ports.insert(try CephMonitor.freePort()) }
        let sections = zip(Self.names, ports.sorted()).map {
            "[mon.\($0)]\npublic_addrv = [v2:127.0.0.1:\($1)]"
        }
        return try ClusterHarness(
            in: TemporaryDirectory(), addresses: ports.sorted().map { "[v2:127.0.0.1:\($0)]" },
            options: sections.joined(separator: "\n"))
    }
}
