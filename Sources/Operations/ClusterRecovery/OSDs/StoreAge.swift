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
    /// - Parameters:
    ///   - map: the store's newest osdmap; nil if it cannot be read.
    ///   - report: receives a line for each OSD that cannot be compared. Such an OSD may have a newer map.
    package init(of map: OSDMap?, root: String = "/", report: (String) -> Void) {
        self = .unknown
        guard let map else {
            report("the store has no readable osdmap, so it was not compared with the OSDs")
            return
        }
        let scratch = ScratchDirectory.temporary()
        defer { withExtendedLifetime(scratch) {} }
        var (hasActive, hasUnread) = (false, false)
        for osd in HostSearch(root: root).osds where osd.cluster == "\(map.fsid)" {
            do {
                let (seen, isActive) = try Self.state(of: osd, scratch)
                if let seen, seen > UInt64(map.epoch) {
                    self = .old("osd.\(osd.number) has osdmap e\(seen), but this store ends at e\(map.epoch)")
                    return
                }
                hasActive = hasActive || isActive
            } catch {
                report("osd.\(osd.number) was not checked for newer osdmaps: \(error)")
                hasUnread = true
            }
        }
        if hasActive, !hasUnread { self = .newest }
    }

    private static func state(of osd: OSDDirectory, _ scratch: ScratchDirectory) throws -> (
        newestMap: UInt64?, isActive: Bool
    ) {
        guard osd.isRunning else {
            return (try osd.newestMap(keptIn: scratch.newPath()).map { UInt64($0.epoch) }, false)
        }
        let replies = RunningOSD.sockets(of: osd.number).lazy.compactMap(RunningOSD.init)
        guard let running = replies.first(where: { $0.cluster == osd.cluster }) else {
            throw RecoveryError(.inUse, "it is running, but its admin socket does not reply")
        }
        // An OSD that is still booting proves nothing, because it may have been down as long as this monitor.
        return (running.newestMap, running.state == "active")
    }
}
