import Glibc

extension Spawn {
    private static let outputLimit = 16 << 20

    /// Runs a program, which may be in `PATH`, and returns its standard output; nil if it cannot be started.
    /// - Parameter limit: the time after which the program is killed, and its output so far is returned.
    package static func output(
        of words: [String], environment: [String: String]? = nil, within limit: Duration
    ) -> String? {
        outputBytes(of: words, environment: environment, within: limit).map {
            String(decoding: $0, as: UTF8.self)
        }
    }

    /// Runs a program as `output(of:environment:within:)` does, and returns the bytes unchanged.
    static func outputBytes(of words: [String], environment: [String: String]? = nil, within limit: Duration)
        -> [UInt8]?
    {
        // Unlike `pipe`, this sets close-on-exec atomically, so another thread's child cannot keep an end open.
        var ends: [Int32] = [0, 0]
        let type = Int32(SOCK_STREAM.rawValue | SOCK_CLOEXEC.rawValue)
        guard socketpair(AF_UNIX, type, 0, &ends) == 0 else { return nil }
        defer { close(ends[0]) }
        var child = Spawn(words)
        child.environment = environment
        child.searchesPath = true
        child.redirections = [
            .duplicate(1, of: ends[1]), .read(0, from: "/dev/null"), .write(2, to: "/dev/null"),
        ]
        let process = try? child.start()
        close(ends[1])
        guard let process else { return nil }
        let output = bytes(from: ends[0], until: .now + limit)
        kill(process, SIGKILL)
        _ = try? wait(for: process)
        return output
    }

    private static func bytes(from descriptor: Int32, until deadline: ContinuousClock.Instant) -> [UInt8] {
        var output: [UInt8] = []
        var chunk = [UInt8](repeating: 0, count: 1 << 16)
        while .now < deadline, output.count < outputLimit {
            var waiting = pollfd(fd: descriptor, events: Int16(POLLIN), revents: 0)
            guard poll(&waiting, 1, 100) > 0 else { continue }
            let count = read(descriptor, &chunk, chunk.count)
            guard count > 0 else { break }
            output += chunk[..<count]
        }
        return output
    }
}
