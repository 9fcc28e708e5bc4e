import Foundation
import TestSupport
import Testing

/// Tests `ceph -w`, its variants and `monctl`'s equivalent, which follow the cluster log.
@Suite(.enabled(if: CephMonitor.isInstalled, "Ceph's programs are not installed"), .serialized)
struct WatchTests {
    @Test(arguments: [["-w"], ["-W", "audit"], ["-W", "*"]])
    func `watching the cluster log shows the same lines as with ceph-mon`(_ arguments: [String]) throws {
        let ceph = try #require(Program.installed("ceph"))
        let cluster = try OwnCluster()
        let ours = try watched(arguments, of: cluster, by: ceph)
        #expect(!ours.isEmpty)
        #expect(try ours == watched(arguments, of: OwnCluster(originals: ["a"]), by: ceph))
        #expect(try cluster.ceph("osd", "unset", "noout").status == 0)
        #expect(try ours == watched(arguments, of: cluster, by: Program.built("monctl")))
    }

    /// Triggers three events, and returns the lines printed for them without timestamps.
    private func watched(_ arguments: [String], of cluster: OwnCluster, by program: String) throws
        -> [String]
    {
        let watcher = Process()
        watcher.executableURL = URL(fileURLWithPath: program)
        watcher.arguments = ["-c", cluster.configuration] + arguments
        watcher.environment = ProcessInfo.processInfo.environment.merging(["PYTHONUNBUFFERED": "1"]) { $1 }
        watcher.standardInput = FileHandle.nullDevice
        watcher.standardOutput = try cluster.folder.file("watched")
        try watcher.start()
        defer { watcher.crash() }
        func lines() throws -> [String] {
            try String(contentsOfFile: "\(cluster.folder.path)/watched", encoding: .utf8)
                .split(separator: "\n").map(String.init)
        }
        // The watcher prints the status first, and then nothing until an event occurs.
        try wait { try lines().contains { $0.contains("pgs:") } }
        let isReady = "ready \(UUID())"
        try wait {
            #expect(try cluster.ceph("log", isReady).status == 0)
            return try lines().contains { $0.contains(isReady) }
        }
        let before = try lines().count
        #expect(try cluster.ceph("log", "a word to all").status == 0)
        #expect(try cluster.ceph("osd", "set", "noout").status == 0)
        #expect(try cluster.ceph("log", "the last word").status == 0)
        try wait { try lines().contains { $0.contains("the last word") } }
        return try lines().dropFirst(before).compactMap(Self.withoutTime)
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
        let deadline = Date().addingTimeInterval(60)
        while try !isDone() {
            try #require(Date() < deadline, "not within a minute")
            usleep(300_000)
        }
    }
}
