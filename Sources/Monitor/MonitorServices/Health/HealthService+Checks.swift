import CephCluster
import CephCommon
import CephEncoding
import CephMessages
import CephPlacement
import ConsensusTypes

/// Each monitor's checks of itself (`check_member_health`), and the leader's checks of the quorum
/// (`check_leader_health`).
extension HealthService {
    /// - Returns: whether there is a change to propose. A peon reports to the leader instead.
    func checkMember() -> Bool {
        let rank = Int32(clamping: context.quorum.rank)
        var next = dependencies.observations.memberChecks
        checkOptions(&next)
        checkStoreEngine(&next)
        if let known = quorumChecks.checks[rank] ?? (next.isEmpty ? next : nil), known == next {
            return false
        }
        guard context.quorum.isLeader else {
            context.emit(.sendToLeader(MMonHealthChecks(healthChecks: next)))
            return false
        }
        quorumChecks.checks[rank] = next
        return true
    }

    private func checkOptions(_ next: inout HealthCheckMap) {
        let options = context.options
        if options.bool(.mon_warn_on_osd_down_out_interval_zero),
            options.int(.mon_osd_down_out_interval) == 0
        {
            next.add(
                "OSD_NO_DOWN_OUT_INTERVAL", .warning,
                "mon%plurals% %names% %hasorhave% mon_osd_down_out_interval set to 0", count: 1,
                detail: ["mon.\(context.name) has mon_osd_down_out_interval set to 0"])
        }
        guard options.bool(.auth_allow_insecure_global_id_reclaim) else { return }
        if options.bool(.mon_warn_on_insecure_global_id_reclaim_allowed) {
            next.add(
                "AUTH_INSECURE_GLOBAL_ID_RECLAIM_ALLOWED", .warning,
                "mon%plurals% %isorare% allowing insecure global_id reclaim", count: 1,
                detail: [
                    "mon.\(context.name) has auth_allow_insecure_global_id_reclaim set to true"
                ])
        }
    }

    /// - Returns: whether there is something new to propose.
    func checkLeader() -> Bool {
        var next = dependencies.observations.leaderChecks
        checkVersions(&next)
        let missing = context.monmap.ranks.indices.filter { !context.quorum.members.contains($0) }
        checkQuorum(&next, without: missing)
        checkNetsplits(&next, down: Set(missing.compactMap { context.monmap.name(ofRank: $0) }))
        checkMessenger(&next)
        dependencies.checkStaleStore(&next)
        checkLocations(&next)
        if context.release >= .umbrella {
            dependencies.osdMap().addProfileChecks(to: &next)
            checkColocation(&next)
        }
        let gone = quorumChecks.checks.keys.filter { !context.quorum.members.contains(Int($0)) }
        for rank in gone { quorumChecks.checks.removeValue(forKey: rank) }
        guard next != leaderChecks else { return !gone.isEmpty }
        leaderChecks = next
        return true
    }

    /// Warns of monitors that are out of the quorum. A new cluster gets a grace period; newer releases also grant one
    /// to each new monitor, and to all monitors after the leader starts.
    private func checkQuorum(_ next: inout HealthCheckMap, without missing: [Int]) {
        let (monmap, options, release) = (context.monmap, context.options, context.release)
        let grace = options.duration(.mon_down_mkfs_grace)
        guard !missing.isEmpty, environment.now > monmap.created.advanced(by: grace) else { return }
        if release >= .reef, let runningSince {
            let running = environment.monotonicTime - runningSince
            guard running > options.duration(.mon_down_uptime_grace) else { return }
        }
        let graceOfNew = context.has(.newMonitorGrace) ? options.duration(.mon_down_added_grace) : .zero
        let detail: [String] = missing.compactMap { rank in
            let info = monmap.info(ofRank: rank)
            if let info, environment.now < info.added.advanced(by: graceOfNew) { return nil }
            let fault = info.flatMap { dependencies.observations.fault(of: $0.name) }
            let cause = fault.map { "; it seems that it \($0.text): \($0.advice)" } ?? ""
            return "mon.\(info?.name ?? "?") (rank \(rank)) addr \(info?.publicAddresses.description ?? "")"
                + " is down (out of quorum)\(cause)"
        }
        guard !detail.isEmpty else { return }
        next.add(
            "MON_DOWN", .warning,
            "\(missing.count)/\(monmap.count) mons down, quorum \(context.quorum.names(in: context.monmap).joined(separator: ","))",
            count: Int64(missing.count), detail: detail)
    }

    private func checkMessenger(_ next: inout HealthCheckMap) {
        let options = context.options
        guard options.bool(.mon_warn_on_msgr2_not_enabled), options.bool(.ms_bind_msgr2),
            context.monmap.persistentFeatures.union(context.monmap.optionalFeatures).contains(.nautilus)
        else { return }
        let detail = context.monmap.monitors.filter {
            $0.value.publicAddresses.addresses.allSatisfy { $0.kind != .msgr2 }
        }.map { name, info in
            "mon.\(name) is not bound to a msgr2 port, only \(info.publicAddresses)"
        }
        guard !detail.isEmpty else { return }
        next.add(
            "MON_MSGR2_NOT_ENABLED", .warning, "\(detail.count) monitors have not enabled msgr2",
            count: Int64(detail.count), detail: detail)
    }

    private func checkColocation(_ next: inout HealthCheckMap) {
        guard context.options.bool(.mon_warn_on_colocated_monitors) else { return }
        var namesByHost: CephMap<String, [String]> = [:]
        for (name, info) in context.monmap.monitors {
            guard let address = info.publicAddresses.addresses.first else { continue }
            namesByHost[address.socket.hostDescription, default: []].append(name)
        }
        let shared = namesByHost.filter { $0.value.count > 1 }
        guard !shared.isEmpty else { return }
        let summary = shared.map {
            "\($1.count) monitors (\($1.joined(separator: ","))) share the same ip = \($0)\n"
        }
        let detail = shared.values.joined().map { "mon.\($0) is on the same node as another monitor\n" }
        next.add("MON_COLOCATED", .warning, summary.joined(), count: 1, detail: [detail.joined()])
    }

    /// Warns of daemons with different versions once that has lasted for `mon_warn_older_version_delay`.
    private func checkVersions(_ next: inout HealthCheckMap) {
        guard context.options.bool(.mon_warn_on_older_version) else { return }
        let now = environment.monotonicTime
        let since = oldVersionsSince ?? now
        oldVersionsSince = since
        guard now - since > context.options.duration(.mon_warn_older_version_delay) else { return }
        let versions = dependencies.daemonsByVersion()
        guard versions.count > 1 else {
            oldVersionsSince = nil
            return
        }
        // The last version is the newest.
        let old = versions.elements.dropLast()
        let count = old.reduce(0) { $0 + $1.value.count }
        let who = count == 1 ? "is a daemon" : "are daemons"
        let what = old.count > 1 ? "multiple old versions" : "an older version"
        next.add(
            "DAEMON_OLD_VERSION", old.count > 1 ? .error : .warning, "There \(who) running \(what) of ceph",
            count: Int64(old.count),
            detail: old.map { version, daemons in
                daemons.map { $0 + " " }.joined()
                    + (daemons.count == 1 ? "is" : "are") + " running an older version of ceph: \(version)"
            })
    }
}
