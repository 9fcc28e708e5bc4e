import CephMessages
import CephTypes

/// OSDs that have seen later epochs than the monitors have.
///
/// A healthy cluster has none, because an epoch is committed before any OSD sees it. Such OSDs mean that the monitors'
/// store is outdated, perhaps a restored backup. Once its epoch passed theirs, they would accept its maps and delete
/// the PGs of every pool that it lacks. OSD map updates are therefore frozen until an operator decides.
struct NewerOSDs {
    /// The newest epoch that each such OSD has seen.
    var epochs: [Int32: UInt64] = [:]
    /// The OSDs whose map of that epoch has diverged from the monitors' (``UnseenEpochs``).
    var parted: Set<Int32> = []
    /// The Paxos version at which the first such OSD was noticed.
    var noticedAt: UInt64 = 0
    /// Whether these OSDs are confirmed and reported, which freezes the map.
    var isProven = false
    /// Messages that would change the map.
    var waiting = Waiters()
}

extension OSDMapService {
    private var isOldMapWanted: Bool { monitor.options.bool("mon_osd_map_may_be_old") }

    /// Whether OSD map updates are frozen.
    var isHeld: Bool { newerOSDs.isProven && !isOldMapWanted }

    /// Records an OSD's newest epoch if it is ahead of the monitors. Only the leader can know that no newer epoch
    /// exists.
    func notice(epoch: UInt64, of session: Session) {
        guard monitor.isLeader, isActive, lastCommitted > 0, epoch > lastCommitted, session.name.type == .osd,
            let osd = Int32(exactly: session.name.number), epoch < UInt64(Int32.max)
        else { return }
        forgetCaughtUp()
        if newerOSDs.epochs.isEmpty { newerOSDs.noticedAt = paxos.lastCommitted }
        newerOSDs.epochs[osd] = max(epoch, newerOSDs.epochs[osd] ?? 0)
        proveNewerOSDs()
    }

    private func forgetCaughtUp() {
        newerOSDs.epochs = newerOSDs.epochs.filter { osd, epoch in
            epoch > lastCommitted || newerOSDs.parted.contains(osd)
        }
        if newerOSDs.epochs.isEmpty { newerOSDs.isProven = false }
    }

    /// Confirms the newer OSDs after further commits. A deposed leader could merely be lagging, but it could not
    /// commit.
    private func proveNewerOSDs() {
        guard !newerOSDs.isProven, !newerOSDs.epochs.isEmpty,
            monitor.quorum.count == 1 || paxos.lastCommitted > newerOSDs.noticedAt &+ 1
        else { return }
        newerOSDs.isProven = true
        let newest = newerOSDs.epochs.values.max() ?? 0
        report("OSDs have seen OSD map \(newest), the monitors' newest is \(lastCommitted)")
    }

    /// Records that an OSD's map has diverged from the monitors' map of the same epoch.
    func prove(parted osd: Int32, with epoch: UInt64) {
        guard newerOSDs.parted.insert(osd).inserted else { return }
        newerOSDs.epochs[osd] = epoch
        newerOSDs.isProven = true
        report("osd.\(osd) has a different osdmap e\(epoch) from the monitors")
    }

    private func report(_ proof: String) {
        monitor.clusterLog(
            .error,
            "\(proof): this store is old. "
                + (isOldMapWanted ? "mon_osd_map_may_be_old lets it go on" : "osdmap updates are frozen"))
    }

    /// Updates the freeze; the leader calls this on every tick.
    func followNewerOSDs() {
        if isOldMapWanted {
            unseen.trustAll()
            newerOSDs.parted = []
        }
        forgetCaughtUp()
        proveNewerOSDs()
        guard !isHeld else { return }
        for action in newerOSDs.waiting.takeAll() { action(.ready) }
    }

    func forgetNewerOSDs() {
        let waiting = newerOSDs.waiting.takeAll()
        newerOSDs = NewerOSDs()
        for action in waiting { action(.again) }
    }

    /// The error for changes while the map is frozen; nil otherwise.
    var refusal: CommandError? {
        guard isHeld else { return nil }
        return CommandError(
            .operationNotPermitted,
            "the monitors' store is older than the OSDs' maps, and OSDs would delete pools that it doesn't know: "
                + "see `ceph health detail`")
    }

    /// Handles a request from an OSD with a newer epoch. A peon may lag briefly, so it leaves the decision to the
    /// leader.
    public func isBehind(_ request: Request, _ version: UInt64) -> RequestOutcome? {
        guard version > lastCommitted, paxos.isReadable(), request.session.name.type == .osd else {
            return nil
        }
        guard monitor.isLeader else { return .forward }
        notice(epoch: version, of: request.session)
        return nil
    }

    public func mayChange(_ request: Request) throws -> Bool {
        guard let refusal else {
            if let claim = RoundClaim(request) { try admit(claim) }
            return true
        }
        if request.message.body is MMonCommand { throw refusal }
        newerOSDs.waiting.add { [monitor] reason in
            if reason != .cancelled { monitor.redispatch(request) }
        }
        return false
    }

    func checkStoreAge(_ next: inout HealthCheckMap) {
        guard newerOSDs.isProven else { return }
        let limit = max(1, monitor.options.int("mon_health_max_detail"))
        var detail = newerOSDs.epochs.sorted { $0.key < $1.key }.prefix(limit).map { osd, epoch in
            newerOSDs.parted.contains(osd)
                ? "osd.\(osd) has a different osdmap e\(epoch) from the monitors"
                : "osd.\(osd) has seen OSD map \(epoch), the monitors' newest is \(lastCommitted)"
        }
        detail.append(
            isHeld
                ? "osdmap updates are frozen, so that no pool is deleted. Stop the monitors, and make a store with the "
                    + "OSDs' maps: monstore-tool recover. To lose the pools made since: "
                    + "ceph config set mon mon_osd_map_may_be_old true"
                : "mon_osd_map_may_be_old is set: pools that the monitors don't know are deleted")
        next.add(
            "MON_STORE_OLD", .error,
            "the monitors' store is older than what \(newerOSDs.epochs.count) OSDs have seen",
            count: Int64(newerOSDs.epochs.count), detail: detail)
    }
}
