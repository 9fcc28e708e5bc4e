import CephEncoding
import CephPlacement

// A map does not name its predecessor. If the incrementals between two maps are trimmed or missing, the only evidence is that the
// maps do not contradict each other. Counters never go down, and a change that the later map dates in the past must be in the
// earlier map.

extension OSDMap {
    /// Whether later epochs can have turned `earlier` into this map.
    func mayDescend(from earlier: OSDMap) -> Bool {
        earlier.modified <= modified && earlier.poolMax <= poolMax && earlier.crushVersion <= crushVersion
            && pools.keys.allSatisfy { mayDescend(from: earlier, pool: $0) }
            && osdNumbers.allSatisfy { mayDescend(from: earlier, osd: $0) }
    }

    private func mayDescend(from earlier: OSDMap, pool number: Int64) -> Bool {
        // The id of a deleted pool is never used again.
        guard let new = pools[number], let old = earlier.pools[number] else {
            return number > earlier.poolMax
        }
        let oldSnapshots = new.snaps.values.filter { $0.snapID <= old.snapSeq }
        return new.createTime == old.createTime
            && earlier.allows(new.lastChange, after: old.lastChange)
            && (new.lastChange == old.lastChange ? old.snapSeq == new.snapSeq : old.snapSeq <= new.snapSeq)
            && oldSnapshots.allSatisfy { old.snaps[$0.snapID] == $0 }
    }

    private func mayDescend(from earlier: OSDMap, osd: Int32) -> Bool {
        guard exists(osd), earlier.exists(osd), !hasAnother(osd, than: earlier) else { return true }
        let (new, old) = (osdInfos[Int(osd)], earlier.osdInfos[Int(osd)])
        // An OSD that has booted since may have been purged and created again, which resets its epochs.
        if new.upFrom > earlier.epoch { return true }
        return new.upFrom == old.upFrom && old.upThru <= new.upThru
            && earlier.allows(new.downAt, after: old.downAt)
    }

    /// Whether a later map can give `new` as the epoch of an event, for which this map has `own`.
    private func allows(_ new: UInt32, after own: UInt32) -> Bool { new == own || new > epoch }
}
