import CephCluster
import CephCommon
import CephEncoding
import CephPlacement
import ConsensusTypes
import Monitor
import MonitorServices
import StoreContents
import StoreModel
import ToolAdvice

/// The reasons why the monitors have kept osdmaps that a clean cluster would have trimmed.
///
/// The leader trims by the epochs in the OSDs' beacons, which it keeps only in memory. The store has indirect evidence: the
/// osdmap, the mgrmap, and the manager's last report.
struct OSDMapHold {
    private struct Cause {
        /// Completes "the oldest version is kept by …".
        let name: String
        let evidence: String
        let step: String
        /// Whether the store shows that the cause began early enough to hold the oldest map.
        var explainsOldest = false
    }

    private let monitor: Monitor
    private let retention: VersionRetention
    private var causes: [Cause] = []

    private var map: OSDMap { monitor.services.osdMaps.committed }

    init(_ monitor: Monitor, _ retention: VersionRetention) {
        self.monitor = monitor
        self.retention = retention
        let manager = missingManager
        // The last report of a manager that has long been missing says nothing about the PGs.
        let pgs = manager == nil ? uncleanPGs : nil
        causes = [trimStop, downOSDs, manager, pgs].compactMap(\.self)
    }

    var holder: String {
        if let certain = causes.first(where: \.explainsOldest) { return certain.name }
        return causes.first.map { "unknown; possibly \($0.name)" } ?? "unknown"
    }

    /// The epoch in which a clean cluster would have trimmed the oldest map. Its holder must have existed by then.
    private var latestStartOfHold: UInt64 {
        retention.first + (retention.kept?.count ?? 0) + retention.smallestTrim
    }

    /// Returns nil if the number of osdmaps is still that of a healthy cluster, whose beacons lag behind.
    func reason(freeing bytes: UInt64) -> GrowthReason? {
        let unneeded = retention.target - retention.first
        guard !causes.isEmpty || unneeded / 2 >= retention.smallestTrim else { return nil }
        let since = time(of: retention.first).map { " since \($0.toTheSecond.prefix(10))" } ?? ""
        let finding =
            "\(retention.last - retention.first + 1) OSD maps\(since), \(unneeded) more than a clean cluster needs"
        return GrowthReason(
            sentence: "\(finding): \(evidence)", advice: advice, freedBytes: bytes, prefix: retention.name)
    }

    private var evidence: String {
        guard !causes.isEmpty else { return "the store does not show the cause" }
        let isDated = causes.contains(where: \.explainsOldest)
        let doubt = isDated ? [] : ["the store does not show whether this began early enough to be the cause"]
        return (causes.map(\.evidence) + doubt).joined(separator: "; ")
    }

    /// Whatever the store shows, a cause that it does not record may hold the maps too.
    private var advice: Advice {
        let search =
            "look for mon_min_osdmap_epochs in the monitors' ceph.conf, and for the pool or OSD with the oldest epoch in "
            + "`ceph report | jq .osdmap_clean_epochs`"
        guard !causes.isEmpty else { return needsManager ? "start a manager; \(search)" : "\(search)" }
        let steps = causes.map(\.step).joined(separator: "; ")
        return "\(steps); if the monitors do not trim within ten minutes after that, \(search)"
    }

    private var trimStop: Cause? {
        switch monitor.services.osdMaps.trimStop {
        case nil: return nil
        case .debugOption:
            return Cause(
                name: "mon_debug_block_osdmap_trim", evidence: "mon_debug_block_osdmap_trim is set",
                step: "find that option in `ceph config dump`, and remove it with `ceph config rm`")
        case .creatingPGs(let pools):
            let names = pools.map { "'\(map.poolNames[$0] ?? "\($0)")'" }.joined(separator: ", ")
            return Cause(
                name: "PGs that are being created", evidence: "PGs of pool \(names) are still being created",
                step: "give the CRUSH rule of that pool OSDs that are up")
        }
    }

    private var downOSDs: Cause? {
        let down = map.osds(downSince: retention.unneeded)
        guard let oldest = down.first else { return nil }
        let failure = map.downEpoch(of: oldest)
        let subject = down.count == 1 ? "osd.\(oldest)" : "these OSDs"
        return Cause(
            name: "osd.\(oldest), which is down since e\(failure)", evidence: map.describe(down: down),
            step: "start \(subject), or use `ceph osd out`", explainsOldest: failure <= latestStartOfHold)
    }

    /// An OSD finds the epoch in which its PGs were last clean only when it reports to a manager.
    private var needsManager: Bool { monitor.services.managers.map.activeGID == 0 && !map.pools.isEmpty }

    private var missingManager: Cause? {
        let since = monitor.services.managers.map.activeChange
        // A manager that was stopped shortly before the monitor holds no old maps.
        guard needsManager, since <= time(of: retention.target) ?? since else { return nil }
        let absence =
            since == .zero
            ? "no manager has ever been active" : "no manager has been active since \(since.toTheSecond) UTC"
        return Cause(
            name: "the lack of a manager",
            evidence: "\(absence), and without one the OSDs do not report that their PGs are clean",
            step: "start a manager", explainsOldest: time(of: latestStartOfHold).map { since <= $0 } ?? false)
    }

    /// The states of the PGs that are not clean, the most frequent first. A stale PG has no OSD that reports it.
    private var uncleanStates: [(state: PGState, count: Int32)] {
        monitor.services.digest.numPGByState.elements.map {
            (state: PGState(rawValue: $0.key), count: $0.value)
        }
        .filter { $0.count > 0 && (!$0.state.contains(.clean) || $0.state.contains(.stale)) }
        .sorted { $0.count > $1.count }
    }

    private var uncleanPGs: Cause? {
        let states = uncleanStates
        guard !states.isEmpty else { return nil }
        let listed = states.prefix(4).map { "\($0.count) \($0.state)" } + (states.count > 4 ? ["…"] : [])
        return Cause(
            name: "PGs that are not clean",
            evidence:
                "the manager's last report has PGs that are not clean (\(listed.joined(separator: ", ")))",
            step: "get all PGs active+clean (see `ceph health detail` and `ceph osd tree down`)")
    }

    private func time(of epoch: UInt64) -> UTime? {
        guard let value = try? monitor.environment.store.value(of: StoreKey(retention.name, "\(epoch)"))
        else {
            return nil
        }
        return (try? CephDecoder.decode(OSDMap.Incremental.self, from: value))?.modified
    }
}
