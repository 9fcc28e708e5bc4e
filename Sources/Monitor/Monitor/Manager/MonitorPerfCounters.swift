import CephCluster
import CephCommon
import CephEncoding
import CephPlacement
import Consensus
import MonitorServices

/// The monitor's own counters, and those of the cluster while it is in a quorum (src/mon/Monitor.cc).
struct MonitorPerfCounters: MonitorComponent {
    let monitor: Monitor

    var all: [PerfCounter] {
        (monitor.isInQuorum ? clusterCounters : []) + sessionCounters + diskCounters
            + paxos.counters.perfCounters
    }

    private var clusterCounters: [PerfCounter] {
        func gauge(
            _ name: String, _ description: String, _ value: some BinaryInteger,
            unit: PerfCounter.Unit = .none
        ) -> PerfCounter {
            PerfCounter(
                "cluster", name, description, .gauge(UInt64(clamping: value)), priority: 0, unit: unit)
        }
        let digest = monitor.digest
        let map = monitor.osdMap
        let space = digest.osdSum.statfs
        let objects = digest.pgSum.stats.sum
        let states = digest.numPGByState.map { (state: PGState(rawValue: $0.key), count: Int($0.value)) }
        func count(_ state: PGState) -> Int {
            states.reduce(0) { $0 + ($1.state.isSuperset(of: state) ? $1.count : 0) }
        }
        return [
            gauge("num_mon", "Monitors in the monmap", monmap.count),
            gauge("num_mon_quorum", "Members of the quorum", monitor.quorum.count),
            gauge("num_osd", "OSDs in the osdmap", map.osdCount),
            gauge("num_osd_up", "OSDs marked up", map.upOSDCount),
            gauge("num_osd_in", "OSDs marked in", map.inOSDCount),
            gauge("osd_epoch", "Latest osdmap epoch", map.epoch),
            gauge("osd_bytes", "Raw size of all OSDs", space.total, unit: .bytes),
            gauge("osd_bytes_used", "Raw bytes in use on all OSDs", space.usedRaw, unit: .bytes),
            gauge("osd_bytes_avail", "Raw bytes free on all OSDs", space.available, unit: .bytes),
            gauge("num_pool", "Pools with statistics", digest.poolSum.count),
            gauge("num_pg", "PGs in all pools", digest.numPG),
            gauge(
                "num_pg_active_clean", "PGs that are active and clean", count([.active, .clean])),
            gauge("num_pg_active", "PGs that are active", count(.active)),
            gauge("num_pg_peering", "PGs that are peering", count(.peering)),
            gauge("num_object", "Objects in all pools", objects.numObjects),
            gauge("num_object_degraded", "Object copies that are missing", objects.numObjectsDegraded),
            gauge(
                "num_object_misplaced", "Object copies that must move to another OSD",
                objects.numObjectsMisplaced),
            gauge("num_object_unfound", "Objects with no reachable current copy", objects.numObjectsUnfound),
            gauge("num_bytes", "Bytes stored, before replication", objects.numBytes, unit: .bytes),
        ]
    }

    private var diskCounters: [PerfCounter] {
        // The branch of 21.2 has not received them.
        guard monitor.has(.diskCounters), monitor.release < .umbrella else { return [] }
        func gauge(
            _ name: String, _ description: String, _ value: UInt64, _ nick: String,
            unit: PerfCounter.Unit = .bytes
        ) -> PerfCounter {
            PerfCounter("mon", name, description, .gauge(value), nick: nick, priority: 5, unit: unit)
        }
        let stats = environment.dataStatistics()
        let percent = UInt64(clamping: stats.availablePercent)
        return [
            gauge(
                "data_disk_total_bytes", "Size of the data directory's file system", stats.bytesTotal, "dtot"),
            gauge("data_disk_avail_bytes", "Free space on that file system", stats.bytesAvailable, "davb"),
            gauge("data_disk_avail_percent", "Free share of that file system", percent, "dpct", unit: .none),
            gauge("db_total_bytes", "Size of the store's files", stats.storeStats.bytesTotal, "dbsz"),
        ]
    }

    private var sessionCounters: [PerfCounter] {
        func counter(
            _ name: String, _ description: String, _ value: UInt64, _ nick: String, priority: UInt8
        ) -> PerfCounter {
            PerfCounter("mon", name, description, .counter(value), nick: nick, priority: priority)
        }
        return [
            PerfCounter(
                "mon", "num_sessions", "Client and daemon sessions now",
                .gauge(UInt64(monitor.sessions.count)),
                nick: "sess"),
            counter("session_add", "Sessions opened", monitor.counters.sessionsAdded, "sadd", priority: 8),
            counter("session_rm", "Sessions closed", monitor.counters.sessionsRemoved, "srm", priority: 8),
            counter(
                "session_trim", "Sessions closed as stale", monitor.counters.sessionsTrimmed, "strm",
                priority: 5),
            counter(
                "num_elections", "Elections completed",
                monitor.member.elections.counts.won + monitor.member.elections.counts.lost,
                "ecnt", priority: 5),
            counter(
                "election_call", "Elections called by this monitor", monitor.member.elections.counts.called,
                "estt",
                priority: 8),
            counter(
                "election_win", "Elections that ended as leader", monitor.member.elections.counts.won, "ewon",
                priority: 8),
            counter(
                "election_lose", "Elections that ended as peon", monitor.member.elections.counts.lost, "elst",
                priority: 8),
        ]
    }
}
