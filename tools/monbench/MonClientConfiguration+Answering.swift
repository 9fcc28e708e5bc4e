import Messenger
import NIOCore

extension MonClientConfiguration {
    /// The configuration in a file, once one of its monitors has accepted a client. The clients of a run would wait for ever.
    static func answering(
        file: String, name: String, within seconds: Int = 30, _ group: any EventLoopGroup
    ) async throws -> MonClientConfiguration {
        let target = try MonClientConfiguration(file: file, name: name)
        let client = MonClient(group: group, configuration: target)
        let limit = Task {
            try await Task.sleep(for: .seconds(seconds))
            await client.shutdown()
        }
        defer { limit.cancel() }
        do {
            try await client.connect()
        } catch MonClientError.shutDown {
            throw BenchError(
                "no monitor of \(file) answers within \(seconds) s: see that they run and have a quorum")
        }
        await client.shutdown()
        return target
    }
}
