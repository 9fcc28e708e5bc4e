import CephCommon
import CephEncoding

// The tables of `ceph pg dump` and related commands (src/mon/PGMap.cc).
extension PGMap {
    /// The output of `ceph pg dump` without arguments, minus the omap note, with a final newline.
    public var fullText: String {
        basicText + pgTable(pgStats.hashOrder) + poolTable(withHeadings: false)
            + sumTable(withHeadings: false) + osdTable
    }

    /// The output of `ceph pg dump summary`, minus the omap note.
    public var summaryText: String { basicText + sumTable(withHeadings: true) + osdSumTable }

    /// The versions and the timestamp, one per line.
    public var basicText: String {
        "version \(version)\nstamp \(stamp)\nlast_osdmap_epoch \(lastOSDMapEpoch)\nlast_pg_scan \(lastPGScan)\n"
    }

    /// A table with one line per PG.
    public func pgTable(_ stats: [(key: PGID, value: PGStat)], brief: Bool = false) -> String {
        let places = ["UP", "UP_PRIMARY", "ACTING", "ACTING_PRIMARY"]
        let scrubs = ["LAST_SCRUB", "SCRUB_STAMP", "LAST_DEEP_SCRUB", "DEEP_SCRUB_STAMP", "SNAPTRIMQ_LEN"]
        var table = TextTable(
            first: "PG_STAT",
            brief
                ? ["STATE"] + places
                : Self.sumHeadings + ["STATE", "STATE_STAMP", "VERSION", "REPORTED"] + places + scrubs)
        for (id, stat) in stats {
            let places = [
                OSDList.text(stat.up, brief: brief), "\(stat.upPrimary)",
                OSDList.text(stat.acting, brief: brief), "\(stat.actingPrimary)",
            ]
            guard !brief else {
                table.row(["\(id)", "\(stat.state)"] + places)
                continue
            }
            let counts = stat.stats.sum.cells + ["\(stat.logSize)", "\(stat.ondiskLogSize)"]
            let reports = [
                "\(stat.state)", "\(stat.lastChange)", "\(stat.version)", stat.reportedText,
            ]
            let scrubs = [
                "\(stat.lastScrub)", "\(stat.lastScrubStamp)", "\(stat.lastDeepScrub)",
                "\(stat.lastDeepScrubStamp)", "\(stat.snapTrimQueueLength)",
            ]
            table.row(["\(id)"] + counts + reports + places + scrubs)
        }
        return table.description
    }

    private static let sumHeadings = [
        "OBJECTS", "MISSING_ON_PRIMARY", "DEGRADED", "MISPLACED", "UNFOUND", "BYTES", "OMAP_BYTES*",
        "OMAP_KEYS*", "LOG", "DISK_LOG",
    ]

    /// Formats a table of sums: without headings below the PG table, or with headings as a separate table.
    private func sums(_ first: String, withHeadings: Bool, _ rows: [(name: String, sum: PoolStat)]) -> String
    {
        var table = TextTable(
            first: withHeadings ? first : "",
            withHeadings ? Self.sumHeadings : Self.sumHeadings.map { _ in "" })
        for (name, sum) in rows {
            table.row([name] + sum.stats.sum.cells + ["\(sum.logSize)", "\(sum.ondiskLogSize)"])
        }
        return table.description
    }

    /// A table with one line per pool.
    public func poolTable(withHeadings: Bool) -> String {
        sums("POOLID", withHeadings: withHeadings, digest.poolSum.hashOrder.map { ("\($0.key)", $0.value) })
    }

    /// One line: the sum over all PGs.
    public func sumTable(withHeadings: Bool) -> String {
        sums("PG_STAT", withHeadings: withHeadings, [("sum", digest.pgSum)])
    }

    /// A table with one line per OSD, and their sum.
    public var osdTable: String {
        var table = TextTable(
            first: "OSD_STAT", ["USED", "AVAIL", "USED_RAW", "TOTAL", "HB_PEERS", "PG_SUM", "PRIMARY_PG_SUM"])
        for (osd, stat) in osdStats.hashOrder {
            let count = digest.numPGByOSD[osd] ?? .init()
            let peers = "[" + stat.heartbeatPeers.map(String.init).joined(separator: ",") + "]"
            table.row(
                ["\(osd)"] + stat.statfs.spaceCells
                    + [peers, "\(count.acting &+ count.upNotActing)", "\(count.primary)"])
        }
        table.row(["sum"] + digest.osdSum.statfs.spaceCells)
        return table.description
    }

    private var osdSumTable: String {
        var table = TextTable(first: "OSD_STAT", ["USED", "AVAIL", "USED_RAW", "TOTAL"])
        table.row(["sum"] + digest.osdSum.statfs.spaceCells)
        return table.description
    }
}

extension TextTable {
    /// Creates a table with a left-aligned first column and headings, and right-aligned other columns.
    init(first: String, _ headings: [String]) {
        self.init()
        column(first, .left, .left)
        for heading in headings { column(heading, .left, .right) }
    }
}

/// Lists of OSDs in tables.
enum OSDList {
    /// Formats a list such as `[1,NONE,0]`. A brief table prints the raw number instead of `NONE`.
    static func text(_ osds: [Int32], brief: Bool = false) -> String {
        let names = osds.map { $0 == PGShard.noOSD && !brief ? "NONE" : String($0) }
        return "[" + names.joined(separator: ",") + "]"
    }
}

extension PGStat {
    /// `64:42`: the epoch and number of the report.
    var reportedText: String { "\(reportedEpoch):\(reportedSeq)" }
}

extension ObjectStatSum {
    /// The columns from `OBJECTS` to `OMAP_KEYS*`.
    fileprivate var cells: [String] {
        [
            numObjects, numObjectsMissingOnPrimary, numObjectsDegraded, numObjectsMisplaced,
            numObjectsUnfound, numBytes, numOmapBytes, numOmapKeys,
        ].map(String.init)
    }
}

extension StoreStatFS {
    fileprivate var spaceCells: [String] { [used, available, usedRaw, total].map(CephUnits.bytes) }
}
