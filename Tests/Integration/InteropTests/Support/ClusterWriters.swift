import CephAuth
import CephCluster
import CephEncoding
import Foundation
import Messenger
import NIOConcurrencyHelpers
import NIOCore
import NIOPosix
import TestSupport
import Testing

/// In-process clients, each with its own connection to a cluster, that write until they are stopped.
final class ClusterWriters: Sendable {
    /// The acknowledged writes.
    struct Result: Sendable {
        /// The keys that were set. Each key is set only once.
        var keys: [String] = []
        /// The ids that `osd create` returned.
        var ids: [Int] = []
        /// The number of `osd create` commands that were resent after a lost connection, and so may have run
        /// twice.
        var doubtful = 0
        var failures: [String] = []
        /// The latency of each key write.
        var times: [Duration] = []
    }

    private struct State: Sendable {
        var result = Result()
        var isStopped = false
    }

    private let clients: [MonClient]
    private let pause: Duration
    private let state = NIOLockedValueBox(State())
    static let group = MultiThreadedEventLoopGroup(numberOfThreads: 2)

    static func client(
        of cluster: OwnCluster, group: MultiThreadedEventLoopGroup = ClusterWriters.group,
        startingAt addresses: [String]? = nil
    ) throws -> MonClient {
        let keyring = try Data(contentsOf: URL(fileURLWithPath: "\(cluster.directory.path)/keyring"))
        let configuration = MonClientConfiguration(
            monitors: (addresses ?? cluster.addresses).compactMap { EntityAddressVector($0) },
            name: AuthEntityName(.client, "admin"), keyring: try KeyRing(bytes: ByteBuffer(bytes: keyring)))
        return MonClient(group: group, configuration: configuration)
    }

    /// - Parameter pause: the time between two writes of a client.
    init(_ count: Int, on cluster: OwnCluster, pause: Duration = .milliseconds(20)) throws {
        self.pause = pause
        clients = try (0..<count).map { _ in try Self.client(of: cluster) }
    }

    /// Runs `body` while the clients write. The last client creates OSDs, which exposes commands that run
    /// twice; the others set keys.
    func write(while body: () async throws -> Void) async throws -> Result {
        for client in clients { try await client.connect() }
        try await withThrowingTaskGroup(of: Void.self) { tasks in
            for (number, client) in clients.enumerated() {
                let isLast = number == clients.count - 1
                tasks.addTask { isLast ? await self.create(client) : await self.setKeys(client, number) }
            }
            defer { state.withLockedValue { $0.isStopped = true } }
            try await body()
        }
        for client in clients { await client.shutdown() }
        return state.withLockedValue { $0.result }
    }

    /// Waits until `more` further keys have been set.
    func waitForKeys(_ more: Int) async throws {
        func count() -> Int { state.withLockedValue { $0.result.keys.count } }
        let wanted = count() + more
        try await eventually("\(more) more keys are set") { count() >= wanted }
    }

    private var isStopped: Bool { state.withLockedValue { $0.isStopped } }

    private func setKeys(_ client: MonClient, _ number: Int) async {
        var turn = 0
        while !isStopped {
            turn += 1
            let key = "writers/\(number)/\(turn)"
            let json = #"{"prefix":"config-key set","key":"\#(key)","val":"\#(turn)"}"#
            let began = ContinuousClock.now
            await run(json, client) { reply, result in
                result.keys.append(key)
                result.times.append(ContinuousClock.now - began)
            }
            try? await Task.sleep(for: pause)
        }
    }

    private func create(_ client: MonClient) async {
        while !isStopped, state.withLockedValue({ $0.result.ids.count < 500 }) {
            let before = client.connection
            await run(#"{"prefix":"osd create"}"#, client) { reply, result in
                let text = String(buffer: reply.output).trimmingCharacters(in: .whitespacesAndNewlines)
                // The id is returned even if the leader that ran the command died before replying.
                if let id = Int(text) {
                    result.ids.append(id)
                } else {
                    result.failures.append("osd create gave no id: \(text)")
                }
                if before == nil || client.connection != before { result.doubtful += 1 }
            }
            try? await Task.sleep(for: pause * 3)
        }
    }

    private func run(
        _ json: String, _ client: MonClient, _ note: (MonClientReply, inout Result) -> Void
    ) async {
        do {
            let reply = try await client.command(json)
            state.withLockedValue { state in
                if reply.code == 0 {
                    note(reply, &state.result)
                } else {
                    state.result.failures.append("\(json): \(reply.code) \(reply.status)")
                }
            }
        } catch {
            state.withLockedValue { $0.result.failures.append("\(json): \(error)") }
        }
    }
}
