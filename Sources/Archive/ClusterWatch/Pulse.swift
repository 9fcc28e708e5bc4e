import CephEncoding
import FoundationEssentials
import NIOConcurrencyHelpers
import NIOCore
import StatusPage
import SystemSupport

/// How the following goes.
final class Pulse: Sendable {
    struct State: Sendable {
        /// When a monitor answered last.
        var heard: NIODeadline?
        /// Of the newest commit.
        var version: UInt64 = 0
        var time = UTime.zero
        /// When it came here.
        var changed: NIODeadline?
        /// Of the newest commit with a manager's report.
        var reported: UTime?
        /// Commits that no monitor had any more.
        var missed: UInt64 = 0
        /// Why the archive cannot be written.
        var writeFailure: String?
    }

    /// A monitor is asked twice a second, and a manager has something to commit every few seconds.
    private static let patience = (answer: TimeAmount.seconds(60), commit: TimeAmount.seconds(60))
    private let state = NIOLockedValueBox(State())

    func change(_ body: (inout State) -> Void) { state.withLockedValue(body) }
    var current: State { state.withLockedValue { $0 } }

    func heard(_ commits: [Commit]) {
        let reports = commits.last { $0.transaction.operations.contains { $0.prefix == "mgrstat" } }
        change { state in
            state.heard = .now()
            if let reports { state.reported = reports.time }
            guard let last = commits.last else { return }
            (state.version, state.time, state.changed) = (last.version, last.time, .now())
        }
    }

    var isAnswered: Bool { current.heard.map { .now() - $0 < Self.patience.answer } ?? false }

    /// Why nobody knows how the cluster is now; nil if all is well.
    var trouble: String? {
        guard isAnswered else { return "no monitor answers" }
        let state = current
        // Without a manager, nothing may happen for hours.
        guard let reported = state.reported, let changed = state.changed,
            state.time.seconds - min(reported.seconds, state.time.seconds) < 30,
            .now() - changed > Self.patience.commit
        else { return nil }
        return "the monitors have no quorum: nothing has been committed for a minute"
    }
}

extension UTime {
    static var now: UTime {
        let time = SystemClock.wall
        return UTime(seconds: UInt32(truncatingIfNeeded: time.seconds), nanoseconds: UInt32(time.nanoseconds))
    }
}
