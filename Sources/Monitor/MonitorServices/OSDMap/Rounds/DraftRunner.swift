import CephCommands
import CephEncoding
import CephPlacement

/// Lets clients' requests share an epoch, with the result of running them one after the other.
///
/// A handler sees the map as it will be after the pending changes, and writes to an empty draft. The draft joins the
/// pending changes only if the handler succeeds. If one incremental cannot hold both, the request runs again in the next round.
final class DraftRunner: OSDMapComponent {
    private struct Draft {
        let changes: PendingOSDMap
        let effects: [() throws -> Void]
        let result: Result<RequestOutcome, any Error>

        /// The reply, if the handler has refused the request or has found nothing to commit.
        var immediateReply: CommandReply? {
            switch result {
            case .success(.reply(let reply)): reply
            case .failure(let error as CommandError): CommandReply(error)
            default: nil
            }
        }

        /// A handler that waits for a commit may have added something that it needs, such as a default profile.
        var isKept: Bool {
            switch result {
            case .success(.reply(let reply)): reply.code == 0
            case .success, .failure(Retry.whenCommitted): true
            case .failure: false
            }
        }
    }

    unowned let service: OSDMapService
    /// The pending changes at the start of the round.
    private var blank = OSDMap.Incremental()
    private var isReserved = false
    /// Whether the running handler's draft follows other changes; nil if no handler runs.
    private var followsChanges: Bool?
    private var effects: [() throws -> Void] = []

    init(service: OSDMapService) { self.service = service }

    func createPending() { (blank, isReserved) = (pending.incremental, false) }

    private var hasChanges: Bool { !service.changers.isEmpty || pending.incremental != blank }

    func run(_ handler: () throws -> RequestOutcome) throws -> RequestOutcome {
        guard hasChanges else {
            let draft = draft(handler, on: nil, from: pending, followsChanges: false)
            if draft.isKept { try keep(draft) { pending = draft.changes } }
            return try draft.result.get()
        }
        guard !isReserved else { throw nextRound() }
        let empty = PendingOSDMap(epoch: pending.epoch, fsid: pending.fsid)
        let draft = draft(handler, on: try expectedMap(), from: empty, followsChanges: true)
        if let reply = draft.immediateReply {
            // The pending changes may never be committed, so the reply must hold without them too.
            guard reply == self.draft(handler, on: nil, from: empty, followsChanges: true).immediateReply
            else { throw nextRound() }
        } else if draft.isKept {
            guard pending.incremental.canMerge(draft.changes.incremental, on: map) else { throw nextRound() }
            try keep(draft) { pending.merge(draft.changes) }
        }
        return try draft.result.get()
    }

    /// Runs a change outside the map, such as the removal of an OSD's keys, only if the draft is kept.
    func ifKept(_ effect: @escaping () throws -> Void) { effects.append(effect) }

    /// For a request whose checks or changes a draft cannot hold: it is the first of its round, and no draft follows it.
    func reserveRound() throws(Retry) {
        guard !(followsChanges ?? hasChanges) else { throw nextRound() }
        isReserved = true
    }

    /// Ends the round early, because Ceph would have put the waiting request into the same epoch.
    func nextRound() -> Retry {
        service.propose(after: service.gatheringDelay)
        // These waiters are woken in order and before later arrivals, so none of them starves.
        return .whenReadable(service, service.lastCommitted + 1)
    }

    private func keep(_ draft: Draft, merge: () -> Void) throws {
        for effect in draft.effects { try effect() }
        merge()
    }

    private func draft(
        _ handler: () throws -> RequestOutcome, on map: OSDMap?, from start: PendingOSDMap,
        followsChanges: Bool
    ) -> Draft {
        self.followsChanges = followsChanges
        defer { (self.followsChanges, effects) = (nil, []) }
        return service.substituting(map, start) {
            let result = Result(catching: handler)
            return Draft(changes: pending, effects: effects, result: result)
        }
    }

    /// The map after the pending changes. It keeps the committed epoch, because the draft is for the next one.
    private func expectedMap() throws -> OSDMap {
        var changes = pending.incremental
        // No handler reads pg_temp, up_thru or an OSD's addresses, and applying them would copy the largest parts of the map.
        (changes.newPGTemp, changes.newUpThru, changes.newUpClient, changes.newUpCluster) = (
            [:], [:], [:], [:]
        )
        // A snapshot counts as removed until the store has the record of its purge.
        changes.newPurgedSnaps = [:]
        changes.modified = environment.now
        changes.newState.removeAll { $0.value.isEmpty }
        changes.propagateToTiers(of: map)
        var expected = try map.applying(changes)
        for osd in pending.newUpClient.keys {
            expected.osdStates[Int(osd)] = expected.state(of: osd).union([.exists, .up]).subtracting(.stop)
        }
        expected.epoch = map.epoch
        return expected
    }
}
