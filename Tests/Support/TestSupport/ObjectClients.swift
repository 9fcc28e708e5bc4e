import Foundation

/// librados clients that write and read objects during failures, and track the data that the cluster must
/// have (`Scripts/objects.py`). They are stopped when this object is released.
package final class ObjectClients {
    package struct Failure: Error, CustomStringConvertible {
        package let description: String
    }

    /// The kinds of writes that clients make to a pool's objects.
    package enum Changes: Sendable {
        case all
        /// Only the writes that an erasure-coded pool without overwrites allows.
        case whole
        /// Overwrites, partial or full, that keep an object's length, for pools with `allow_ec_optimizations`.
        /// If an OSD of 20.2.4 dies during an extending overwrite, a read may return the new bytes with the
        /// old length, also under ceph-mon.
        case withinEnds

        var names: [String] {
            switch self {
            case .all: ["full", "append", "overwrite", "remove"]
            case .whole: ["full", "remove"]
            case .withinEnds: ["full", "append", "inside", "remove"]
            }
        }
    }

    private let process = Process()
    private let requests = Pipe()
    private let answers = Pipe()
    private var received = Data()
    private let errors: String

    /// - Parameter directory: a directory that has the same path inside `root`.
    package init(_ configuration: String, in directory: TemporaryDirectory, root: CephRoot?) throws {
        let script = "\(directory.path)/objects.py"
        try FileManager.default.copyItem(atPath: "\(Repository.scripts)/objects.py", toPath: script)
        errors = "\(directory.path)/clients.err"
        var words = [LibradosClient.python, script, configuration]
        if let root { words = root.command(words) }
        process.executableURL = URL(fileURLWithPath: words[0])
        process.arguments = Array(words.dropFirst())
        process.standardInput = requests
        process.standardOutput = answers
        process.standardError = try directory.file("clients.err")
        try process.start()
        _ = try answer(to: "connecting", limit: 330)
    }

    deinit { process.crash() }

    @discardableResult
    private func ask(_ what: String, _ arguments: [String: Any], limit: Double) throws -> [String: Any] {
        let request = arguments.merging(["do": what, "limit": limit]) { $1 }
        var line = try JSONSerialization.data(withJSONObject: request)
        line.append(0x0a)
        // Writing to a closed pipe would kill the test process with SIGPIPE.
        guard process.isRunning else { return try answer(to: what, limit: 0) }
        try requests.fileHandleForWriting.write(contentsOf: line)
        // The script enforces the limit itself, so this timeout expires only if the script hangs.
        let answer = try answer(to: what, limit: limit + 60)
        if let error = answer["error"] { throw Failure(description: "\(what) \(arguments): \(error)") }
        return answer
    }

    private func answer(to what: String, limit: Double) throws -> [String: Any] {
        var timeout = Timeout(limit)
        let output = answers.fileHandleForReading.fileDescriptor
        while true {
            if let end = received.firstIndex(of: 0x0a) {
                let line = received[received.startIndex..<end]
                received = Data(received[(end + 1)...])
                return try JSONSerialization.jsonObject(with: line) as? [String: Any] ?? [:]
            }
            var waited = pollfd(fd: output, events: Int16(POLLIN), revents: 0)
            guard poll(&waited, 1, 500) > 0 else {
                if !timeout.isOver() { continue }
                throw Failure(description: "the clients did not answer within \(limit) s: \(what)")
            }
            var chunk = [UInt8](repeating: 0, count: 1 << 16)
            let count = read(output, &chunk, chunk.count)
            guard count > 0 else {
                let said = (try? String(contentsOfFile: errors, encoding: .utf8)) ?? ""
                throw Failure(description: "the clients ended (\(what)): \(said.suffix(2000))")
            }
            received.append(contentsOf: chunk[..<count])
        }
    }

    // MARK: Commands

    package struct Reply {
        package let code: Int
        package let status: String
        package let output: String

        /// The output, parsed as a JSON object.
        package var object: [String: Any] {
            (try? JSONSerialization.jsonObject(with: Data(output.utf8)) as? [String: Any]) ?? [:]
        }
    }

    /// Sends a command to the monitors, or to an OSD.
    package func command(
        _ prefix: String, _ arguments: [String: Any] = [:], osd: Int? = nil, limit: Double = 60
    ) throws -> Reply {
        var request: [String: Any] = [
            "command": ["prefix": prefix, "format": "json"].merging(arguments) { $1 }
        ]
        if let osd { request["osd"] = osd }
        let answer = try ask("command", request, limit: limit)
        return Reply(
            code: answer["code"] as? Int ?? -1, status: answer["status"] as? String ?? "",
            output: answer["output"] as? String ?? "")
    }

    /// A command that must succeed.
    @discardableResult
    package func run(_ prefix: String, _ arguments: [String: Any] = [:], limit: Double = 60) throws -> Reply {
        let reply = try command(prefix, arguments, limit: limit)
        guard reply.code == 0 else {
            throw Failure(description: "\(prefix) \(arguments): \(reply.code) \(reply.status)")
        }
        return reply
    }

    /// Sends commands all at once, which must succeed, and creates and removes snapshots of `pool` for some seconds.
    /// - Returns: the seconds of the longest write to `bystander` in that time.
    @discardableResult
    package func burst(_ commands: [[String: Any]], snapshotsOf pool: String, seconds: Int, bystander: String)
        throws -> Double
    {
        let answer = try ask(
            "burst", ["commands": commands, "pool": pool, "seconds": seconds, "bystander": bystander],
            limit: 180)
        guard let codes = answer["codes"] as? [Int], codes.allSatisfy({ $0 == 0 }),
            let longest = answer["longest_ms"] as? Int
        else {
            throw Failure(description: "a command of a burst failed: \(answer) for \(commands)")
        }
        return Double(longest) / 1000
    }

    // MARK: Objects

    /// Starts clients that write to a pool, and one that reads what they write.
    /// - Parameter pause: the seconds between two writes of a client.
    package func write(
        to pool: String, _ changes: Changes = .all, writers: Int = 1, snapshots: Bool = false,
        seed: UInt64 = 0, pause: Double = 0.01
    ) throws {
        try ask(
            "write",
            [
                "pool": pool, "changes": changes.names, "writers": writers, "snapshots": snapshots,
                "seed": "\(seed)", "pause": pause,
            ], limit: 60)
    }

    /// The lost or stale data that reads have found, and the operations that failed.
    package private(set) var violations: [String] = []

    /// The number of acknowledged writes in each pool.
    package func progress() throws -> [String: Int] {
        let answer = try ask("progress", [:], limit: 30)
        violations = answer["violations"] as? [String] ?? []
        return answer["done"] as? [String: Int] ?? [:]
    }

    /// Waits until every pool has acknowledged `more` further writes.
    package func waitForWrites(_ more: Int = 5, limit: Double = 120) throws {
        let wanted = try progress().mapValues { $0 + more }
        var timeout = Timeout(limit)
        while true {
            let done = try progress()
            let late = wanted.filter { done[$0.key, default: 0] < $0.value }
            guard !late.isEmpty, violations.isEmpty else { return }
            guard !timeout.isOver() else {
                throw Failure(
                    description: "after \(limit) s no writes are acknowledged in \(late.keys.sorted())")
            }
            usleep(100_000)
        }
    }

    /// Lets the clients finish, and reads everything back.
    /// - Returns: the number of objects, including those in snapshots.
    package func stopAndCheck(limit: Double = 120) throws -> Int {
        try ask("stop", [:], limit: limit)
        let answer = try ask("check", [:], limit: limit)
        violations = answer["violations"] as? [String] ?? []
        return answer["count"] as? Int ?? 0
    }

    /// Discards the stopped clients, so that later checks ignore their objects.
    package func forget() throws { try ask("forget", [:], limit: 60) }

    /// Reads everything back while the clients keep writing.
    package func check(limit: Double = 120) throws -> Int {
        try ask("check", [:], limit: limit)["count"] as? Int ?? 0
    }

    /// Writes one object.
    /// - Returns: whether the write was acknowledged in time.
    package func put(_ content: String, as name: String, in pool: String, limit: Double = 60) throws -> Bool {
        try ask("put", ["pool": pool, "name": name, "content": content], limit: limit)["code"] as? Int == 0
    }

    /// Reads one object.
    /// - Returns: nil on a timeout.
    package func get(_ name: String, in pool: String, limit: Double = 60) throws -> String? {
        try ask("get", ["pool": pool, "name": name], limit: limit)["content"] as? String
    }
}
