import CephCluster
import CephEncoding
import ClusterArchive
import FoundationEssentials
import MonitorStore
import NIOConcurrencyHelpers
import NIOCore
import StatusPage
import SystemSupport

/// Evaluates the alert rules after every commit of a followed cluster, and saves the alert state.
final class AlertEvaluator {
    private let location: ArchiveLocation
    private let timeline: NIOLockedValueBox<Timeline>
    private let alerts: NIOLockedValueBox<AlertState>
    private let log: @Sendable (String) -> Void
    /// Called when commits were skipped, so that the timeline lacks their events.
    private let onSkippedCommits: @Sendable () -> Void
    private var snapshot: ClusterSnapshot?
    /// The last Paxos version that `snapshot` includes.
    private var version: UInt64 = 0
    private var saved = AlertState()
    private var isSaveFailing = false

    private var file: String { "\(location.path)/alerts.json" }

    /// - Parameter hasWebhook: whether to queue notifications.
    init(
        _ location: ArchiveLocation, _ timeline: NIOLockedValueBox<Timeline>,
        _ alerts: NIOLockedValueBox<AlertState>,
        hasWebhook: Bool, log: @escaping @Sendable (String) -> Void,
        onSkippedCommits: @escaping @Sendable () -> Void
    ) {
        (self.location, self.timeline, self.alerts, self.log, self.onSkippedCommits) = (
            location, timeline, alerts, log, onSkippedCommits
        )
        if let data = FileSystem.contents(ofRegularFile: file).map({ Data($0) }) {
            do {
                saved = try JSONDecoder().decode(AlertState.self, from: data)
            } catch {
                log("cannot read \(file), so alerts may be repeated: \(error)")
            }
        }
        let saved = saved
        alerts.withLockedValue {
            $0 = saved
            $0.hasWebhook = hasWebhook
        }
    }

    // MARK: Evaluation

    /// Evaluates the archive's newest state: at startup, and after commits were skipped.
    func catchUp() {
        do {
            let archive = try location.open()
            guard let lastCommit = try archive.lastCommit, lastCommit.version != version else { return }
            let newest = try archive.state(at: nil)
            guard newest.mark.version != version else { return }
            var before = snapshot
            let last = alerts.withLockedValue { $0.time }
            if before == nil, last > 0, let time = UInt32(exactly: last.rounded()) {
                before = try? ClusterSnapshot(archive.state(at: UTime(seconds: time)).store)
            }
            if snapshot != nil { onSkippedCommits() }
            let now = try ClusterSnapshot(newest.store)
            (snapshot, version) = (now, newest.mark.version)
            alerts.withLockedValue { $0.evaluate(now, after: before, now: newest.mark.time.inSeconds) }
            save()
        } catch {
            log("alerts are suspended because \(location.path) cannot be read: \(error)")
        }
    }

    func evaluate(_ commits: [Commit]) {
        for commit in commits where commit.version > version {
            guard var next = snapshot, commit.version == version + 1 else { return catchUp() }
            let before = next
            do {
                let events = try next.apply(commit.transaction, at: commit.time)
                if !events.isEmpty { timeline.withLockedValue { $0.add(events) } }
            } catch {
                // A newer release may have written this record. The full maps may still be readable.
                return catchUp()
            }
            let after = next
            (snapshot, version) = (after, commit.version)
            alerts.withLockedValue { $0.evaluate(after, after: before, now: commit.time.inSeconds) }
        }
        save()
    }

    /// Updates the alerts that concern the follower itself.
    func evaluateFollower(outage: String?, writeFailure: String? = nil) {
        alerts.withLockedValue {
            $0.evaluateFollower(outage: outage, writeFailure: writeFailure, now: UTime.now.inSeconds)
        }
        save()
    }

    /// Saves the state if it has changed. A new time alone is saved once a minute; a restart evaluates the
    /// rest again.
    private func save() {
        let alerts = alerts.withLockedValue { $0 }
        guard !alerts.equalsIgnoringTime(saved) || alerts.time - saved.time > 60 else { return }
        do {
            try FileSystem.replace(file, with: JSONEncoder().encode(alerts))
            (saved, isSaveFailing) = (alerts, false)
        } catch {
            if !isSaveFailing {
                log("cannot write \(file), so alerts may be repeated after a restart: \(error)")
            }
            isSaveFailing = true
        }
    }
}

/// A commit that the follower has fetched.
package struct Commit: Sendable {
    let version: UInt64
    let time: UTime
    let transaction: StoreTransaction

    package init(version: UInt64, time: UTime, transaction: StoreTransaction) {
        (self.version, self.time, self.transaction) = (version, time, transaction)
    }
}
