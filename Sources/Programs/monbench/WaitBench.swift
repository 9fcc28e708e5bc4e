import ArgumentParser
import FoundationEssentials
import Messenger
import NIOCore
import NIOPosix
import SystemSupport

/// `monbench trace`: reports every write of one client, to show the effect of a fault.
struct TraceBench: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "trace",
        abstract: "Writes 50 times per second, and prints when each write began and ended.",
        discussion: """
            Each line has two Unix times in seconds. The client overwrites one config key under monbench/.

              monbench trace /etc/ceph/ceph.conf --monitor b --seconds 60
            """)

    @Argument(help: "The cluster's ceph.conf.")
    var conf: String

    @OptionGroup var credentials: Credentials

    @Option(help: "The monitor to connect to. The client moves to another one if it is disconnected.")
    var monitor: String

    @Option(help: "Duration in seconds.")
    var seconds = 60

    func validate() throws {
        guard (1...86_400).contains(seconds) else { throw ValidationError("--seconds takes 1 to 86400") }
    }

    func run() async throws {
        let group = MultiThreadedEventLoopGroup(numberOfThreads: 1)
        let target = try await credentials.target(conf, group)
        let first = try await MonClient.connected(target, group)
        let monmap = first.monMap
        await first.shutdown()
        let client = try await MonClient.connected(target.limited(to: monitor, of: monmap), group)
        let (key, end) = (#""key":"monbench/trace/\#(monitor)""#, ContinuousClock.now + .seconds(seconds))
        while ContinuousClock.now < end {
            let began = Date().timeIntervalSince1970
            try await client.require(#"{"prefix":"config-key set",\#(key),"val":"\#(began)"}"#)
            try OpenFile(.output).write("\(began) \(Date().timeIntervalSince1970)\n".utf8)
            try await Task.sleep(for: .milliseconds(20))
        }
        try await client.require(#"{"prefix":"config-key rm",\#(key)}"#)
        await client.shutdown()
    }
}

/// `monbench scan`: measures how long a scan of a large store delays other clients.
struct ScanBench: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "scan",
        abstract: "Prints the longest wait of a client, in ms, during each `config-key ls`.",
        discussion: """
            Fills the store of a single test monitor with config keys under monbench/, and leaves them there.

              monbench scan test/ceph.conf --megabytes 1000
            """)
    private static let valueSize = 50_000
    private static let writers = 16

    @Argument(help: "The cluster's ceph.conf.")
    var conf: String

    @OptionGroup var credentials: Credentials

    @Option(help: "The total size of the values.")
    var megabytes = 1000

    @Option(help: "The number of scans.")
    var rounds = 3

    func validate() throws {
        guard (1...100_000).contains(megabytes), (1...1000).contains(rounds) else {
            throw ValidationError("--megabytes takes 1 to 100000, --rounds 1 to 1000")
        }
    }

    func run() async throws {
        let group = MultiThreadedEventLoopGroup(numberOfThreads: 2)
        let target = try await credentials.target(conf, group)
        let (scanner, reader) = (
            try await MonClient.connected(target, group), try await MonClient.connected(target, group)
        )
        try await fill(through: scanner)
        for _ in 0..<rounds {
            // Let compactions finish.
            try await Task.sleep(for: .seconds(2))
            let waits = Task { try await longestWait(of: reader) }
            try await scanner.require(#"{"prefix":"config-key ls"}"#)
            waits.cancel()
            print(try await waits.value / .milliseconds(1))
        }
        await scanner.shutdown()
        await reader.shutdown()
    }

    private func fill(through client: MonClient) async throws {
        // The store cannot compress random text.
        let bytes = (0..<Self.valueSize / 4 * 3).map { _ in UInt8.random(in: .min ... .max) }
        let (value, count) = (Data(bytes).base64EncodedString(), megabytes * 1_000_000 / Self.valueSize)
        try await withThrowingTaskGroup(of: Void.self) { tasks in
            for writer in 0..<Self.writers {
                tasks.addTask {
                    for key in stride(from: writer, to: count, by: Self.writers) {
                        try await client.require(
                            #"{"prefix":"config-key set","key":"monbench/scan/\#(key)","val":"\#(value)"}"#)
                    }
                }
            }
            try await tasks.waitForAll()
        }
    }

    /// Sends reads until the task is cancelled.
    private func longestWait(of client: MonClient) async throws -> Duration {
        var longest = Duration.zero
        repeat {
            let began = ContinuousClock.now
            // A task of its own, so that the cancellation does not end the last read.
            try await Task { try await client.require(#"{"prefix":"fsid"}"#) }.value
            longest = max(longest, ContinuousClock.now - began)
            try? await Task.sleep(for: .milliseconds(1))
        } while !Task.isCancelled
        return longest
    }
}

extension MonClient {
    /// Sends a command that must succeed.
    fileprivate func require(_ json: String) async throws {
        let reply = try await command(json)
        guard reply.code == 0 else { throw BenchError("\(reply.status) (\(reply.code))") }
    }
}
