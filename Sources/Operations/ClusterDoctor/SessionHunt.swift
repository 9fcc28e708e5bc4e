import CephEncoding
import Messenger
import NIOPosix

/// Runs the same work in a client session with each of several addresses at once, and keeps the first result.
struct SessionHunt<Value: Sendable>: Sendable {
    /// Nil if no session finished its work in time.
    private(set) var value: Value?
    /// Whether a monitor refused to authenticate the client.
    private(set) var isRefused = false

    init(
        _ addresses: [EntityAddress], _ configuration: MonClientConfiguration,
        until deadline: ContinuousClock.Instant, _ work: @escaping @Sendable (MonClient) async throws -> Value
    ) async {
        let clients = addresses.map { address in
            var single = configuration
            single.monitors = [EntityAddressVector([address])]
            single.onlyKind = address.kind
            return MonClient(group: MultiThreadedEventLoopGroup.singleton, configuration: single)
        }
        // Only a shutdown ends a connection attempt.
        let timeout = Task {
            try? await Task.sleep(until: deadline)
            for client in clients { await client.shutdown() }
        }
        await withThrowingTaskGroup(of: Value.self) { group in
            for client in clients { group.addTask { try await work(client) } }
            while value == nil, let result = await group.nextResult() {
                value = try? result.get()
                if case .failure(MonClientError.authentication) = result { isRefused = true }
            }
            timeout.cancel()
        }
        await timeout.value
    }
}
