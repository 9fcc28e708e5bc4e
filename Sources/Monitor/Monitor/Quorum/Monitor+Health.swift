import CephCommon
import CephEncoding
import Consensus

/// The health checks that need the state of consensus or of the sessions.
extension Monitor {
    /// Adds the known causes to the details of `MON_DOWN`.
    package func checkAbsences(_ next: inout HealthCheckMap) {
        for name in monmap.ranks {
            guard let fault = fault(of: name),
                let line = next.checks["MON_DOWN"]?.detail.firstIndex(where: {
                    $0.hasPrefix("mon.\(name) (rank")
                })
            else { continue }
            next.checks["MON_DOWN"]?.detail[line] += "; it seems that it \(fault.text): \(fault.advice)"
        }
        checkSlowDisks(&next)
    }

    /// The known reason why a running monitor is out of the quorum.
    package func fault(of name: String) -> QuorumFault? { member.prober.fault(of: name) }

    var isAtSessionLimit: Bool { sessions.count >= sessionLimit }

    package func checkSessions(_ next: inout HealthCheckMap) {
        checkFormerAddresses(&next)
        guard isAtSessionLimit else { return }
        next.add(
            "MON_SESSION_LIMIT", .warning, "mon%plurals% %names% cannot accept more clients", count: 1,
            detail: [
                "mon.\(name) \(QuorumFault.sessionLimit.text), \(sessionLimit): \(QuorumFault.sessionLimit.advice)"
            ])
    }

    /// Names the monitors that have left the quorum because of their disks.
    private func checkSlowDisks(_ next: inout HealthCheckMap) {
        let ranks = member.abstainingRanks.subtracting(quorum).sorted()
        let names = ranks.compactMap { monmap.name(ofRank: $0) }.map { "mon.\($0)" }
        guard !names.isEmpty else { return }
        next.add(
            "MON_DISK_SLOW", .warning, "slow disk on \(names.joined(separator: ", "))",
            count: Int64(names.count),
            detail: names.map { "\($0) has left the quorum until its disk has recovered" })
    }

    package func checkScrub(_ next: inout HealthCheckMap) {
        let (record, interval) = (member.scrub.record, tunables.scrubInterval)
        let age = member.scrub.age(of: record)
        let last =
            age == nil ? "no scrub has finished yet" : "the last complete scrub was at \(record.finished)"
        if !record.mismatches.isEmpty {
            next.add(
                "MON_SCRUB_MISMATCH", .error, "a scrub found that the monitors' stores differ",
                count: Int64(record.mismatches.count),
                detail: record.mismatches.map { "the store of mon.\($0) differed at \(record.finished)" })
        }
        // A new leader gets a minute to repeat an interrupted scrub or to start an overdue one.
        guard !member.scrub.isRunning, environment.monotonicTime - quorumSince > .seconds(60),
            record.isUnfinished || interval > .zero && (age ?? .zero) > interval * 2
        else { return }
        next.add(
            "MON_NOT_SCRUBBED", .warning,
            record.isUnfinished
                ? "the last scrub of the monitors did not finish" : "a scrub of the monitors is overdue",
            count: 1, detail: ["\(last); run 'ceph mon scrub'"])
    }

    /// Warns of peers that still connect to this monitor's former addresses.
    private func checkFormerAddresses(_ next: inout HealthCheckMap) {
        let former = formerAddresses
        guard !former.all.isEmpty, !former.visitors.isEmpty else { return }
        let addresses = former.all.map(\.description).joined(separator: " or ")
        let advice = "set in its ceph.conf: mon_host = \(monmap.hostsText)"
        let limit = max(1, options.int(.mon_health_max_detail))
        var detail = former.visitors.keys.sorted().prefix(limit).map {
            "\($0) connected to mon.\(name) at its old address \(addresses); \(advice)"
        }
        if former.visitors.count > limit { detail.append("...") }
        next.add(
            "MON_OLD_ADDRESS_IN_USE", .warning,
            "clients or daemons still connect to old addresses of mon%plurals% %names%",
            count: 1, detail: detail)
    }

    package func checkClocks(_ next: inout HealthCheckMap) { member.timeCheck.check(&next) }
}
