import CephPlacement
import MonitorStore
import StoreContents
import ToolAdvice

/// Whether the cluster kept running after a store was last written.
///
/// If a monitor runs alone on an outdated store, OSDs delete the pools that the store lacks.
package enum StoreAge {
    /// An OSD has a newer osdmap, or one of another history. The value describes the evidence.
    case old(String)
    /// The OSDs on this host give no such evidence. That proves nothing: a running OSD reports only its epoch, not its history.
    case unknown

    /// Compares a store with the OSDs on this host.
    /// - Parameter report: receives a line for each OSD that cannot be compared. Such an OSD may have a newer map.
    package init(of store: any KeyValueReader, root: String = "/", report: (String) -> Void) {
        self = .unknown
        guard let map = StoreProfile(store).osdMap else {
            report("the store has no readable osdmap, so it was not compared with the OSDs")
            return
        }
        let scratch = ScratchDirectory.temporary()
        defer { withExtendedLifetime(scratch) {} }
        for osd in HostSearch(root: root).osds where osd.cluster == "\(map.fsid)" {
            do {
                let seen = try OSDState(of: osd, scratch)
                if let epoch = seen.epoch, epoch > UInt64(map.epoch) {
                    self = .old(
                        "osd.\(osd.number) has osdmap e\(epoch), but this store ends at e\(map.epoch)")
                    return
                }
                if let other = seen.map, !map.continues(other, in: store) {
                    self = .old(
                        "osd.\(osd.number) has an osdmap e\(other.epoch) from another history than this store's"
                    )
                    return
                }
            } catch {
                report("osd.\(osd.number) was not checked for newer osdmaps: \(error)")
            }
        }
    }
}

/// What an OSD knows of the cluster.
private struct OSDState {
    /// The epoch of its newest map.
    var epoch: UInt64?
    /// That map, which only a stopped OSD gives.
    var map: OSDMap?

    init(of osd: OSDDirectory, _ scratch: ScratchDirectory) throws {
        guard osd.isRunning else {
            map = try osd.newestMap(keptIn: scratch.newPath())
            epoch = map.map { UInt64($0.epoch) }
            return
        }
        let replies = RunningOSD.sockets(of: osd.number).lazy.compactMap(RunningOSD.init)
        guard let running = replies.first(where: { $0.cluster == osd.cluster }) else {
            throw ToolError(.inUse, "it is running, but its admin socket does not reply")
        }
        epoch = running.newestMap
    }
}
