import CephEncoding
import CephPlacement
import NIOCore

/// The leader's next map, and the incremental that leads to it from the committed map. Each draft is applied to both once.
@dynamicMemberLookup
struct PendingOSDMap {
    private let committed: OSDMap
    /// The committed map after all drafts so far. It lacks only what the encoder adds, such as the time of the proposal.
    private(set) var next: OSDMap
    private(set) var incremental: OSDMap.Incremental
    /// The CRUSH map that `incremental` does not hold yet.
    private var unencodedCrush: CrushMap?
    private(set) var isEmpty = true

    init(after committed: OSDMap, fsid: CephUUID) {
        self.committed = committed
        next = committed
        next.epoch &+= 1
        incremental = OSDMap.Incremental(epoch: next.epoch, fsid: fsid)
    }

    /// The first map of a new cluster.
    init(initial: OSDMap) {
        self.init(after: OSDMap(), fsid: initial.fsid)
        next = initial
        incremental.fullMap = initial.encodedWithCRC(features: initial.encodingFeatures).bytes
        isEmpty = false
    }

    subscript<Value>(dynamicMember field: KeyPath<OSDMap.Incremental, Value>) -> Value {
        incremental[keyPath: field]
    }

    /// Runs ``DraftCheck``. It is `mutating` only so that its caller does not copy the map.
    mutating func check(_ draft: OSDMapDraft) throws { try DraftCheck.run(draft, on: next) }

    /// Whether one epoch can hold the pending changes followed by a draft.
    /// It is `mutating` only so that its caller does not copy both maps.
    mutating func admits(_ draft: OSDMapDraft) -> Bool {
        guard !isEmpty else { return true }
        return admitsCrush(of: draft) && incremental.canMerge(draft.incremental, from: committed, to: next)
    }

    /// The reply to `osd setcrushmap` states a CRUSH version, which must stand for exactly that map.
    private func admitsCrush(of draft: OSDMapDraft) -> Bool {
        guard draft.crush != nil else { return true }
        return incremental.crush.readableBytes == 0
            && (unencodedCrush == nil || draft.incremental.crush.readableBytes == 0)
    }

    /// Adds a draft that ``DraftCheck`` accepts.
    mutating func add(_ draft: OSDMapDraft, at now: UTime) {
        var changes = draft.incremental
        changes.modified = now
        changes.propagateToTiers(of: next)
        next.amend(by: changes, crush: draft.crush?.normalized)
        // The CRUSH version counts epochs.
        next.crushVersion = min(next.crushVersion, committed.crushVersion &+ 1)
        incremental.merge(changes, from: committed, to: next)
        if changes.crush.readableBytes == 0, let crush = draft.crush { unencodedCrush = crush }
        isEmpty = false
    }

    /// Puts a changed CRUSH map into the incremental. The next map gets the CRUSH map that every reader will decode.
    mutating func encodeCrush(_ encode: (CrushMap) -> ByteBuffer) throws {
        guard let unencodedCrush else { return }
        let bytes = encode(unencodedCrush)
        next.crush = try CephDecoder.decode(CrushMap.self, from: bytes, named: "pending crush map")
        incremental.crush = bytes
        self.unencodedCrush = nil
    }
}
