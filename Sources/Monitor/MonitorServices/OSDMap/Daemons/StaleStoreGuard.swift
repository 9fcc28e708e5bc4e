import CephCluster
import CephCommands
import CephCommon
import CephEncoding
import CephMessages
import CephPlacement
import ConsensusTypes
import StoreModel
import ToolAdvice

/// OSDs that have seen later epochs than the monitors have.
private struct NewerOSDs {
    /// The newest epoch that each such OSD has seen.
    var epochs: [Int32: UInt64] = [:]
    /// The OSDs whose map of that epoch has diverged from the monitors' (``UnseenEpochs``).
    var diverged: Set<Int32> = []
    /// The Paxos version at which the first such OSD was noticed.
    var noticedAt: UInt64 = 0
    /// Whether these OSDs are confirmed and reported, which freezes the map.
    var isConfirmed = false
    /// Messages that would change the map. Bounded by the senders' budgets (`MemoryBudget`).
    var waiting = Waiters()
}

/// Freezes OSD map updates when OSDs show that the monitors' store is outdated.
///
/// An epoch is committed before any OSD sees it. An OSD with a newer or different map therefore means that
/// the store is outdated, perhaps a restored backup. Once the store's epoch passed that of the OSDs, they
/// would accept its maps and delete the PGs of every pool that it lacks. Updates stay frozen until an
/// operator decides.
package final class StaleStoreGuard: OSDMapComponent {
    unowned let service: OSDMapService

    private var newerOSDs = NewerOSDs()
    private var unseen = UnseenEpochs()

    init(service: OSDMapService) { self.service = service }

    private var allowsOldMap: Bool { context.options.bool(.mon_osd_map_may_be_old) }

    /// Whether OSD map updates are frozen.
    var isFrozen: Bool { newerOSDs.isConfirmed && !allowsOldMap }

    /// Records an OSD's newest epoch if it is ahead of the monitors. Only the leader can know that no newer epoch
    /// exists.
    func notice(epoch: UInt64, of session: Session) {
        guard context.quorum.isLeader, service.isActive, service.lastCommitted > 0,
            epoch > service.lastCommitted,
            session.name.type == .osd,
            let osd = Int32(exactly: session.name.number), epoch < UInt64(Int32.max)
        else { return }
        forgetCaughtUp()
        if newerOSDs.epochs.isEmpty { newerOSDs.noticedAt = service.paxos.lastCommitted }
        newerOSDs.epochs[osd] = max(epoch, newerOSDs.epochs[osd] ?? 0)
        confirmNewerOSDs()
    }

    private func forgetCaughtUp() {
        newerOSDs.epochs = newerOSDs.epochs.filter { osd, epoch in
            epoch > service.lastCommitted || newerOSDs.diverged.contains(osd)
        }
        if newerOSDs.epochs.isEmpty { newerOSDs.isConfirmed = false }
    }

    /// Confirms the newer OSDs after further commits. A deposed leader could merely be lagging, but it could not
    /// commit.
    private func confirmNewerOSDs() {
        guard !newerOSDs.isConfirmed, !newerOSDs.epochs.isEmpty,
            context.quorum.members.count == 1 || service.paxos.lastCommitted > newerOSDs.noticedAt &+ 1
        else { return }
        newerOSDs.isConfirmed = true
        let newest = newerOSDs.epochs.values.max() ?? 0
        report("OSDs have seen OSD map \(newest), the monitors' newest is \(service.lastCommitted)")
    }

    /// Records that an OSD's map has diverged from the monitors' map of the same epoch.
    private func confirm(diverged osd: Int32, with epoch: UInt64) {
        guard newerOSDs.diverged.insert(osd).inserted else { return }
        newerOSDs.epochs[osd] = epoch
        newerOSDs.isConfirmed = true
        report("osd.\(osd) has a different osdmap e\(epoch) from the monitors")
    }

    private func report(_ evidence: String) {
        context.clusterLog(
            .error,
            "\(evidence): the monitor store is outdated; "
                + (allowsOldMap
                    ? "continuing because mon_osd_map_may_be_old is set" : "osdmap updates are frozen"))
    }

    /// Updates the freeze; the leader calls this on every tick.
    func updateFreeze() {
        if allowsOldMap {
            unseen.trustAll()
            newerOSDs.diverged = []
        }
        forgetCaughtUp()
        confirmNewerOSDs()
        guard !isFrozen else { return }
        for action in newerOSDs.waiting.takeAll() { action(.ready) }
    }

    func forgetNewerOSDs() {
        let waiting = newerOSDs.waiting.takeAll()
        newerOSDs = NewerOSDs()
        for action in waiting { action(.again) }
    }

    /// The error for changes while the map is frozen; nil otherwise.
    var refusal: CommandError? {
        guard isFrozen else { return nil }
        return CommandError(
            .operationNotPermitted,
            "the monitors' store is older than the OSDs' maps, and OSDs would delete pools that it doesn't know: "
                + "see `ceph health detail`")
    }

    /// Handles a request from an OSD with a newer epoch. A peon may lag briefly, so it leaves the decision to the
    /// leader.
    func outcome(of request: Request, thatHasSeen version: UInt64) -> RequestOutcome? {
        guard version > service.lastCommitted, service.paxos.isReadable(0), request.session.name.type == .osd
        else {
            return nil
        }
        guard context.quorum.isLeader else { return .forward }
        notice(epoch: version, of: request.session)
        return nil
    }

    /// While the map is frozen, refuses a command and queues any other request.
    /// - Returns: false if the request was queued.
    func admits(_ request: Request) throws -> Bool {
        guard let refusal else { return true }
        if request.message.body is MMonCommand { throw refusal }
        newerOSDs.waiting.add { [context] reason in
            if reason != .cancelled { context.emit(.redispatch(request)) }
        }
        return false
    }

    func addHealthCheck(_ next: inout HealthCheckMap) {
        guard newerOSDs.isConfirmed else { return }
        let limit = max(1, context.options.int(.mon_health_max_detail))
        var detail = newerOSDs.epochs.sorted { $0.key < $1.key }.prefix(limit).map { osd, epoch in
            newerOSDs.diverged.contains(osd)
                ? "osd.\(osd) has a different osdmap e\(epoch) from the monitors"
                : "osd.\(osd) has seen OSD map \(epoch), the monitors' newest is \(service.lastCommitted)"
        }
        detail.append(
            isFrozen
                ? "osdmap updates are frozen, so that no pool is deleted. Stop the monitors and rebuild the store from the "
                    + "OSDs' maps: \(ToolCommand.recover). To continue and lose the pools created since: "
                    + "ceph config set mon mon_osd_map_may_be_old true"
                : "mon_osd_map_may_be_old is set: pools that the monitors don't know are deleted")
        next.add(
            "MON_STORE_OLD", .error,
            "the monitors' store is older than what \(newerOSDs.epochs.count) OSDs have seen",
            count: Int64(newerOSDs.epochs.count), detail: detail)
    }

    func loadUnseen() throws {
        if let value = try store.value(of: UnseenEpochs.key) { unseen.restore(from: value) }
    }

    /// Records the pending epoch as unseen if no OSD has connected yet.
    func encodeUnseen(into transaction: inout StoreTransaction) {
        guard context.quorum.members.count == 1, !unseen.hasSeenOSDs,
            committed.osdInfos.contains(where: { $0.upFrom > 0 })
        else { return }
        unseen.add(next.epoch)
        transaction.put(UnseenEpochs.key, unseen.stored)
    }

    /// Records that an OSD has connected.
    /// - Parameter epoch: the newest epoch that the OSD has.
    func noteContact(_ session: Session, with epoch: UInt64) {
        guard session.name.type == .osd, let osd = Int32(exactly: session.name.number) else { return }
        unseen.noteContact(osd, with: UInt32(clamping: epoch))
    }

    /// Whether full maps must be withheld, because the OSD would delete pools with them.
    func withholdsFullMaps(_ message: MMonGetOSDMap, _ request: Request) -> Bool {
        guard request.session.name.type == .osd, let osd = Int32(exactly: request.session.name.number),
            unseen.hasDiverged(osd, askingFor: message.fullFirst)
        else { return false }
        confirm(diverged: osd, with: UInt64(message.fullFirst) - 1)
        guard isFrozen else { return false }
        newerOSDs.waiting.add { [self] reason in
            guard reason != .cancelled else { return }
            do {
                try service.publisher.replyToGetMap(message, request)
            } catch {
                environment.log(0, .mon, "osdmap: cannot send maps to \(request.session.name): \(error)")
            }
        }
        return true
    }
}
