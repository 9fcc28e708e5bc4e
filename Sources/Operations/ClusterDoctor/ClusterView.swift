import CephEncoding

/// The cluster's identity, members and quorum, by the newest monmap that a monitor or a local store has.
struct ClusterView: Sendable {
    let fsid: String?
    /// The newest monmap; nil if none is known.
    let monmap: MemberList?
    /// The monitor that has that monmap.
    let holder: String
    /// The status of a monitor in a quorum that is a majority of that monmap.
    let quorum: MonitorStatus?
    /// Whether any monitor of this cluster is in a quorum, even with another monmap.
    let hasLiveQuorum: Bool
    /// Whether that monmap is an edit with which its monitor has not run yet.
    let isMonMapUnused: Bool
    /// A monitor that this monmap lacks, and whose history may be the right one: it is in a quorum, or the monmap is unused.
    let rival: MonitorStatus?
    /// A monitor whose monmap has a lower epoch, but is of a later history, as after a recovery from OSDs alone.
    let restarted: (name: String, monmap: MemberList)?
    private let history: [MemberList]

    init(_ monitors: [ObservedMonitor], _ host: HostFacts) {
        // Unauthenticated replies count only without an authenticated majority.
        let trusted = monitors.filter(\.report.isAuthenticated).compactMap(\.report.status)
        let replies = trusted.count > monitors.count / 2 ? trusted : monitors.compactMap(\.report.status)
        let stores = monitors.compactMap(\.local).compactMap { local in local.monMap.map { (local.name, $0) }
        }
        let fsid = Self.fsid(of: replies, configured: host.fsid) ?? stores.first?.1.fsid
        let statuses = Self.ranked(replies.filter { $0.monmap.fsid == fsid })
        let maps = statuses.map { ($0.name, $0.monmap) } + stores.filter { $0.1.fsid == fsid }
        let epoch = maps.map(\.1.epoch).max()
        let newest = maps.first { $0.1.epoch == epoch }
        let members = newest?.1.mons.map(\.name) ?? []
        let quorums = statuses.filter(\.isInQuorum)
        (self.fsid, monmap, holder) = (fsid, newest?.1, "mon.\(newest?.0 ?? "")")
        quorum = quorums.first { $0.members.count { members.contains($0.name) } > members.count / 2 }
        hasLiveQuorum = !quorums.isEmpty
        let current = quorum?.monmap.epoch == epoch
        restarted = maps.first { !current && newest?.1.conflicts(with: $0.1) == true }
        // A removal takes effect at once, so only a monmap that was the same at the first look counts.
        let lasting = monitors.compactMap(\.earlier.status?.monmap.epoch)
        let isUnused = monitors.contains { $0.local?.name == newest?.0 && $0.local?.hasUnusedMonMap == true }
        isMonMapUnused = isUnused
        rival = statuses.first { status in
            let names = status.members.map(\.name) + (isUnused ? [status.name] : [])
            return lasting.contains(status.monmap.epoch) && !names.allSatisfy(members.contains)
        }
        history = (maps.map(\.1) + monitors.flatMap { $0.local?.earlierMonMaps ?? [] })
            .filter { $0.fsid == fsid && $0.epoch > 0 }
    }

    /// The largest quorum comes first, and otherwise the commonest monmap.
    private static func ranked(_ statuses: [MonitorStatus]) -> [MonitorStatus] {
        func weight(_ status: MonitorStatus) -> (Int, Int) {
            let peers = statuses.count {
                $0.monmap.fsid == status.monmap.fsid && $0.monmap.mons == status.monmap.mons
            }
            return (status.members.count, peers)
        }
        return statuses.sorted { weight($0) > weight($1) }
    }

    /// A quorum of several monitors outweighs this host's configuration.
    private static func fsid(of statuses: [MonitorStatus], configured: CephUUID?) -> String? {
        let configured = configured?.description
        let best = ranked(statuses).first {
            $0.members.count > 1 || $0.monmap.fsid == configured ?? $0.monmap.fsid
        }
        return best?.monmap.fsid ?? configured
    }

    var hasFullQuorum: Bool { quorum.map { $0.members.count == $0.monmap.mons.count } ?? false }

    func isInQuorum(_ monitor: ObservedMonitor) -> Bool {
        quorum?.members.contains(where: monitor.is) ?? false
    }

    func isMember(_ monitor: ObservedMonitor) -> Bool { monmap?.mons.contains(where: monitor.is) ?? true }

    /// Whether an older monmap has the monitor, the newest lacks it, and it has no new store with which it would join again.
    func isRetired(_ monitor: ObservedMonitor) -> Bool {
        let isJoining =
            monitor.local.map(\.isNew) ?? monitor.report.status.map { !$0.monmap.contains($0.name) } ?? false
        return !isMember(monitor) && !isJoining && history.contains { $0.mons.contains(where: monitor.is) }
    }

    /// Whether a directory such as `ceph-a.old` has no monmap that could show it to be a copy, but is named like one.
    func isUnreadableCopy(_ monitor: ObservedMonitor) -> Bool {
        guard let local = monitor.local, local.monMap == nil, !isMember(monitor) else { return false }
        return monmap?.mons.contains { local.name.hasPrefix($0.name) } ?? false
    }

    /// Whether the monitor is retired, or only an outdated `mon_host` names it.
    func isFormer(_ monitor: ObservedMonitor) -> Bool {
        isRetired(monitor)
            || quorum != nil && !isMember(monitor) && monitor.report.status == nil && monitor.local == nil
    }
}
