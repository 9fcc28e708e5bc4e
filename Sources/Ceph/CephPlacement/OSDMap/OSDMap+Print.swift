import CephCommon
import CephEncoding

extension OSDMap {
    /// The map as text, as `OSDMap::print` writes it in the given release (`osdmaptool --print`). The
    /// monitor's reply to `ceph osd dump` is the same without the empty lines.
    public func printed(at release: CephRelease) -> String {
        var lines = ["epoch \(epoch)", "fsid \(fsid)", "created \(created)", "modified \(modified)"]
        lines.append("flags \(flags.names(at: release))")
        lines.append("crush_version \(crushVersion)")
        lines.append("full_ratio \(CephNumber.general(Double(fullRatio)))")
        lines.append("backfillfull_ratio \(CephNumber.general(Double(backfillFullRatio)))")
        lines.append("nearfull_ratio \(CephNumber.general(Double(nearFullRatio)))")
        if requireMinCompatClient != .unknown {
            lines.append("require_min_compat_client \(requireMinCompatClient)")
        }
        lines.append("min_compat_client \(minCompatClient)")
        if requireOSDRelease > .unknown { lines.append("require_osd_release \(requireOSDRelease)") }
        lines.append("stretch_mode_enabled \(stretchModeEnabled)")
        if stretchModeEnabled {
            lines.append("stretch_bucket_count \(stretchBucketCount)")
            lines.append("degraded_stretch_mode \(degradedStretchMode)")
            lines.append("recovering_stretch_mode \(recoveringStretchMode)")
            lines.append("stretch_mode_bucket \(stretchModeBucket)")
        }
        if !currentClusterSnapshot.isEmpty { lines.append("cluster_snapshot \(currentClusterSnapshot)") }
        if allowCrimson { lines.append("allow_crimson=true") }
        lines.append("")
        lines += printedPools(at: release)
        lines += ["", "max_osd \(maxOSD)"]
        lines += osdNumbers.filter(exists).map(printedOSD)
        lines.append("")
        lines += printedExceptions
        lines.append("")
        return lines.joined(separator: "\n")
    }

    /// One line per pool, plus lines for its snapshots and its snapshot removal queue.
    public func printedPools(at release: CephRelease) -> [String] {
        let mapper = release >= .reef ? PGMapper(self) : nil
        var lines: [String] = []
        for (number, pool) in pools {
            let balance = mapper.flatMap { readBalance(ofPool: number, $0) } ?? ReadBalance()
            var line = "pool \(number) '\(poolNames[number] ?? "<unknown>")' \(pool.text(at: release))"
            if balance.hasScore {
                line += " read_balance_score "
                line += CephNumber.fixed(Double(balance.actingScore), precision: 2)
            }
            lines.append(line)
            if !balance.message.isEmpty {
                lines.append(" \(balance.hasScore ? "Warning" : "ERROR"): \(balance.message)")
            }
            for (_, snap) in pool.snaps {
                lines.append("\tsnap \(String(snap.snapID, radix: 16)) '\(snap.name)' \(snap.stamp)")
            }
            if !pool.removedSnaps.isEmpty { lines.append("\tremoved_snaps \(pool.removedSnaps)") }
            if let queue = removedSnapsQueue[number] { lines.append("\tremoved_snaps_queue \(queue)") }
        }
        return lines
    }

    /// The line of one OSD.
    public func printedOSD(_ osd: Int32) -> String {
        let blank = EntityAddressVector()
        var line = "osd."
        line += String(osd)
        line += isUp(osd) ? " up  " : " down"
        line += isIn(osd) ? " in  weight " : " out weight "
        line += CephNumber.general(OSDWeight.float(weight(of: osd)))
        if primaryAffinity(of: osd) != OSDWeight.defaultPrimaryAffinity {
            line += " primary_affinity \(CephNumber.general(OSDWeight.float(primaryAffinity(of: osd))))"
        }
        line += " "
        line += osdInfos.element(osd, default: OSDInfo()).description
        line += " "
        line += Self.printed(clientAddresses.element(osd, default: blank))
        line += " "
        line += Self.printed(clusterAddresses.element(osd, default: blank))
        line += " "
        line += state(of: osd).names.joined(separator: ",")
        let uuid = osdUUIDs.element(osd, default: .zero)
        if !uuid.isZero { line += " " + uuid.description }
        return line
    }

    /// Formats addresses as `operator<<(entity_addrvec_t)` does; an empty vector gives an empty string.
    private static func printed(_ addresses: EntityAddressVector) -> String {
        addresses.addresses.isEmpty ? "" : addresses.description
    }

    private var printedExceptions: [String] {
        var lines: [String] = []
        func text(_ osds: [Int32]) -> String { "[" + osds.map(String.init).joined(separator: ",") + "]" }
        lines += pgUpmap.map { "pg_upmap \($0.key) \(text($0.value))" }
        lines += pgUpmapItems.map {
            "pg_upmap_items \($0.key) \(text($0.value.flatMap { [$0.first, $0.second] }))"
        }
        lines += pgUpmapPrimaries.map { "pg_upmap_primary \($0.key) \($0.value)" }
        lines += pgTemp.map { "pg_temp \($0.key) \(text($0.value))" }
        lines += primaryTemp.map { "primary_temp \($0.key) \($0.value)" }
        lines += blocklist.map { "blocklist \($0.address) expires \($0.time)" }
        lines += rangeBlocklist.map { "range blocklist \($0.key) expires \($0.value)" }
        return lines
    }
}
