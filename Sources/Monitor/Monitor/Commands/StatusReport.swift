import CephCluster
import CephCommon
import CephEncoding
import CephMessages
import CephPlacement
import Consensus
import ConsensusTypes
import MonitorServices

/// Writes the output of `ceph status` (`Monitor::get_cluster_status`), `quorum_status`, `mon_status` and
/// `time-sync-status`.
struct StatusReport: MonitorComponent {
    let monitor: Monitor

    /// The time since the quorum formed, in whole seconds.
    private var quorumAge: Int64 { (environment.monotonicTime - monitor.quorumSince).components.seconds }

    func dumpClusterStatus(for session: Session, to formatter: inout CephFormatter) {
        let stat = monitor.services.managerStats
        formatter.object("status") { status in
            status.stream("fsid", monmap.fsid)
            status.object("health") {
                monitor.services.health.report.dump(to: &$0, withDetail: false)
            }
            status.int("election_epoch", monitor.electionEpoch)
            status.ints("quorum", each: "rank", monitor.quorum.sorted())
            status.strings("quorum_names", each: "id", monitor.quorumNames)
            status.int("quorum_age", quorumAge)
            status.object("monmap") { monmap.dumpSummary(to: &$0) }
            status.object("osdmap") { monitor.osdMap.dumpSummary(to: &$0) }
            status.object("pgmap") { monitor.digest.dumpSummary(to: &$0) }
            status.object("fsmap") { monitor.fsMap.visible(to: session).dumpSummary(to: &$0) }
            status.object("mgrmap") { monitor.mgrMap.dumpSummary(to: &$0) }
            status.dump("servicemap", stat.serviceMap)
            status.object("progress_events") {
                for (id, event) in stat.progressEvents { $0.dump(id, event) }
            }
        }
    }

    func statusText(for session: Session) -> String {
        let now = environment.now
        let stat = monitor.services.managerStats
        let indent = "\n            "
        let health = monitor.services.health.report.summary(
            now: now, lead: indent, separator: indent)
        var text = "  cluster:\n    id:     \(monmap.fsid)\n"
        if monitor.release >= .tentacle, monitor.services.osdMaps.sites.isStretched {
            text += "    stretch_mode: ENABLED\n"
        }
        text += "    health: \(health)\n\n"
        text += "\n \n  services:\n" + servicesText(now, monitor.fsMap.visible(to: session))
        if stat.serviceMap.hasRunningTasks {
            text += "\n \n  task status:\n"
            for (name, service) in stat.serviceMap.services { text += service.taskText(service: name) }
        }
        text += "\n \n  data:\n" + monitor.fsMap.volumesText + monitor.digest.summary
        if !stat.progressEvents.isEmpty {
            text += "\n \n  progress:\n"
            for event in stat.progressEvents.values where event.isInStatus {
                text += "    \(event.message)\n"
            }
        }
        return text + "\n "
    }

    private func servicesText(_ now: UTime, _ visible: FSMap) -> String {
        let services = monitor.services.managerStats.serviceMap
        // All names are padded to one width.
        let width = max(3, services.services.keys.map(\.cephBytes.count).max() ?? 0)
        func line(_ name: String, _ text: String) -> String {
            "    \(name): " + String(repeating: " ", count: width - name.cephBytes.count) + text + "\n"
        }
        var text = line("mon", quorumText)
        if monitor.mgrMap.epoch > 0 { text += line("mgr", monitor.mgrMap.statusText(now: now)) }
        if !visible.filesystems.isEmpty { text += line("mds", visible.daemonSummary) }
        let prefix = String(repeating: " ", count: width + 6)
        text += line("osd", monitor.osdMap.summaryText(at: now, prefix: prefix, withEpoch: false))
        for (name, service) in services.extraServices { text += line(name, service.statusText) }
        return text
    }

    /// `3 daemons, quorum a,b (age 5m), out of quorum: c`
    private var quorumText: String {
        let age = UTime(nanosecondCount: (environment.monotonicTime - monitor.quorumSince).nanosecondCount)
        var text = "\(monmap.count) daemons, quorum \(monitor.quorumNames.joined(separator: ","))"
        text += " (age \(age.roughly))"
        if monitor.release >= .tentacle { text += " [leader: \(monmap.name(ofRank: monitor.leader) ?? "")]" }
        let missing = monmap.ranks.indices.filter { !monitor.quorum.contains($0) }.map { monmap.ranks[$0] }
        return missing.isEmpty ? text : text + ", out of quorum: " + missing.joined(separator: ", ")
    }

    // MARK: Quorum

    /// The body of `ceph quorum_status`.
    func dumpQuorumStatus(to formatter: inout CephFormatter) {
        formatter.object("quorum_status") { status in
            status.int("election_epoch", monitor.electionEpoch)
            status.ints("quorum", each: "mon", monitor.quorum.sorted())
            status.strings("quorum_names", each: "mon", monitor.quorumNames)
            status.string(
                "quorum_leader_name", monitor.quorum.isEmpty ? "" : monmap.name(ofRank: monitor.leader) ?? "")
            if !monitor.quorum.isEmpty { status.int("quorum_age", quorumAge) }
            status.object("features") { dumpQuorumFeatures(to: &$0) }
            status.dump("monmap", monmap)
        }
    }

    private func dumpQuorumFeatures(to formatter: inout CephFormatter) {
        formatter.stream("quorum_con", monitor.quorumConnectionFeatures.rawValue)
        formatter.strings("quorum_mon", each: "bit_flag", monitor.quorumMonFeatures.names)
    }

    /// The body of `mon_status`, about this monitor alone.
    func dumpStatus(to formatter: inout CephFormatter, isAuthenticated: Bool = true) {
        formatter.object("mon_status") { status in
            status.string("name", monitor.name)
            status.int("rank", monitor.rank)
            status.string("state", monitor.state.rawValue)
            status.int("election_epoch", monitor.electionEpoch)
            let milliseconds = (environment.monotonicTime - monitor.began).nanosecondCount / 1_000_000
            status.since(.reef) { $0.int("uptime", milliseconds) }
            status.ints("quorum", each: "mon", monitor.quorum.sorted())
            if !monitor.quorum.isEmpty { status.int("quorum_age", quorumAge) }
            status.object("features") {
                $0.stream("required_con", monitor.requiredFeatures.rawValue)
                let required = monmap.persistentFeatures.union(monmap.optionalFeatures)
                $0.strings("required_mon", each: "bit_flag", required.names)
                dumpQuorumFeatures(to: &$0)
            }
            dumpPeers(to: &status)
            if isAuthenticated { monitor.member.dumpSync(to: &status) }

            status.dump("monmap", monmap)
            status.object("feature_map") { monitor.sessionTable.featureMap.dump(to: &$0) }
            status.bool("stretch_mode", monmap.stretchModeEnabled)
            if let whyNoQuorum = monitor.whyNoQuorum { status.string("why_no_quorum", whyNoQuorum) }
        }
    }

    /// Replies to `ceph ping` with this monitor's health and status, even without a quorum (`handle_ping`).
    func replyToPing(_ request: Request) {
        var formatter = CephFormatter(.jsonPretty, release: monitor.release)
        formatter.object("pong") { pong in
            pong.object("health") {
                monitor.services.health.report.dump(to: &$0, withDetail: false)
            }
            dumpStatus(to: &pong, isAuthenticated: request.session.isAuthenticated)
            guard request.session.isAuthenticated else { return }
            pong.object("diagnosis") {
                monitor.member.dumpDiagnosis(to: &$0)
                $0.string("build", monitor.build)
                $0.int("store_bytes", monitor.environment.dataStatistics().storeStats.bytesTotal)
                $0.strings("unreached", each: "mon", unreachedPeers)
                if let fault = monitor.fault(of: monitor.name)
                    ?? (monitor.isAtSessionLimit ? .sessionLimit : nil)
                {
                    $0.string("fault", fault.rawValue)
                }
            }
        }
        monitor.reply(to: request, MPing(status: formatter.output.cephText))
    }

    /// The members that have not answered a probe since this monitor was last in a quorum.
    private var unreachedPeers: [String] {
        guard !monitor.isInQuorum else { return [] }
        return monmap.ranks.filter { name in
            switch monitor.probeResult(of: name) {
            case nil, .unreachable: name != monitor.name
            default: false
            }
        }
    }

    /// The peers that this monitor probes while it has no quorum.
    private func dumpPeers(to formatter: inout CephFormatter) {
        formatter.array("outside_quorum") { list in
            for name in monitor.member.prober.outsideQuorum.sorted() { list.string("mon", name) }
        }
        formatter.array("extra_probe_peers") { list in
            for peer in monitor.member.prober.extraPeers.sorted(by: { "\($0)" < "\($1)" }) {
                list.dump("peer", peer)
            }
        }
        formatter.array("sync_provider") { _ in }
    }

    /// The peons' clock skews as the leader measured them, within an open object.
    func dumpTimeSync(to formatter: inout CephFormatter) {
        if !monitor.member.timeCheck.skews.isEmpty {
            formatter.object("time_skew_status") { list in
                for (rank, skew) in monitor.member.timeCheck.skews {
                    guard let name = monmap.name(ofRank: Int(rank)) else { continue }
                    list.object(name) { dumpSkew(skew, of: rank, to: &$0) }
                }
            }
        }
        formatter.object("timechecks") { checks in
            checks.int("epoch", monitor.electionEpoch)
            checks.int("round", monitor.member.timeCheck.round)
            checks.string("round_status", monitor.member.timeCheck.round % 2 == 1 ? "on-going" : "finished")
        }
    }

    private func dumpSkew(_ skew: Double, of rank: Int32, to formatter: inout CephFormatter) {
        formatter.float("skew", skew)
        formatter.float("latency", monitor.member.timeCheck.latencies[rank] ?? 0)
        guard let warning = monitor.member.timeCheck.warning(about: skew) else {
            return formatter.stream("health", HealthStatus.ok)
        }
        formatter.stream("health", HealthStatus.warning)
        formatter.stream("details", warning)
    }
}
