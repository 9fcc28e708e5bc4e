import CephEncoding
import CephMessages
import Messenger
import NIOConcurrencyHelpers
import NIOCore

/// Short-lived clients that repeatedly connect, fetch the osdmap and disconnect while other clients are measured.
final class Visitors: Sendable {
    private let number: Int
    private let target: MonClientConfiguration
    private let group: any EventLoopGroup
    /// The time from connecting to receiving the osdmap.
    private let result: NIOLockedValueBox<BenchResult>

    init(_ number: Int, of target: MonClientConfiguration, _ group: any EventLoopGroup) {
        self.number = number
        self.target = target
        self.group = group
        // Zero proposers excludes this result from the throughput comparison.
        let name = number == 1 ? "1 visitor" : "\(number) visitors"
        result = NIOLockedValueBox(BenchResult(name: name, proposers: 0))
    }

    /// Runs these clients until `load` returns.
    /// - Returns: the result of `load`, followed by that of these clients, if there are any.
    func during(_ load: @Sendable () async throws -> BenchResult) async throws -> [BenchResult] {
        guard number > 0 else { return [try await load()] }
        return try await withThrowingTaskGroup(of: Void.self) { visits in
            for _ in 0..<number {
                visits.addTask { while !Task.isCancelled { try await self.visit() } }
            }
            let loaded = try await load()
            visits.cancelAll()
            try await visits.waitForAll()
            var visited = result.withLockedValue { $0 }
            visited.elapsed = loaded.elapsed
            return [loaded, visited]
        }
    }

    private func visit() async throws {
        let began = ContinuousClock.now
        let (maps, arrival) = AsyncStream.makeStream(of: Void.self)
        var configuration = target
        configuration.subscriptions["osdmap"] = MMonSubscribe.Item(start: 0)
        configuration.onMessage = { if $0.body is MOSDMap { arrival.yield() } }
        let client = try await MonClient.connected(configuration, group)
        for await _ in maps { break }
        let latency = ContinuousClock.now - began
        await client.shutdown()
        // A wait that the end of the run has cancelled is not a valid sample.
        if !Task.isCancelled { result.withLockedValue { $0.record(latency) } }
    }
}
