import Foundation
import TestSupport
import Testing

/// A single `ceph-mon` that provides its store to followers and backups, and the resources that it holds for them.
struct SyncProvider {
    let cluster: OwnCluster

    /// - Parameters:
    ///   - root: the release of Ceph; nil for the one on this host.
    ///   - options: by default, a full copy takes many round trips, so that a test can interrupt it.
    init(root: CephRoot? = nil, options: String = "mon_sync_max_payload_keys = 1") throws {
        cluster = try OwnCluster(
            originals: ["a"], root: root, engine: "rocksdb",
            options: "paxos_propose_interval = 0.02\n\(options)")
        try cluster.waitForQuorum()
    }

    /// Runs `monctl`, and requires that it succeeds.
    func monctl(_ words: String...) throws {
        let result = try Program.run(Program.built("monctl"), ["-c", cluster.configuration] + words)
        try #require(result.status == 0, "\(words): \(result.errorText)")
    }

    /// Starts `monctl follow` or `monctl backup`.
    func start(_ command: String, writing target: String) throws -> Process {
        let process = Process()
        // A test run in the background of a shell ignores SIGINT, and monctl would inherit that.
        process.executableURL = URL(fileURLWithPath: "/usr/bin/env")
        process.arguments =
            ["--default-signal=INT", Program.built("monctl"), "-c", cluster.configuration, command]
            + (command == "backup" ? ["--to", target] : [target])
        process.standardInput = FileHandle.nullDevice
        process.standardOutput = FileHandle.nullDevice
        process.standardError = try cluster.directory.file("\(command).err")
        try process.start()
        return process
    }

    /// Starts `monctl follow` or `monctl backup` with a new target, and suspends it with SIGSTOP in its full copy.
    func suspendDuringFullCopy(_ command: String) throws -> Process {
        // On a busy host, a copy can begin and end between two polls.
        for _ in 0..<5 {
            let target = "\(cluster.directory.path)/\(UUID())"
            let process = try start(command, writing: target)
            // Both commands create a temporary file just before they request the copy.
            func isCopying() -> Bool {
                let files = (try? FileManager.default.contentsOfDirectory(atPath: target)) ?? []
                return files.contains { $0.hasSuffix("Z.part") } || access("\(target).part", F_OK) == 0
            }
            let deadline = Date().addingTimeInterval(30)
            while !isCopying(), process.isRunning, Date() < deadline { usleep(1000) }
            while isCopying(), Date() < deadline {
                kill(process.processIdentifier, SIGSTOP)
                if try hasOpenCopy() { return process }
                kill(process.processIdentifier, SIGCONT)
                usleep(3000)
            }
            process.crash()
        }
        throw OwnCluster.Failure(description: "monctl \(command) was never seen in a full copy")
    }

    /// Sends SIGTERM to the monitor.
    /// - Returns: its exit status; nil if it still runs.
    func stop() throws -> Int32? {
        kill(try #require(cluster.processID()), SIGTERM)
        return cluster.exitStatus("a", limit: 60)
    }

    // MARK: Resources

    private func reply(to command: String) throws -> String {
        String(decoding: try AdminClient.ask(command, at: cluster.socket()), as: UTF8.self)
    }

    /// Whether a sync request is unfinished, for a full copy or for recent commits.
    func hasOpenCopy() throws -> Bool {
        let status = try AdminClient.object("mon_status", at: cluster.socket())
        return try !#require(status["sync_provider"] as? [Any]).isEmpty
    }

    /// The sessions of peers that authenticated as monitors, without the one that the monitor may have with itself.
    func monitorSessions() throws -> Int {
        let sessions = try reply(to: "sessions")
        return sessions.ranges(of: #""con_type":"mon""#).count - sessions.ranges(of: #""name":"mon.0""#).count
    }

    /// The number of messages that the monitor has received over the network.
    func receivedMessages() throws -> Int {
        // Each messenger thread has a counter. Tests poll this, so it avoids parsing all of the JSON.
        var rest = try AdminClient.ask("perf dump", at: cluster.socket())[...]
        var total = 0
        while let name = rest.range(of: Data(#""msgr_recv_messages":"#.utf8)) {
            rest = rest[name.upperBound...]
            total += Int(String(decoding: rest.prefix { (0x30...0x39).contains($0) }, as: UTF8.self)) ?? 0
        }
        return total
    }

    func openSockets() throws -> Int {
        let directory = "/proc/\(try #require(cluster.processID()))/fd"
        return try FileManager.default.contentsOfDirectory(atPath: directory).count {
            (try? FileManager.default.destinationOfSymbolicLink(atPath: "\(directory)/\($0)"))?
                .hasPrefix("socket:") == true
        }
    }

    /// Compacts the store, which cannot remove files that an open copy still reads.
    func compact() throws { _ = try reply(to: "compact") }

    /// The size of the store's tables and write-ahead logs in bytes.
    func storeSize() throws -> Int {
        let directory = "\(cluster.dataDirectory())/store.db"
        return try FileManager.default.contentsOfDirectory(atPath: directory)
            .filter { $0.hasSuffix(".sst") || $0.hasSuffix(".log") }
            .compactMap {
                try? FileManager.default.attributesOfItem(atPath: "\(directory)/\($0)")[.size] as? Int
            }
            .reduce(0, +)
    }
}
