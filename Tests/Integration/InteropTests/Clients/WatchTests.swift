import Foundation
import TestSupport
import Testing

/// Tests `ceph -w`, its variants and `monctl`'s equivalent, which follow the cluster log.
@Suite(.tier(.all), .enabled(if: CephMonitor.isInstalled, "Ceph's programs are not installed"), .serialized)
struct WatchTests {
    private static let variants = [["-w"], ["-W", "audit"], ["-W", "*"]]

    @Test func `watching the cluster log shows the same lines as with ceph-mon`() throws {
        let ceph = try #require(Program.installed("ceph"))
        let cluster = try OwnCluster()
        let ours = try watched(cluster, by: ceph)
        #expect(ours.allSatisfy { !$0.isEmpty })
        #expect(try ours == watched(OwnCluster(originals: ["a"]), by: ceph))
        #expect(try cluster.ceph("osd", "unset", "noout").status == 0)
        #expect(try ours == watched(cluster, by: Program.built("monctl")))
    }

    /// Triggers three events, and returns the lines that each variant prints for them, without timestamps.
    private func watched(_ cluster: OwnCluster, by program: String) throws -> [[String]] {
        var watchers: [Process] = []
        defer { for watcher in watchers { watcher.crash() } }
        for (index, arguments) in Self.variants.enumerated() {
            let output = try cluster.directory.file("watched\(index)")
            watchers.append(try start(program, ["-c", cluster.configuration] + arguments, output: output))
        }
        func outputs() throws -> [[String]] {
            try Self.variants.indices.map {
                try String(contentsOfFile: "\(cluster.directory.path)/watched\($0)", encoding: .utf8)
                    .split(separator: "\n").map(String.init)
            }
        }
        func allShow(_ text: String) throws -> Bool {
            try outputs().allSatisfy { lines in lines.contains { $0.contains(text) } }
        }
        // A watcher prints the status first, and then nothing until an event occurs.
        try wait { try allShow("pgs:") }
        let isReady = "ready \(UUID())"
        try wait {
            #expect(try cluster.ceph("log", isReady).status == 0)
            return try allShow(isReady)
        }
        let before = try outputs().map(\.count)
        #expect(try cluster.ceph("log", "a word to all").status == 0)
        #expect(try cluster.ceph("osd", "set", "noout").status == 0)
        #expect(try cluster.ceph("log", "the last word").status == 0)
        try wait { try allShow("the last word") }
        return try zip(outputs(), before).map { $0.dropFirst($1).compactMap(Self.withoutTime) }
    }

    private func start(_ program: String, _ arguments: [String], output: FileHandle) throws -> Process {
        let watcher = Process()
        watcher.executableURL = URL(fileURLWithPath: program)
        watcher.arguments = arguments
        watcher.environment = ProcessInfo.processInfo.environment.merging(["PYTHONUNBUFFERED": "1"]) { $1 }
        watcher.standardInput = FileHandle.nullDevice
        watcher.standardOutput = output
        try watcher.start()
        return watcher
    }

    /// Strips the timestamp from `2026-… mon.a [WRN] …`. Returns nil for lines that the test's commands did
    /// not cause.
    private static func withoutTime(_ line: String) -> String? {
        let rest = line.split(separator: " ", maxSplits: 1).last.map(String.init) ?? ""
        // The last command is a marker, which shows that all earlier lines have been printed.
        let isOurs = ["a word to all", "noout"].contains { rest.contains($0) }
        guard isOurs else { return nil }
        // Remove the client's address and id, which vary between runs.
        return rest.replacing(/from='[^']*'/, with: "from=").replacing(/client\.\d+/, with: "client.N")
    }

    private func wait(until isDone: () throws -> Bool) throws {
        try waitUntil("the watcher has the output", every: 0.3) { try isDone() }
    }
}
