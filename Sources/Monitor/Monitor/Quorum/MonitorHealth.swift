import CephAuth
import CephCluster
import CephCommon
import CephEncoding
import Consensus
import ConsensusTypes
import MonitorServices

/// The health checks that need the state of consensus or of the sessions.
struct MonitorHealth: MonitorObservations, MonitorComponent {
    unowned let monitor: Monitor

    private var member: QuorumMember { monitor.member }

    var memberChecks: HealthCheckMap {
        var checks = HealthCheckMap()
        DiskHealth(monitor: monitor).check(&checks)
        FaultHealth(monitor: monitor).check(&checks)
        checkOwnDiskSpeed(&checks)
        checkSessions(&checks)
        checkReclaims(&checks)
        monitor.keyKeeper.check(&checks)
        UncomparedVersions(monitor: monitor).check(&checks)
        if monitor.commands.extras.hasNewerDaemons { UnsupportedRelease.check(monitor.services, &checks) }
        return checks
    }

    var leaderChecks: HealthCheckMap {
        var checks = HealthCheckMap()
        member.timeCheck.check(&checks)
        checkScrub(&checks)
        checkSlowDisks(&checks)
        return checks
    }

    func fault(of name: String) -> QuorumFault? { monitor.fault(of: name) }
    func rank(of session: Session) -> Int? { monitor.rank(of: session) }
    func dumpStatus(to formatter: inout CephFormatter) { monitor.dumpStatus(to: &formatter) }

    func separatedPairs(without down: Set<Int32>) -> [(Int32, Int32)] {
        member.elector.tracker.separatedPairs(without: down)
    }

    /// Warns of clients that have reclaimed their global id insecurely.
    private func checkReclaims(_ next: inout HealthCheckMap) {
        guard monitor.options.bool(.auth_allow_insecure_global_id_reclaim),
            monitor.options.bool(.mon_warn_on_insecure_global_id_reclaim)
        else { return }
        var detail = monitor.sessionsInOrder.filter {
            $0.authentication.session?.globalIDStatus == .reclaimInsecure
        }.map { "\($0.authName) at \($0.addresses) is using insecure global_id reclaim" }
        guard !detail.isEmpty else { return }
        let limit = max(1, monitor.options.int(.mon_health_max_detail))
        if detail.count >= limit { detail = detail.prefix(limit) + ["..."] }
        next.add(
            "AUTH_INSECURE_GLOBAL_ID_RECLAIM", .warning,
            "client%plurals% %isorare% using insecure global_id reclaim", count: Int64(detail.count),
            detail: detail)
    }

    private func checkSessions(_ next: inout HealthCheckMap) {
        checkFormerAddresses(&next)
        guard monitor.isAtSessionLimit else { return }
        next.add(
            "MON_SESSION_LIMIT", .warning, "mon%plurals% %names% cannot accept more clients", count: 1,
            detail: [
                "mon.\(monitor.name) \(QuorumFault.sessionLimit.text), \(monitor.sessionLimit): \(QuorumFault.sessionLimit.advice)"
            ])
    }

    private func checkOwnDiskSpeed(_ next: inout HealthCheckMap) {
        guard member.hasSlowDisk else { return }
        next.add(
            "MON_DISK_SLOW", .warning, "slow disk on mon%plurals% %names%", count: 1,
            detail: [
                "mon.\(monitor.name) delays every commit, because its syncs take ten times as long as a peer's"
            ])
    }

    /// Names the monitors that have left the quorum because of their disks.
    private func checkSlowDisks(_ next: inout HealthCheckMap) {
        let ranks = member.abstainingRanks.subtracting(monitor.quorum).sorted()
        let names = ranks.compactMap { monmap.name(ofRank: $0) }.map { "mon.\($0)" }
        guard !names.isEmpty else { return }
        next.add(
            "MON_DISK_SLOW", .warning, "slow disk on \(names.joined(separator: ", "))",
            count: Int64(names.count),
            detail: names.map { "\($0) has left the quorum until its disk has recovered" })
    }

    private func checkScrub(_ next: inout HealthCheckMap) {
        let record = member.scrub.record
        let interval = monitor.tunables.scrubInterval
        let age = member.scrub.age(of: record)
        let last =
            age == nil ? "no scrub has finished yet" : "the last complete scrub was at \(record.finished)"
        if !record.mismatches.isEmpty {
            next.add(
                "MON_SCRUB_MISMATCH", .error, "a scrub found that the monitors' stores differ",
                count: Int64(record.mismatches.count),
                detail: record.mismatches.map { "the store of mon.\($0) differed at \(record.finished)" })
        }
        let isOverdue = interval > .zero && (age ?? .zero) > interval * 2
        guard record.isUnfinished || isOverdue, !member.scrub.isRunning else { return }
        // A new leader gets a minute to repeat an interrupted scrub or to start an overdue one.
        guard environment.monotonicTime - monitor.quorumSince > .seconds(60) else { return }
        next.add(
            "MON_NOT_SCRUBBED", .warning,
            record.isUnfinished
                ? "the last scrub of the monitors did not finish" : "a scrub of the monitors is overdue",
            count: 1, detail: ["\(last); run 'ceph mon scrub'"])
    }

    /// Warns of peers that still connect to this monitor's former addresses.
    private func checkFormerAddresses(_ next: inout HealthCheckMap) {
        let former = monitor.formerAddresses
        guard !former.all.isEmpty, !former.visitors.isEmpty else { return }
        let addresses = former.all.map(\.description).joined(separator: " or ")
        let advice = "set in its ceph.conf: mon_host = \(monmap.hostsText)"
        let limit = max(1, monitor.options.int(.mon_health_max_detail))
        var detail = former.visitors.keys.sorted().prefix(limit).map {
            "\($0) connected to mon.\(monitor.name) at its old address \(addresses); \(advice)"
        }
        if former.visitors.count > limit { detail.append("...") }
        next.add(
            "MON_OLD_ADDRESS_IN_USE", .warning,
            "clients or daemons still connect to old addresses of mon%plurals% %names%",
            count: 1, detail: detail)
    }
}
