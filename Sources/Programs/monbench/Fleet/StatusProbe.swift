import Messenger
import NIOConcurrencyHelpers

/// Measures how long one monitor takes to answer `status`.
final class StatusProbe: Sendable {
    private struct State {
        var electionEpoch = 0
        var asked: ContinuousClock.Instant?
        var longestWait = Duration.zero
    }

    private let client: MonClient
    private let state = NIOLockedValueBox(State())

    init(_ client: MonClient) { self.client = client }

    /// The election epoch in the latest reply.
    var electionEpoch: Int { state.withLockedValue { $0.electionEpoch } }

    /// Includes a request that is still waiting.
    var longestWait: Duration {
        state.withLockedValue { max($0.longestWait, $0.asked?.duration(to: .now) ?? .zero) }
    }

    /// Asks five times per second, until the task is cancelled.
    func poll() async throws {
        while true {
            let asked = ContinuousClock.now
            state.withLockedValue { $0.asked = asked }
            try await refresh()
            state.withLockedValue { ($0.asked, $0.longestWait) = (nil, max($0.longestWait, .now - asked)) }
            try await Task.sleep(for: .milliseconds(200))
        }
    }

    func refresh() async throws {
        struct Status: Decodable { let electionEpoch: UInt32 }
        let reply = try await client.command(#"{"prefix":"status","format":"json"}"#)
        let epoch = try reply.decoded(as: Status.self, command: "status").electionEpoch
        state.withLockedValue { $0.electionEpoch = Int(epoch) }
    }
}
