import CephCommands
import CephCommon
import CephEncoding
import CephPlacement

/// Refuses a draft that would break a reference, or that the monitors could not decode. Such a draft fails alone, before it joins the
/// changes of others.
///
/// A reference that was broken before is tolerated, so that an inconsistent cluster can still be operated and repaired. As in Ceph, a
/// pg_temp entry or an upmap may name an OSD that does not exist.
enum DraftCheck {
    static func run(_ draft: borrowing OSDMapDraft, on next: borrowing OSDMap) throws {
        guard !draft.isEmpty else { return }
        do {
            try next.checkOSDs(of: draft.incremental)
            try checkEncoding(draft, next)
        } catch OSDMapApplyError.noSuchOSD(let osd) {
            throw CommandError(.invalid, "osd.\(osd) is beyond max_osd; 'ceph osd ls' lists the OSDs")
        } catch {
            throw CommandError(.invalid, "the change cannot be stored: \(error); check the arguments")
        }
        try checkReferences(draft, next)
    }

    /// Only pools, snapshots and the names in a CRUSH map take values that their decoders reject.
    private static func checkEncoding(_ draft: borrowing OSDMapDraft, _ next: borrowing OSDMap) throws {
        if let crush = draft.crush,
            [crush.itemNames, crush.ruleNames].contains(where: { $0.contains { $0.value.isEmpty } })
        {
            throw CrushEditError(.invalid, "a CRUSH item or rule has no name")
        }
        if draft.incremental.newPools.isEmpty, draft.incremental.newRemovedSnaps.isEmpty { return }
        let bytes = draft.incremental.encodedWithCRC(features: next.encodingFeatures).bytes
        _ = try OSDMap.Incremental.decode(from: bytes)
    }

    private static func checkReferences(_ draft: borrowing OSDMapDraft, _ next: borrowing OSDMap) throws {
        if !draft.incremental.changesPools, draft.crush == nil,
            draft.incremental.oldErasureCodeProfiles.isEmpty
        {
            return
        }
        let broken = next.poolReferences(brokenBy: draft.incremental, crush: draft.crush)
        guard broken.isEmpty else {
            throw CommandError(
                .invalid,
                "the change would leave the maps inconsistent: " + broken.prefix(5).joined(separator: "; "))
        }
    }
}
