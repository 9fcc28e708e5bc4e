import CephCluster
import CephCommon
import CephEncoding
import Consensus
import ConsensusTypes
import MonitorServices
import StoreModel
import ToolAdvice

/// The health checks of this monitor's disk. Codes, summaries and the start of each detail are Ceph's.
struct DiskHealth: MonitorComponent {
    /// A store whose compactions have kept stopping for this long grows without limit.
    private static let lastingShortage = Duration.seconds(300)

    let monitor: Monitor

    func check(_ next: inout HealthCheckMap) {
        checkRepairs(&next)
        let stats = environment.dataStatistics()
        checkFreeSpace(stats, &next)
        let size = stats.storeStats.bytesTotal
        let limit = monitor.options.int(.mon_data_size_warn) as UInt64
        guard size >= limit else { return }
        let detail =
            "mon.\(monitor.name) is \(CephUnits.bytes(size)) >= mon_data_size_warn (\(CephUnits.bytes(limit)))"
        next.add(
            "MON_DISK_BIG", .warning, "mon%plurals% %names% %isorare% using a lot of disk space", count: 1,
            detail: [detail + (causeOfGrowth.map { "; \($0)" } ?? "")])
    }

    private func checkFreeSpace(_ stats: DataStats, _ next: inout HealthCheckMap) {
        // An environment that cannot measure its disk reports 0.
        guard stats.bytesTotal > 0 else { return }
        let percent = Int(stats.availablePercent)
        // More space would not let a corrupt store be compacted.
        let fault = monitor.member.storeFault
        let isCorrupt = fault.error?.provesCorruption == true
        let shortage = isCorrupt ? nil : environment.compactionShortage
        let isGrowing = fault.awaitsCompaction || (shortage ?? .zero) >= Self.lastingShortage
        let isShort = shortage != nil || isGrowing
        let growthNote = isGrowing ? "; the store grows by every write" : ""
        let shortageNote = isShort ? "; \(shortageText)" : ""
        let detail =
            "mon.\(monitor.name) has \(percent)% avail (\(Self.rounded(stats.bytesAvailable)) free, store of "
            + "\(Self.rounded(stats.storeStats.bytesTotal)))\(growthNote)\(shortageNote)"
        if percent <= monitor.options.int(.mon_data_avail_crit) || isGrowing {
            next.add(
                "MON_DISK_CRIT", .error, "mon%plurals% %names% %isorare% very low on available space",
                count: 1, detail: [detail])
        } else if isShort || percent <= monitor.options.int(.mon_data_avail_warn) {
            next.add(
                "MON_DISK_LOW", .warning, "mon%plurals% %names% %isorare% low on available space", count: 1,
                detail: [detail])
        }
    }

    private var shortageText: String {
        "a compaction has stopped for lack of space: free some and run 'ceph tell mon.\(monitor.name) compact', or stop the monitor and run "
            + "'\(ToolCommand.compact.on(environment.dataDirectory))'"
    }

    /// Rounds down to whole MiB. Each change of a detail is a commit, which would change a finer figure again.
    private static func rounded(_ bytes: UInt64) -> String {
        bytes < 1 << 20 ? "under 1 MiB" : CephUnits.bytes((bytes >> 20) << 20)
    }

    /// Names the prefix with the most bytes in tables, and the reason why it is not trimmed.
    private var causeOfGrowth: String? {
        let otherPrefixes = [StorePrefix.paxos, StorePrefix.configKeys, StorePrefix.snapshots]
        let sizes = (monitor.services.all.map(\.name) + otherPrefixes).map { prefix in
            let range = StoreKey.range(of: prefix)
            let size = try? environment.store.approximateSize(from: range.from, to: range.to)
            return (prefix: prefix, size: size ?? 0)
        }
        guard let (prefix, size) = sizes.max(by: { $0.size < $1.size }), size > 0 else { return nil }
        let share = "\(prefix) holds \(Self.rounded(size))"
        if prefix == StorePrefix.osdMap, let obstacle = monitor.services.osdMaps.trimObstacle {
            return "\(share), and cannot be trimmed: \(obstacle)"
        }
        return
            "\(share), including deleted values; '\(ToolCommand.summary.on("DIR"))' on its host shows what is live"
    }

    /// Warns until the operator has removed the corrupt stores that this monitor has replaced.
    private func checkRepairs(_ next: inout HealthCheckMap) {
        let kept = environment.corruptStores()
        guard !kept.isEmpty else { return }
        next.add(
            "MON_STORE_REPAIRED", .warning, "mon%plurals% %names% %hasorhave% replaced a corrupt store",
            count: Int64(kept.count),
            detail: kept.map {
                "mon.\(monitor.name) keeps its corrupt store in \($0); check the disk, then remove it"
            })
    }
}
