import CephEncoding
import CephTypes

extension OSDMapService {
    /// The leader's periodic work: marks silent OSDs down and down OSDs out, expires blocklist entries, records purged
    /// snapshots, and checks pool quotas.
    public func tick() {
        guard isActive, isWriteable else { return }
        followNewerOSDs()
        guard !isHeld else { return }
        followSites()
        do {
            try loadManifest()
            var changed = markSilentOSDsDown()
            if checkFailures() { changed = true }
            if try isPruneDue() { changed = true }
            if markDownOSDsOut() { changed = true }
            if expireBlocklist() { changed = true }
            if try takePurgedSnaps(reportedPurgedSnaps) { changed = true }
            if updateQuotaFlags() { changed = true }
            if changed || !pending.newPGTemp.isEmpty { proposeNow() }
        } catch {
            environment.log(0, .mon, "osdmap: tick: \(error)")
        }
    }

    /// Marks down the OSDs whose beacons have timed out (`handle_osd_timeouts`).
    private func markSilentOSDsDown() -> Bool {
        let timeout = Double(settings.reportTimeout)
        guard environment.now.since(monitor.leaderSince).inSeconds >= timeout else { return false }
        var changed = false
        let map = map
        for osd in map.osdNumbers {
            guard map.exists(osd) else {
                lastReports[osd] = nil
                continue
            }
            guard map.isUp(osd) else { continue }
            guard let last = lastReports[osd] else {
                lastReports[osd] = (environment.now, 0)
                continue
            }
            guard mayMarkDown(osd) else { continue }
            let silence = environment.now.since(last.time).inSeconds
            guard silence > max(timeout, 2 * Double(last.interval)) else { continue }
            monitor.clusterLog(
                .info,
                "osd.\(osd) marked down after no beacon for \(CephNumber.fixed(silence, precision: 6)) seconds"
            )
            pending.setPendingState(osd, .up)
            changed = true
        }
        return changed
    }

    private func markDownOSDsOut() -> Bool {
        // Thousands of OSDs may be down. The map and the options are read once, not once for each of them.
        let map = map
        var outside = pending.netMarkedOut(in: map)
        var mayGo = !map.flags.contains(.noOut) && mayMarkOneOut(after: outside)
        guard mayGo, !downPendingOut.isEmpty else { return false }
        let limit = settings.downOutSubtreeLimit
        let limitType = limit.isEmpty ? nil : map.crush.type(named: limit)
        let patience = Patience(settings)
        var changed = false
        var search = DownSubtrees(map, facts.parents)
        for (osd, since) in downPendingOut.sorted(by: { $0.key < $1.key }) {
            guard map.isDown(osd), map.isIn(osd), mayGo, !isForbidden(osd, .noOut, .noOut, in: map) else {
                downPendingOut[osd] = nil
                continue
            }
            if let limitType, limitType > 0, search.isAllDown(around: osd, upTo: limitType) {
                // A whole rack is more likely to come back than to be replaced.
                downPendingOut[osd] = environment.now
                continue
            }
            let span = environment.now.since(since)
            guard isOutDue(osd, downFor: span, patience, in: map) else { continue }
            // A pending command may already have marked the OSD out.
            if pending.newWeight[osd] != OSDWeight.out { outside += 1 }
            markOutByItself(osd)
            monitor.clusterLog(
                .info,
                "Marking osd.\(osd) out (has been down for \(span.components.seconds) seconds)")
            downPendingOut[osd] = nil
            changed = true
            mayGo = mayMarkOneOut(after: outside)
        }
        return changed
    }

    /// The intervals in seconds after which down OSDs are marked out; 0 means never.
    private struct Patience {
        let usual: Int64
        let destroyed: Int64
        let isAdjusted: Bool

        init(_ settings: OSDMapSettings) {
            usual = settings.downOutInterval
            destroyed = settings.destroyedOutInterval
            isAdjusted = settings.adjustsDownOutInterval
        }
    }

    private func isOutDue(
        _ osd: Int32, downFor span: Duration, _ patience: Patience, in map: OSDMap
    ) -> Bool {
        let interval = map.isDestroyed(osd) ? patience.destroyed : patience.usual
        let seconds = span.components.seconds
        guard interval > 0, seconds >= interval else { return false }
        guard patience.isAdjusted, !map.isDestroyed(osd) else { return true }
        let grace = laggyGrace(map.osdXInfos[Int(osd)], after: span.inSeconds)
        return Double(seconds) >= Double(interval) + grace
    }

    private func markOutByItself(_ osd: Int32) {
        let weight = map.weight(of: osd)
        pending.newWeight[osd] = OSDWeight.out
        pending.setPendingState(osd, .autoOut)
        pending.withXInfo(of: osd, in: map) { $0.oldWeight = weight }
    }

    private func expireBlocklist() -> Bool {
        let now = environment.now
        let expired = map.blocklist.filter { $0.time < now }.map(\.address)
        let expiredRanges = map.rangeBlocklist.filter { $0.value < now }.keys
        pending.oldBlocklist += expired.filter { !pending.oldBlocklist.contains($0) }
        pending.oldRangeBlocklist += expiredRanges.filter { !pending.oldRangeBlocklist.contains($0) }
        return !expired.isEmpty || !expiredRanges.isEmpty
    }

    /// Sets or clears the flags of pools that are full by their quotas (`update_pools_status`).
    private func updateQuotaFlags() -> Bool {
        var changed = false
        for (number, pool) in map.pools {
            guard let sum = poolSum(number) else { continue }
            let bytes = UInt64(clamping: sum.numBytes)
            let objects = UInt64(clamping: sum.numObjects)
            let isOutOfBytes = pool.quotaMaxBytes > 0 && bytes >= pool.quotaMaxBytes
            let isOutOfObjects = pool.quotaMaxObjects > 0 && objects >= pool.quotaMaxObjects
            let name = poolName(number)
            if pool.flags.contains(.fullQuota) {
                guard !isOutOfBytes, !isOutOfObjects else { continue }
                monitor.clusterLog(
                    .info, "pool '\(name)' no longer out of quota; removing NO_QUOTA flag")
                withPendingPool(number) { $0.flags.subtract([.fullQuota, .full]) }
            } else {
                guard isOutOfBytes || isOutOfObjects else { continue }
                if isOutOfBytes {
                    let limit = CephUnits.bytes(pool.quotaMaxBytes)
                    monitor.clusterLog(
                        .warn, "pool '\(name)' is full (reached quota's max_bytes: \(limit))")
                }
                if isOutOfObjects {
                    monitor.clusterLog(
                        .warn,
                        "pool '\(name)' is full (reached quota's max_objects: \(pool.quotaMaxObjects))")
                }
                withPendingPool(number) {
                    $0.flags.formUnion([.fullQuota, .full])
                    $0.flags.subtract([.nearFull, .backfillFull])
                }
            }
            changed = true
        }
        return changed
    }
}
