import CephCluster
import CephCommon
import CephEncoding
import ClusterArchive
import FoundationEssentials
import NIOConcurrencyHelpers
import NIOCore
import StatusPage
import StoreModel

/// The follower's progress, shared between threads.
final class FollowerStatus: Sendable {
    struct State: Sendable {
        /// When a monitor last replied.
        var lastReply: NIODeadline?
        /// The Paxos version and time of the newest commit.
        var version: UInt64 = 0
        var time = UTime.zero
        /// When the newest commit arrived.
        var lastArrival: NIODeadline?
        /// The time of the newest commit with a manager's report.
        var reported: UTime?
        /// The number of commits that the monitors trimmed before they were fetched.
        var missed: UInt64 = 0
        /// Why the archive cannot be written.
        var writeFailure: String?
    }

    /// Both timeouts are generous: a monitor is polled twice a second, and a manager reports every few
    /// seconds.
    private static let timeouts = (reply: TimeAmount.seconds(60), commit: TimeAmount.seconds(60))
    private let state = NIOLockedValueBox(State())

    func change(_ body: (inout State) -> Void) { state.withLockedValue(body) }
    var current: State { state.withLockedValue { $0 } }

    func received(_ commits: [Commit]) {
        let reports = commits.last { $0.transaction.operations.contains { $0.prefix == StorePrefix.mgrStat } }
        change { state in
            state.lastReply = .now()
            if let reports { state.reported = reports.time }
            guard let last = commits.last else { return }
            (state.version, state.time, state.lastArrival) = (last.version, last.time, .now())
        }
    }

    var hasRecentReply: Bool { current.lastReply.map { .now() - $0 < Self.timeouts.reply } ?? false }

    /// The present, if no commit has arrived lately. The monotonic clock decides, because this host's may be wrong.
    var silentUntil: UTime? {
        let limit = TimeAmount.seconds(Int64(UnobservedTime.longestPause))
        return current.lastArrival.map { .now() - $0 > limit } ?? true ? .now : nil
    }

    /// Why the cluster's current state is unknown; nil if the follower is up to date.
    var outage: String? {
        guard hasRecentReply else { return "no monitor answers" }
        let state = current
        // Without a manager, nothing may happen for hours.
        guard let reported = state.reported, let changed = state.lastArrival,
            state.time.seconds - min(reported.seconds, state.time.seconds) < 30,
            .now() - changed > Self.timeouts.commit
        else { return nil }
        return "the monitors have no quorum: nothing has been committed for a minute"
    }
}
