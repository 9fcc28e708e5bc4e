import CephCluster
import CephCommon
import CephEncoding
import CephMessages
import ConsensusTypes
import NIOCore

/// Subscriptions of managers and their clients: the map whenever it changes, and every few seconds a digest
/// of the cluster's state.
extension MgrService {
    /// Sends a session the manager map and the digests that it lacks (`check_sub`).
    package func checkSubscriptions(of session: Session) {
        if var subscription = session.subscriptions["mgrmap"], subscription.next <= UInt64(map.epoch) {
            context.push(MMgrMap(map: map, release: context.release), to: session)
            subscription.next = UInt64(map.epoch) + 1
            session.subscriptions["mgrmap"] = subscription.isOneTime ? nil : subscription
        }
        guard let subscription = session.subscriptions["mgrdigest"] else { return }
        // A new subscription is answered at once.
        if subscription.next == 0 {
            session.subscriptions["mgrdigest"]?.next = 1
            cancelDigests()
        }
        if digestTimer == nil { sendDigests() }
    }

    /// Sends digests immediately when the health checks change.
    package func postPaxosUpdate() {
        guard digestTimer != nil, isActive else { return }
        if dependencies.health().checks != sentHealth { sendDigests() }
    }

    /// The active manager may not have been dropped after all.
    package func didDiscardChanges() { sendDigests() }

    /// Sends digests to all subscribers, again every `mon_mgr_digest_period`.
    func sendDigests() {
        cancelDigests()
        let receivers = dependencies.sessions().filter { $0.subscriptions["mgrdigest"] != nil }
        guard !receivers.isEmpty else {
            sentHealth = nil
            return
        }
        if isActive {
            let report = dependencies.health()
            sentHealth = report.checks
            let digest = makeDigest(report)
            for session in receivers { context.push(digest, to: session) }
        }
        let period = context.options.duration(.mon_mgr_digest_period)
        digestTimer = context.scheduler.schedule(after: period) { [self] in
            digestTimer = nil
            sendDigests()
        }
    }

    private func makeDigest(_ report: HealthReport) -> MMgrDigest {
        var health = CephFormatter(.json, release: context.release)
        health.object("health") { report.dump(to: &$0, withDetail: true) }
        var status = CephFormatter(.json, release: context.release)
        dependencies.dumpStatus(&status)
        var digest = MMgrDigest()
        digest.health = health.output
        digest.monStatus = status.output
        return digest
    }

    func cancelDigests() {
        if let digestTimer { context.scheduler.cancel(digestTimer) }
        digestTimer = nil
    }
}
