import CephEncoding
import CephMessages
import Messenger
import NIOConcurrencyHelpers
import NIOPosix

/// Clients that subscribe to the osdmap.
final class MapSubscribers: Sendable {
    private struct State {
        var epochs: [UInt32]
        /// The pending call of `wait(for:)`, and the number of clients that still lack its epoch.
        var waiter: (epoch: UInt32, missing: Int, continuation: CheckedContinuation<Void, Never>)?
    }

    private let state: NIOLockedValueBox<State>
    private let clients: [MonClient]
    var count: Int { clients.count }

    init(
        _ count: Int, of target: MonClientConfiguration, from epoch: UInt32,
        _ group: MultiThreadedEventLoopGroup
    ) async throws {
        let state = NIOLockedValueBox(State(epochs: Array(repeating: 0, count: count)))
        self.state = state
        var clients: [MonClient] = []
        for number in 0..<count {
            var configuration = target
            configuration.subscriptions["osdmap"] = MMonSubscribe.Item(start: UInt64(epoch))
            configuration.onMessage = { message in
                guard let map = message.body as? MOSDMap, let newest = map.incrementalMaps.keys.max() else {
                    return
                }
                Self.note(newest, of: number, in: state)
            }
            clients.append(try await MonClient.connected(configuration, group))
        }
        self.clients = clients
    }

    private static func note(_ epoch: UInt32, of number: Int, in state: NIOLockedValueBox<State>) {
        let continuation = state.withLockedValue { state -> CheckedContinuation<Void, Never>? in
            let old = state.epochs[number]
            state.epochs[number] = max(old, epoch)
            guard let waiter = state.waiter, old < waiter.epoch, epoch >= waiter.epoch else { return nil }
            state.waiter?.missing -= 1
            guard waiter.missing == 1 else { return nil }
            state.waiter = nil
            return waiter.continuation
        }
        continuation?.resume()
    }

    /// Waits until every client has received `epoch`.
    func wait(for epoch: UInt32) async {
        await withCheckedContinuation { continuation in
            let isComplete = state.withLockedValue { state in
                let missing = state.epochs.count { $0 < epoch }
                if missing == 0 { return true }
                state.waiter = (epoch, missing, continuation)
                return false
            }
            if isComplete { continuation.resume() }
        }
    }
}
