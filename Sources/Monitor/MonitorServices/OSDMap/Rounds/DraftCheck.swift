import CephCommands
import CephEncoding
import CephPlacement

/// Refuses a draft that would break a reference, or that the monitors could not decode. Such a draft fails alone, before it joins the
/// changes of others.
///
/// A reference that was broken before is tolerated, so that an inconsistent cluster can still be operated and repaired. As in Ceph, a
/// pg_temp entry or an upmap may name an OSD that does not exist.
struct DraftCheck: OSDMapComponent {
    let service: OSDMapService

    func run() throws {
        guard !draft.isEmpty else { return }
        do {
            try next.checkOSDs(of: draft.incremental)
            try checkEncoding()
        } catch OSDMapApplyError.noSuchOSD(let osd) {
            throw CommandError(.invalid, "osd.\(osd) is beyond max_osd; 'ceph osd ls' lists the OSDs")
        } catch {
            throw CommandError(.invalid, "the change cannot be stored: \(error); check the arguments")
        }
        try checkReferences()
    }

    /// Only pools, snapshots and the names in a CRUSH map take values that their decoders reject.
    private func checkEncoding() throws {
        if let crush = draft.crush,
            [crush.itemNames, crush.ruleNames].contains(where: { $0.contains { $0.value.isEmpty } })
        {
            throw CrushEditError(.invalid, "a CRUSH item or rule has no name")
        }
        guard !draft.incremental.newPools.isEmpty || !draft.incremental.newRemovedSnaps.isEmpty else {
            return
        }
        let changes = draft.incremental
        _ = try OSDMap.Incremental.decode(from: changes.encodedWithCRC(features: next.encodingFeatures).bytes)
    }

    private func checkReferences() throws {
        guard
            draft.incremental.changesPools || draft.crush != nil
                || !draft.incremental.oldErasureCodeProfiles.isEmpty
        else {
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
