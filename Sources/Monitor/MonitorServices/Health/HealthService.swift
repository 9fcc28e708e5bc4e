import CephCluster
import CephCommon
import CephEncoding
import CephMessages
import CephPlacement
import ConsensusTypes
import NIOCore
import StoreModel

/// The cluster's health (src/mon/HealthMonitor.h).
///
/// | key of `health` | holds |
/// | --- | --- |
/// | `quorum` | each member's checks of itself, by rank |
/// | `leader` | the leader's checks of the quorum |
/// | `mutes` | the checks that operators have muted |
/// | `osdmap`, `mdsmap`, … | the checks of each service, written by it |
/// | `health` | `quorum` and `leader` merged |
///
/// Its versions have no values of their own: they count changes.
package final class HealthService: ServiceState, PaxosService {

    var quorumChecks = QuorumHealth()
    var leaderChecks = HealthCheckMap()
    /// The committed checks. The leader changes its working copies before the commit; an election reverts them to
    /// these.
    private var committedChecks = (quorum: QuorumHealth(), leader: HealthCheckMap())
    package private(set) var mutes: CephMap<String, HealthMute> = [:]
    var pendingMutes: CephMap<String, HealthMute> = [:]

    /// The checks that the cluster log has reported.
    private var log = HealthLog()
    /// The last summary in the cluster log.
    private var lastSummary = ""
    /// When the summary is next checked, and when it is logged again even if nothing has changed.
    private var nextCheck: UTime?
    private var nextSummary: UTime?
    /// Since when daemons of different versions have been running together.
    var oldVersionsSince: Duration?
    /// When this monitor first checked its health.
    private(set) var runningSince: Duration?
    /// Since when this leader has known of each partition between monitors.
    var netsplitsSince: [String: Duration] = [:]

    /// Set by the daemon if its store is a LevelDB.
    package var levelDBStore: LevelDBStoreNote?

    struct Dependencies {
        let observations: any MonitorObservations
        /// Every service's name, and its committed checks.
        let sources: () -> [(name: String, checks: () -> HealthCheckMap)]
        /// The leader's check for OSDs that have newer maps than its store.
        let checkStaleStore: (inout HealthCheckMap) -> Void
        let osdMap: () -> OSDMap
        let daemonsByVersion: () -> CephMap<String, [String]>
    }

    let dependencies: Dependencies

    init(context: ServiceContext, _ dependencies: Dependencies) {
        self.dependencies = dependencies
        super.init(context: context, name: StorePrefix.health)
    }

    package static var commands: [Command<HealthService>] { healthCommands }

    // MARK: State

    package var keepsVersions: Bool { false }

    package func checkNewest() throws {
        for service in dependencies.sources() {
            _ = try context.health.record(service.name, HealthCheckMap())
        }
    }

    package func forgetState() { context.health.forget() }

    package func updateFromPaxos() throws {
        committedChecks = (
            try context.health.record("quorum", QuorumHealth()),
            try context.health.record("leader", HealthCheckMap())
        )
        mutes = try context.health.record("mutes", HealthMutes()).mutes
        // Other services' commits also write under this prefix, and must not discard the leader's pending checks.
        if !hasPending { (quorumChecks, leaderChecks) = committedChecks }
    }

    /// The first version has no checks and no mutes.
    package func createInitial() throws {}

    package func createPending() throws {
        (quorumChecks, leaderChecks) = committedChecks
        pendingMutes = mutes
    }

    package func encodePending(into transaction: inout StoreTransaction) throws {
        putLastCommitted(lastCommitted + 1, into: &transaction)
        transaction.put(name, "quorum", context.encoded(quorumChecks))
        transaction.put(name, "leader", context.encoded(leaderChecks))
        transaction.put(name, "mutes", context.encoded(HealthMutes(pendingMutes)))
        var all = quorumChecks.combined { [context] in context.monmap.name(ofRank: Int($0)) }
        all.merge(leaderChecks)
        encodeHealth(all, into: &transaction)
    }

    package func read(_ proposal: StoreTransaction) throws {
        _ = try proposal.record(QuorumHealth.self, name, "quorum")
        _ = try proposal.record(HealthCheckMap.self, name, "leader")
        _ = try proposal.record(HealthMutes.self, name, "mutes")
    }

    /// Old versions are never read, so only a few are kept.
    package var keptVersions: KeptVersions? { KeptVersions(5) }
    package func shouldStashFull() -> Bool { false }

    // MARK: Messages

    package func handles(_ message: any CephMessage) -> Bool { message.is(MMonHealthChecks.self) }

    package func prepare(_ request: Request) throws -> RequestOutcome {
        guard let message = request.message.body as? MMonHealthChecks,
            let rank = dependencies.observations.rank(of: request.session)
        else { return .replied }
        // The peon reports only when its checks have changed.
        quorumChecks.checks[Int32(clamping: rank)] = message.healthChecks
        return .changed()
    }

    // MARK: Report

    /// The checks of all services, and the mutes.
    package var report: HealthReport {
        var all = HealthCheckMap()
        for service in dependencies.sources() { all.merge(service.checks()) }
        return HealthReport(checks: all, mutes: mutes)
    }

    // MARK: Time

    package func tickAsMember() {
        if runningSince == nil { runningSince = environment.monotonicTime }
        guard isActive else { return }
        var isChanged = checkMember()
        guard context.quorum.isLeader else { return }
        if checkLeader() { isChanged = true }
        if checkMutes() { isChanged = true }
        if isChanged { proposeWhenDue() }
        logPeriodically()
    }

    /// Ends mutes that have expired, or whose check went away or grew.
    private func checkMutes() -> Bool {
        let (before, checks, now) = (pendingMutes, report.checks.checks, context.earliestNow)
        for (code, mute) in before {
            if let reason = mute.reasonToEnd(now: now, check: checks[code]) {
                context.clusterLog(.info, "Health alert mute \(code) cleared (\(reason))")
                pendingMutes.removeValue(forKey: code)
            } else if !mute.isSticky, mute.count != 0, let check = checks[code], check.count < mute.count {
                pendingMutes[code]?.count = check.count
            }
        }
        return pendingMutes != before
    }

    package func onRestart() {
        (quorumChecks, leaderChecks) = committedChecks
        lastSummary = ""
        nextCheck = nil
        nextSummary = nil
    }

    // MARK: Cluster log

    private var logs: Bool { context.options.bool(.mon_health_to_clog) }
    private var logPeriod: UInt32 {
        context.options.int(.mon_health_log_update_period)
    }

    /// The checks that are not logged while they fail. Older versions log muted checks too.
    private var unloggedCodes: Set<String> { context.has(.silentMutes) ? Set(mutes.keys) : [] }

    /// Logs the transitions when a service's checks change to `updated`.
    package func logTransition(to updated: HealthCheckMap, of service: String) {
        guard logs else { return }
        let others = dependencies.sources().filter { $0.name != service }
        log.mutedCodes = unloggedCodes
        let lines = log.lines(
            from: context.health.checks(of: service), to: updated, now: environment.now, period: logPeriod,
            othersAreHealthy: others.allSatisfy { $0.checks().isEmpty })
        writeToClusterLog(lines)
    }

    private func writeToClusterLog(_ lines: [HealthLog.Line]) {
        for line in lines { context.clusterLog(ClogType(line.severity), line.text) }
    }

    /// Logs checks that are still to be reported. Also logs the summary, when it has changed
    /// (`mon_health_to_clog_tick_interval`) and from time to time (`mon_health_to_clog_interval`).
    private func logPeriodically() {
        guard logs else { return }
        let (report, now, options) = (report, environment.now, context.options)
        log.mutedCodes = unloggedCodes
        writeToClusterLog(log.overdue(in: report.checks, now: now, period: logPeriod))
        let interval: Int64 = options.int(.mon_health_to_clog_interval)
        // A single monitor logs only changes (`Monitor::win_election`).
        guard interval > 0, context.monmap.count > 1 else { return }
        let isDue = nextSummary.map { $0 <= now } ?? true
        guard isDue || nextCheck.map({ $0 <= now }) ?? true else { return }
        nextCheck = now.advanced(by: options.duration(.mon_health_to_clog_tick_interval))
        if isDue {
            nextSummary = UTime(seconds: UInt32(clamping: (Int64(now.seconds) / interval + 1) * interval))
        }
        let summary = report.summary(now: now)
        defer { lastSummary = summary }
        guard isDue || summary != lastSummary else { return }
        let level = ClogType(report.status)
        if options.bool(.mon_health_detail_to_clog), summary != lastSummary, report.status != .ok {
            context.clusterLog(level, "Health detail: \(summary)\n\(report.details(now: now))")
        } else {
            context.clusterLog(level, "overall \(summary)")
        }
    }
}

extension HealthMute {
    /// The reason why the mute is over; nil while it is not.
    fileprivate func reasonToEnd(now: UTime, check: HealthCheck?) -> String? {
        if !expires.isZero && expires <= now { return "passed TTL \(expires)" }
        if isSticky { return nil }
        guard let check else { return "health alert cleared" }
        if count != 0 {
            return check.count > count ? "count increased from \(count) to \(check.count)" : nil
        }
        return check.summary == summary ? nil : "summary changed"
    }
}

extension ClogType {
    /// The level at which the cluster log shows a check (`LogChannel::health`).
    init(_ status: HealthStatus) {
        switch status {
        case .error: self = .error
        case .warning: self = .warn
        default: self = .info
        }
    }
}
