import CephCluster
import CephCommands
import CephEncoding
import CephPlacement

/// The last check of a proposal: nothing in the next maps may refer to something that does not exist. A
/// reference that was broken before is tolerated, so that an inconsistent cluster can still be operated and
/// repaired.
struct ReferenceCheck: OSDMapComponent {
    let service: OSDMapService

    /// - Throws: ``CommandError`` if the incremental breaks a reference.
    func checkReferences(of incremental: OSDMap.Incremental, next: OSDMap) throws {
        var broken = next.brokenPlacements(setBy: incremental, before: map)
        let changesPools =
            !incremental.newPools.isEmpty || !incremental.oldPools.isEmpty
            || !incremental.newPoolNames.isEmpty
            || !incremental.oldErasureCodeProfiles.isEmpty || incremental.crush.readableBytes > 0
        if changesPools {
            let found = next.brokenPoolReferences
            let known = found.isEmpty ? [] : Set(map.brokenPoolReferences)
            broken += found.filter { !known.contains($0) }
        }
        broken += incremental.oldPools.filter(service.dependencies.isUsedByFileSystem).map {
            "a file system would lose its pool \($0)"
        }
        try Self.refuse(broken)
    }

    /// - Throws: ``CommandError`` if a file system gains a pool that the next OSD map lacks.
    func checkPools(of next: FSMap, before old: FSMap) throws {
        let pools = next.filesystems.values.filter(\.mdsMap.enabled)
            .flatMap { $0.mdsMap.dataPools + [$0.mdsMap.metadataPool] }
        let missing = pools.filter {
            !old.usesPool($0) && (!map.pools.contains($0) || pending.oldPools.contains($0))
        }
        try Self.refuse(missing.map { "a file system would use pool \($0), which does not exist" })
    }

    private static func refuse(_ broken: [String]) throws {
        guard !broken.isEmpty else { return }
        throw CommandError(
            .invalid,
            "the change would leave the maps inconsistent: " + broken.prefix(5).joined(separator: "; "))
    }
}

extension OSDMap {
    /// Checks only the OSDs that the incremental adds to an entry: Ceph lets an OSD be removed while entries name it.
    fileprivate func brokenPlacements(setBy incremental: Incremental, before old: OSDMap) -> [String] {
        var broken: [String] = []
        func check(_ what: String, _ pgs: [PGID], _ osds: (OSDMap, PGID) -> [Int32]?) {
            for pg in pgs {
                for osd in osds(self, pg) ?? []
                where osd != CrushMapper.none && !exists(osd) && osds(old, pg)?.contains(osd) != true {
                    broken.append("the \(what) of \(pg) names osd.\(osd), which does not exist")
                }
            }
        }
        check("pg_temp", incremental.newPGTemp.keys) { $0.pgTemp[$1] }
        check("primary_temp", incremental.newPrimaryTemp.keys) { $0.primaryTemp[$1].map { [$0] } }
        check("pg_upmap", incremental.newPGUpmap.keys) { $0.pgUpmap[$1] }
        check("pg_upmap_items", incremental.newPGUpmapItems.keys) { $0.pgUpmapItems[$1]?.map(\.second) }
        check("pg_upmap_primary", incremental.newPGUpmapPrimary.keys) { $0.pgUpmapPrimaries[$1].map { [$0] } }
        return broken
    }
}
