import CephEncoding
import ClusterArchive
import Foundation
import MonitorStore
import NIOCore
import TestSupport
import Testing

private let storeMegabytes = Tier.count(100, long: 935)

/// The memory use of the follower and of queries with a large store.
@Suite(
    .enabled(if: CephMonitor.isInstalled, "Ceph's programs are not installed"),
    .tier(.all))
struct FollowerMemoryTests {
    private static let limit = 300_000_000
    private static let valueSize = 1_000_000

    private let provider: SyncProvider
    private var directory: String { provider.cluster.directory.path }
    private var archive: String { "\(directory)/archive" }

    init() throws {
        provider = try SyncProvider(options: "mon_config_key_max_entry_size = \(Self.valueSize)")
    }

    /// Starts the archive with a copy that is dated two days ago, so that the daily copy is due.
    private func writeOldSegment() throws {
        let store = try SnapshotStore(path: "\(provider.cluster.dataDirectory())/store.db")
        var contents = StoreTransaction()
        try store.forEach { prefix, key, value in
            contents.put(String(cephBytes: prefix), String(cephBytes: key), ByteBuffer(bytes: value))
            return true
        }
        let time = UTime(seconds: UInt32(Date().timeIntervalSince1970) - 2 * 86400)
        let writer = try ArchiveWriter(path: archive)
        let copy = try writer.beginCopy(at: time)
        try copy.append(contents)
        try writer.finish(copy, version: #require(try store.version("paxos", "last_committed")), time: time)
    }

    /// The store has each value three times: in its key, in a version of the service, and in the Paxos log.
    private func fillStore() throws {
        let random = try #require(FileHandle(forReadingAtPath: "/dev/urandom"))
        for number in 0..<(storeMegabytes + 2) / 3 {
            try random.readData(ofLength: Self.valueSize).write(to: URL(filePath: "\(directory)/value"))
            try provider.monctl("config-key", "set", "large\(number)", "-i", "\(directory)/value")
        }
    }

    /// The largest resident set size that a running process has had, in bytes.
    private func peakMemory(of process: Process) -> Int? {
        let status = try? String(contentsOfFile: "/proc/\(process.processIdentifier)/status", encoding: .utf8)
        let line = status?.split(separator: "\n").first { $0.hasPrefix("VmHWM:") }
        return line.flatMap { Int($0.filter(\.isNumber)) }.map { $0 * 1024 }
    }

    private func expectWithinLimit(_ bytes: Int?, _ step: String) throws {
        let bytes = try #require(bytes, "\(step)")
        print("peak memory, \(step): \(bytes / 1_000_000) MB")
        #expect(bytes < Self.limit, "\(step)")
    }

    /// Runs a program to its end, and checks its peak memory.
    private func measure(_ program: String, _ arguments: [String]) throws {
        let process = Process()
        process.executableURL = URL(fileURLWithPath: Program.built(program))
        process.arguments = arguments
        process.standardOutput = FileHandle.nullDevice
        try process.start()
        var peak: Int?
        try waitUntil("\(program) has exited", seconds: 600, every: 0.002) {
            peak = peakMemory(of: process) ?? peak
            return process.waitForEnd(seconds: 0) != nil
        }
        #expect(process.waitForEnd() == 0, "\(arguments)")
        try expectWithinLimit(peak, arguments.filter { !$0.hasPrefix("/") }.joined(separator: " "))
    }

    private func hasFile(_ prefix: String, _ suffix: String) throws -> Bool {
        try FileManager.default.contentsOfDirectory(atPath: archive)
            .contains { $0.hasPrefix(prefix) && $0.hasSuffix(suffix) }
    }

    @Test func `Catching up, the daily copy, queries and a backup each take less than 300 MB`() throws {
        try writeOldSegment()
        try fillStore()
        let moment = Date().addingTimeInterval(-2).ISO8601Format()
        print("store size: \(try provider.storeSize() / 1_000_000) MB")
        // The page and the alerts read the archive in the same process.
        let follower = try FollowingProcess(provider.cluster, options: ["--listen", "127.0.0.1:0"])
        let process = try #require(follower.process)
        for (step, prefix, suffix) in [
            ("catching up", "000002", ""), ("daily copy", "000002", ".zst"),
            ("extracting events", "000001", ".events"),
        ] {
            try waitUntil("\(step) is complete: \(follower.messages)", seconds: 600) {
                try hasFile(prefix, suffix)
            }
            try expectWithinLimit(peakMemory(of: process), step)
        }
        follower.kill()
        #expect(try Archive(path: archive).gaps().isEmpty)
        try measure("monstore-tool", [archive, "ask", "--at", moment, "osd", "tree"])
        try measure("monstore-tool", [archive, "ask", "config-key", "get", "large1"])
        try measure("monstore-tool", [archive, "history"])
        try measure(
            "monctl", ["-c", provider.cluster.configuration, "backup", "--to", "\(directory)/backup"])
    }
}
