import CephCommon
import CephEncoding

// The PG summaries of `ceph -s`, `ceph pg stat` and `ceph osd pool stats` (src/mon/PGMap.cc).
extension PGMapDigest {
    /// The PG states, most frequent first. Ties are in the reverse order of Ceph's hash table.
    private var statesByCount: [(state: PGState, count: Int32)] {
        let states = numPGByState.hashOrder.map { (state: PGState(rawValue: $0.key), count: $0.value) }
        return states.enumerated()
            .sorted { ($0.element.count, $0.offset) > ($1.element.count, $1.offset) }
            .map(\.element)
    }

    /// Ceph computes these shares in single precision.
    private func share(_ count: Int64) -> Float { Float(count) / Float(numPG) }

    private func percentage(_ count: Int64) -> String {
        CephNumber.fixed(Double(share(count)) * 100, precision: 3) + "%"
    }

    /// Dumps the `pgmap` section of `ceph -s -f json` into the current section.
    public func dumpSummary(to formatter: inout CephFormatter) {
        formatter.array("pgs_by_state") { list in
            for (state, count) in statesByCount {
                list.object("pgs_by_state_element") {
                    $0.stream("state_name", state)
                    $0.int("count", count)
                }
            }
        }
        formatter.int("num_pgs", numPG)
        formatter.int("num_pools", poolSum.count)
        formatter.int("num_objects", UInt64(bitPattern: pgSum.stats.sum.numObjects))
        formatter.int("data_bytes", UInt64(bitPattern: pgSum.stats.sum.numBytes))
        formatter.int("bytes_used", osdSum.statfs.usedRaw)
        formatter.int("bytes_avail", osdSum.statfs.available)
        formatter.int("bytes_total", osdSum.statfs.total)
        if numPGUnknown > 0 { formatter.float("unknown_pgs_ratio", Double(share(numPGUnknown))) }
        if numPGInactive > 0 { formatter.float("inactive_pgs_ratio", Double(share(numPGInactive))) }
        for share in Self.shares(of: pgSum.stats.sum) { share.dump(to: &formatter) }
        rates.dumpRecovery(to: &formatter)
        rates.dumpClient(to: &formatter)
        rates.dumpCache(to: &formatter)
    }

    /// The lines of `ceph -s` from `pools:` on, including `io:` if there is I/O. Each ends with a newline.
    public var summary: String {
        let sum = pgSum.stats.sum
        var text = "    pools:   \(poolSum.count) pools, \(numPG) pgs\n"
        text += "    objects: \(CephUnits.count(UInt64(bitPattern: sum.numObjects))) objects, "
        text += "\(CephUnits.bytes(UInt64(bitPattern: sum.numBytes)))\n"
        text += "    usage:   \(CephUnits.bytes(osdSum.statfs.usedRaw)) used, "
        text +=
            "\(CephUnits.bytes(osdSum.statfs.available)) / \(CephUnits.bytes(osdSum.statfs.total)) avail\n"
        text += "    pgs:     "
        text += pgLines.map { $0 + "\n" }.joined(separator: "             ")
        return text + ioLines
    }

    private var pgLines: [String] {
        var lines: [String] = []
        if numPGUnknown > 0 { lines.append("\(percentage(numPGUnknown)) pgs unknown") }
        if numPGInactive > 0 { lines.append("\(percentage(numPGInactive)) pgs not active") }
        lines += Self.shares(of: pgSum.stats.sum).map(\.text)
        let states = statesByCount
        let width = states.map { String($0.count).utf8.count }.max() ?? 1
        for (state, count) in states {
            lines.append(String(count).leftAligned(width) + " \(state)")
        }
        return lines
    }

    private var ioLines: String {
        let kinds = [
            ("    client:   ", rates.clientText), ("    recovery: ", rates.recoveryText),
            ("    cache:    ", rates.cacheText),
        ].filter { !$0.1.isEmpty }
        guard !kinds.isEmpty else { return "" }
        return " \n  io:\n" + kinds.map { "\($0.0)\($0.1)\n" }.joined()
    }

    /// `ceph pg stat` in one line, without a newline.
    public var onelineSummary: String {
        let states = numPGByState.hashOrder.map { "\($0.value) \(PGState(rawValue: $0.key))" }
        var text = "\(numPG) pgs: \(states.joined(separator: ", ")); "
        text += "\(CephUnits.bytes(UInt64(bitPattern: pgSum.stats.sum.numBytes))) data, "
        text += "\(CephUnits.bytes(osdSum.statfs.used)) used, "
        text += "\(CephUnits.bytes(osdSum.statfs.available)) / \(CephUnits.bytes(osdSum.statfs.total)) avail"
        let io = rates.briefClientText
        if !io.isEmpty { text += "; " + io }
        for share in Self.shares(of: pgSum.stats.sum) { text += "; " + share.text }
        let recovery = rates.recoveryText
        return recovery.isEmpty ? text : text + "; \(recovery) recovering"
    }

    /// Dumps `pg_summary` of `ceph pg stat -f json` into the current section.
    public func dumpOnelineSummary(to formatter: inout CephFormatter) {
        formatter.array("num_pg_by_state") { list in
            for (state, count) in numPGByState.hashOrder {
                list.object("state") {
                    $0.stream("name", PGState(rawValue: state))
                    $0.int("num", count)
                }
            }
        }
        formatter.int("num_pgs", numPG)
        formatter.int("num_bytes", UInt64(bitPattern: pgSum.stats.sum.numBytes))
        formatter.int("total_bytes", osdSum.statfs.total)
        formatter.int("total_avail_bytes", osdSum.statfs.available)
        formatter.int("total_used_bytes", osdSum.statfs.used)
        formatter.int("total_used_raw_bytes", osdSum.statfs.usedRaw)
        rates.dumpBriefClient(to: &formatter)
        for share in Self.shares(of: pgSum.stats.sum) { share.dump(to: &formatter) }
        rates.dumpRecovery(to: &formatter)
    }
}
