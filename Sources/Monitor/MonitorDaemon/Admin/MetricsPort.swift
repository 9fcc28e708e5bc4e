import WebPort

/// The HTTP server at `mon_metrics_addr`, which moves when that option changes.
///
/// A task of its own opens and closes the servers, because resolving a host name may block.
struct MetricsPort: Sendable {
    private let addresses: AsyncStream<String>.Continuation
    private let task: Task<Void, Never>

    /// - Parameters:
    ///   - first: the server that already listens at `address`; nil if the address is empty.
    ///   - open: opens a server at another address; returns nil if that fails.
    init(_ first: WebServer?, at address: String, open: @escaping @Sendable (String) async -> WebServer?) {
        let stream = AsyncStream.makeStream(of: String.self, bufferingPolicy: .bufferingNewest(1))
        addresses = stream.continuation
        task = Task {
            var server = first
            var current = address
            for await wanted in stream.stream where wanted != current {
                try? await server?.close()
                server = await open(wanted)
                current = wanted
            }
            try? await server?.close()
        }
    }

    /// - Parameter address: `HOST:PORT`; empty to stop listening.
    func move(to address: String) { addresses.yield(address) }

    func close() async {
        addresses.finish()
        await task.value
    }
}
