import CephCluster
import CephCommands
import CephEncoding
import CephMessages
import CephPlacement
import ConsensusTypes
import NIOCore

/// Handles the pool and snapshot requests of librados clients and MDS daemons.
struct PoolOpHandler: OSDMapComponent {
    let service: OSDMapService

    private func reply(
        _ message: MPoolOp, _ request: Request, _ error: ErrorNumber? = nil, epoch: UInt32? = nil,
        _ response: ByteBuffer? = nil
    ) {
        var result = MPoolOpReply(
            fsid: message.fsid, replyCode: UInt32(bitPattern: -(error?.rawValue ?? 0)),
            epoch: epoch ?? committed.epoch, response: response)
        result.paxos.version = service.lastCommitted
        context.reply(to: request, result)
    }

    private func mayRun(_ operation: MPoolOp.Op, _ message: MPoolOp, _ session: Session) -> Bool {
        switch operation {
        case .createUnmanagedSnap, .deleteUnmanagedSnap:
            maySnapshot(committed.poolNames[Int64(message.pool)], session)
        case .create:
            session.caps.isCapable(
                session.authName, service: "osd", command: "osd pool create", needs: .write,
                peer: session.socketAddress)
        default: session.isCapable("osd", .write)
        }
    }

    /// Whether a session may manage unmanaged snapshots. Write access to the pool is enough, because RBD clients have
    /// no other capability for it (`is_unmanaged_snap_op_permitted`).
    private func maySnapshot(_ pool: String?, _ session: Session) -> Bool {
        let mayRunCommand = session.caps.isCapable(
            session.authName, service: "osd", command: "osd pool op unmanaged-snap",
            arguments: pool.map { ["poolname": $0] } ?? [:], needs: .write, peer: session.socketAddress)
        if mayRunCommand { return true }
        guard let auth = service.dependencies.auth(session.authName),
            let text = auth.capTexts.first(where: { $0.0 == EntityType.osd.name })?.1,
            let cap = try? OSDCap(text)
        else { return false }
        return cap.allowsWriting(toPool: pool)
    }

    func preprocess(_ message: MPoolOp, _ request: Request) throws -> Bool {
        guard let operation = MPoolOp.Op(rawValue: message.op) else {
            reply(message, request, .invalid)
            return true
        }
        guard mayRun(operation, message, request.session) else {
            reply(message, request, .operationNotPermitted)
            return true
        }
        guard message.fsid == context.monmap.fsid else {
            reply(message, request, .invalid)
            return true
        }
        guard let result = try settled(operation, message, in: committed) else { return false }
        reply(message, request, result.error)
        return true
    }

    private struct Settled { var error: ErrorNumber? }

    /// The reply to a request that is fulfilled already, or impossible.
    private func settled(_ operation: MPoolOp.Op, _ message: MPoolOp, in map: OSDMap) throws -> Settled? {
        guard operation != .create else {
            return map.pool(named: message.name).map { _ in Settled(error: nil) }
        }
        let number = Int64(message.pool)
        guard let pool = map.pools[number] else {
            return Settled(error: operation == .delete ? nil : .noEntry)
        }
        let exists = pool.snapshot(named: message.name) != nil
        switch operation {
        case .createSnap:
            if pool.isUnmanagedSnapsMode || pool.isTier { return Settled(error: .invalid) }
            return exists ? Settled(error: nil) : nil
        case .deleteSnap:
            if pool.isUnmanagedSnapsMode { return Settled(error: .invalid) }
            return exists ? nil : Settled(error: nil)
        case .createUnmanagedSnap: return pool.isPoolSnapsMode ? Settled(error: .invalid) : nil
        case .deleteUnmanagedSnap:
            if pool.isPoolSnapsMode { return Settled(error: .invalid) }
            if !pool.isUnmanagedSnapsMode { return Settled(error: .notSupported) }
            return try service.snapshots.isRemovedSnapshot(number, message.snapID, in: map)
                ? Settled(error: nil) : nil
        case .authUIDChange: return Settled(error: .notSupported)
        case .create, .delete: return nil
        }
    }

    func prepare(_ message: MPoolOp, _ request: Request) throws -> RequestOutcome {
        guard let operation = MPoolOp.Op(rawValue: message.op) else { return .replied }
        let epoch = next.epoch
        // The pending changes may have settled the request.
        if let result = try settled(operation, message, in: next) {
            return .changed { [self] in reply(message, request, result.error, epoch: epoch) }
        }
        do {
            // The reply is no `CommandReply`, so the handler itself must learn whether the draft is kept.
            let (error, response) = try service.drafts.apply { try run(operation, message) }
            return .changed { [self] in reply(message, request, error, epoch: epoch, response) }
        } catch let failure as CommandError {
            let error = ErrorNumber(rawValue: -failure.code) ?? .invalid
            return .changed { [self] in reply(message, request, error, epoch: epoch) }
        }
    }

    private func run(_ operation: MPoolOp.Op, _ message: MPoolOp) throws -> (ErrorNumber?, ByteBuffer?) {
        let number = Int64(message.pool)
        switch operation {
        case .create:
            var wanted = NewPool(name: message.name)
            wanted.rule = UInt8(exactly: message.crushRule)
            try service.poolCreation.addPool(wanted)
        case .delete: try PoolRemoval(service: service).removePool(number, withoutFaking: false)
        case .createSnap: return (makeSnapshot(message.name, number), nil)
        case .deleteSnap: return (removeSnapshot(message.name, number), nil)
        case .createUnmanagedSnap: return makeUnmanagedSnapshot(number)
        case .deleteUnmanagedSnap: return (removeUnmanagedSnapshot(message.snapID, number), nil)
        case .authUIDChange: return (.notSupported, nil)
        }
        return (nil, nil)
    }

    private func makeSnapshot(_ name: String, _ number: Int64) -> ErrorNumber? {
        if service.dependencies.isUsedByFileSystem(number) { return .notSupported }
        let (stamp, epoch) = (environment.now, next.epoch)
        withPool(number) {
            $0.addSnapshot(name, stamp: stamp)
            $0.snapEpoch = epoch
        }
        return nil
    }

    private func removeSnapshot(_ name: String, _ number: Int64) -> ErrorNumber? {
        guard let snap = next.pools[number]?.snapshot(named: name) else { return nil }
        let (epoch, consumesID) = (next.epoch, service.snapshots.removalConsumesID)
        withPool(number) {
            $0.removeSnapshot(snap, takesNumber: consumesID)
            $0.snapEpoch = epoch
        }
        draft.removeSnapshot(snap, of: number)
        return nil
    }

    private var hasLegacySnaps: Bool { next.requireOSDRelease < .octopus }

    private func makeUnmanagedSnapshot(_ number: Int64) -> (ErrorNumber?, ByteBuffer?) {
        if service.dependencies.isUsedByFileSystem(number) { return (.notSupported, nil) }
        var snap: UInt64 = 0
        let (epoch, isLegacy) = (next.epoch, hasLegacySnaps)
        withPool(number) {
            snap = $0.addUnmanagedSnapshot(isLegacy: isLegacy)
            $0.snapEpoch = epoch
        }
        return (nil, CephEncoder.encode(snap))
    }

    private func removeUnmanagedSnapshot(_ snap: UInt64, _ number: Int64) -> ErrorNumber? {
        guard let pool = next.pools[number], snap <= pool.snapSeq else { return .noEntry }
        let (epoch, isLegacy) = (next.epoch, hasLegacySnaps)
        let consumesID = service.snapshots.removalConsumesID
        withPool(number) {
            $0.removeUnmanagedSnapshot(snap, isLegacy: isLegacy, takesNumber: consumesID)
            $0.snapEpoch = epoch
        }
        draft.removeSnapshot(snap, of: number)
        // The id that this operation consumed is not a snapshot. Recording it as purged leaves no gap.
        if consumesID, let sequence = draft.incremental.newPools[number]?.snapSeq {
            ifKept { service.snapshots.noteUnused(sequence, in: number) }
        }
        return nil
    }

    // MARK: Self-managed snapshots

    func preprocess(_ message: MRemoveSnaps, _ request: Request) throws -> Bool {
        let session = request.session
        let isAllowed = session.caps.isCapable(
            session.authName, service: "osd", command: "osd pool rmsnap", arguments: [:],
            needs: [.read, .write], peer: session.socketAddress)
        guard isAllowed else { return true }
        for (number, snaps) in message.snaps {
            guard let pool = committed.pools[Int64(number)] else { continue }
            for snap in snaps
            where try snap > pool.snapSeq
                || !service.snapshots.isRemovedSnapshot(Int64(number), snap, in: committed)
            {
                return false
            }
        }
        acknowledge(message, request)
        return true
    }

    private func acknowledge(_ message: MRemoveSnaps, _ request: Request) {
        guard request.session.features.contains(.serverOctopus) else { return }
        context.reply(to: request, MRemoveSnaps(snaps: message.snaps))
    }

    func prepare(_ message: MRemoveSnaps, _ request: Request) throws -> RequestOutcome {
        let (epoch, isLegacy) = (next.epoch, hasLegacySnaps)
        for (pool, snaps) in message.snaps {
            let number = Int64(pool)
            guard next.pools.contains(number) else { continue }
            for snap in snaps {
                let isKnown =
                    try service.snapshots.isRemovedSnapshot(number, snap, in: next)
                    || pending.newPools[number]?.removedSnaps.contains(snap) ?? false
                if isKnown { continue }
                withPool(number) {
                    if isLegacy { $0.removedSnaps.insert(snap) }
                    $0.flags.insert(.selfManagedSnaps)
                    $0.snapSeq = max($0.snapSeq, snap)
                    $0.snapEpoch = epoch
                }
                draft.removeSnapshot(snap, of: number)
            }
        }
        return .changed { [self] in acknowledge(message, request) }
    }
}
