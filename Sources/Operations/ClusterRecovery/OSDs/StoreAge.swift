import CephPlacement

/// Whether the cluster kept running after a store was last written.
///
/// If a monitor runs alone on an outdated store, OSDs delete the pools that the store lacks.
package enum StoreAge {
    /// An OSD has a newer osdmap. The value describes the evidence.
    case old(String)
    /// An active OSD has no newer osdmap.
    case newest
    /// The OSDs on this host give no evidence either way.
    case unknown

    /// Compares a store with the OSDs on this host.
    /// - Parameter map: the store's newest osdmap.
    package init(of map: OSDMap?) {
        guard let map else {
            self = .unknown
            return
        }
        let scratch = ScratchDirectory.temporary()
        defer { withExtendedLifetime(scratch) {} }
        var isNewest = false
        for osd in HostSearch(root: "/").osds where osd.cluster == "\(map.fsid)" {
            var seen: UInt64?
            if osd.isRunning {
                let running = RunningOSD.sockets(of: osd.number).lazy.compactMap(RunningOSD.init).first {
                    $0.cluster == "\(map.fsid)"
                }
                seen = running?.newestMap
                // An OSD that is still booting proves nothing, because it may have been down as long as this monitor.
                if running?.state == "active" { isNewest = true }
            } else {
                seen = (try? osd.newestMap(keptIn: scratch.newPath())).flatMap { $0 }.map {
                    UInt64($0.epoch)
                }
            }
            if let seen, seen > UInt64(map.epoch) {
                self = .old("osd.\(osd.number) has osdmap e\(seen), but this store ends at e\(map.epoch)")
                return
            }
        }
        self = isNewest ? .newest : .unknown
    }
}
