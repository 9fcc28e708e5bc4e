import Consensus
import Monitor
import NIOConcurrencyHelpers

/// Times the store's writes. Any thread may read the result, also while a write is blocked.
final class WriteClock: Sendable {
    private struct State {
        var writingSince: ContinuousClock.Instant?
        var syncCount: UInt64 = 0
        var latestSync = Duration.zero
        var latestSyncEnded = ContinuousClock.now
    }

    private let state = NIOLockedValueBox(State())

    /// Runs a write, and returns its duration. Only one write runs at a time.
    func measure(isSync: Bool, _ write: () -> Void) -> Duration {
        let began = ContinuousClock.now
        state.withLockedValue { $0.writingSince = began }
        write()
        let ended = ContinuousClock.now
        state.withLockedValue { state in
            state.writingSince = nil
            guard isSync else { return }
            state.syncCount += 1
            (state.latestSync, state.latestSyncEnded) = (ended - began, ended)
        }
        return ended - began
    }

    var activity: DiskActivity {
        let state = state.withLockedValue { $0 }
        let now = ContinuousClock.now
        var activity = DiskActivity()
        (activity.syncCount, activity.latestSync) = (state.syncCount, state.latestSync)
        activity.sinceLatestSync = now - state.latestSyncEnded
        activity.currentWrite = state.writingSince.map { now - $0 } ?? .zero
        return activity
    }
}
