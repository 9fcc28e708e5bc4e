import CephCommon
import CephEncoding
import StoreHistory

extension PlanReport: CephDumpable {
    package func dump(to formatter: inout CephFormatter) {
        formatter.string("result", result.name)
        formatter.string("summary", headline)
        formatter.strings("not_judged", each: "part", notJudged)
        formatter.stream("fsid", fsid)
        formatter.int("osdmap_epoch", epoch)
        formatter.dump("steps", each: "step", steps)
        formatter.dump("risks", each: "risk", risks)
        formatter.strings("cleared_health_checks", each: "code", clearedChecks)
        if let movement { formatter.dump("movement", movement) } else { formatter.null("movement") }
        formatter.array("changes") { list in
            for change in changes {
                list.object("change") {
                    $0.string("map", change.map)
                    change.difference.dump(to: &$0)
                }
            }
        }
        formatter.strings("notes", each: "note", notes)
    }
}

extension PlanStep: CephDumpable {
    func dump(to formatter: inout CephFormatter) {
        formatter.string("command", command)
        if let line { formatter.int("line", line) }
        formatter.string("verdict", verdict.name)
        if case .refused(let code) = verdict { formatter.int("code", code) }
        formatter.string("message", message)
        if case .judged(let checks) = coverage {
            formatter.strings("checks", each: "check", checks.map(\.rawValue))
        }
    }
}

extension PlanRisk: CephDumpable {
    func dump(to formatter: inout CephFormatter) {
        formatter.string("code", code)
        formatter.string("severity", severity.name)
        if let condition { formatter.string("only_if", condition) }
        if let onlyAfter { formatter.string("only_after", onlyAfter) }
        formatter.string("message", message)
        formatter.strings("items", each: "item", items)
    }
}

extension Movement: CephDumpable {
    func dump(to formatter: inout CephFormatter) {
        formatter.string("sizes_from", basis.rawValue)
        dump(pgs: pgs, size, to: &formatter)
        formatter.float("percent", fraction * 100)
        formatter.array("pools") { list in
            for pool in pools { list.object("pool") { dump(pool, to: &$0) } }
        }
        formatter.array("osds") { list in
            for osd in osds { list.object("osd") { dump(osd, to: &$0) } }
        }
        formatter.array("remapped_pgs") { list in
            for remap in remaps {
                list.object("pg") {
                    $0.stream("pgid", remap.pg)
                    $0.ints("up_before", each: "osd", remap.before)
                    $0.ints("up_after", each: "osd", remap.after)
                }
            }
        }
    }

    private func dump(pgs: Int, _ size: DataSize, to formatter: inout CephFormatter) {
        formatter.int("pgs", pgs)
        dump("objects", size.objects, to: &formatter)
        dump("bytes", size.bytes, to: &formatter)
    }

    private func dump(_ pool: Pool, to formatter: inout CephFormatter) {
        formatter.int("pool", pool.id)
        formatter.string("name", pool.name)
        dump(pgs: pool.pgs, pool.size, to: &formatter)
        formatter.int("pg_num_before", pool.pgNum.before)
        formatter.int("pg_num_after", pool.pgNum.after)
    }

    private func dump(_ osd: OSD, to formatter: inout CephFormatter) {
        formatter.int("osd", osd.id)
        formatter.string("host", osd.host)
        formatter.bool("up", osd.isUp)
        formatter.int("pgs_before", osd.sums.pgsBefore)
        formatter.int("pgs_after", osd.sums.pgsAfter)
        dump("bytes_gained", osd.sums.gained, to: &formatter)
        dump("bytes_lost", osd.sums.lost, to: &formatter)
        dump("bytes_total", osd.space?.capacity, to: &formatter)
        dump("bytes_used_before", osd.space?.before, to: &formatter)
        dump("bytes_used_after", osd.space?.after, to: &formatter)
    }

    /// Writes a size, or `null` if it is unknown.
    private func dump(_ name: String, _ size: Double?, to formatter: inout CephFormatter) {
        if let size, basis != .unknown { formatter.int(name, size.asCount) } else { formatter.null(name) }
    }
}
