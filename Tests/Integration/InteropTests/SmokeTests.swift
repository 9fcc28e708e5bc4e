import Foundation
import TestSupport
import Testing

/// A quorum of real processes that needs neither Ceph nor root.
@Suite struct SmokeTests {
    private static let names = ["a", "b", "c"]

    @Test func `three monitors form a quorum, and keep a write when the first one is killed`() throws {
        let folder = try TemporaryDirectory()
        let configuration = try writeConfiguration(in: folder.path)
        let monitor = Program.built("swift-ceph-mon")
        try #require(try Program.run(monitor, ["--generate-keyring", "\(folder.path)/keyring"]).status == 0)
        var processes: [Process] = []
        defer { for process in processes where process.isRunning { process.end() } }
        for name in Self.names {
            let made = try Program.run(monitor, ["-c", configuration, "-i", name, "--mkfs"])
            try #require(made.status == 0, "\(made.errorText)")
            let process = Process()
            process.executableURL = URL(filePath: monitor)
            process.arguments = ["-c", configuration, "-i", name, "-f"]
            process.standardError = try folder.file("\(name).err")
            try process.start()
            processes.append(process)
        }
        func ask(_ words: String..., until isWanted: (String) -> Bool = { _ in true }) throws -> String {
            var timeout = Timeout(90)
            while true {
                let reply = try Program.run(
                    Program.built("monctl"), ["-c", configuration] + words, limit: 90)
                if reply.status == 0, isWanted(reply.text) { return reply.text }
                try #require(timeout.isOver() == false, "\(words): \(reply.text)\(reply.errorText)")
                usleep(100_000)
            }
        }
        _ = try ask("mon", "stat") { $0.contains("quorum 0,1,2 a,b,c") }
        _ = try ask("config-key", "set", "color", "blue")
        processes[0].crash()
        _ = try ask("mon", "stat") { $0.contains("quorum 1,2 b,c") }
        #expect(try ask("config-key", "get", "color").hasPrefix("blue"))
    }

    private func writeConfiguration(in folder: String) throws -> String {
        var ports: Set<UInt16> = []
        while ports.count < Self.names.count { ports.insert(try CephMonitor.freePort()) }
        let sections = zip(Self.names, ports.sorted()).map {
            "[mon.\($0)]\npublic_addrv = [v2:127.0.0.1:\($1)]"
        }
        try """
        [global]
        fsid = \(UUID().uuidString.lowercased())
        mon_host = \(ports.sorted().map { "[v2:127.0.0.1:\($0)]" }.joined(separator: ","))
        keyring = \(folder)/keyring
        run_dir = \(folder)
        log_file = \(folder)/$name.log
        mon_cluster_log_file = \(folder)/$name.cluster.log
        mon_data = \(folder)/$name
        \(sections.joined(separator: "\n"))

        """.write(toFile: "\(folder)/ceph.conf", atomically: true, encoding: .utf8)
        return "\(folder)/ceph.conf"
    }
}
