import CephEncoding
import CephTypes

// The rules for marking OSDs down, up, out and in.

#if canImport(Glibc)
    import Glibc
#endif

extension OSDMapService {
    /// Whether a flag of the map, the OSD, its class or a bucket above it forbids a change
    /// (`OSDMap::is_nodown` and the like).
    /// - Parameter map: the present one. A loop over many OSDs reads it once.
    func isForbidden(_ osd: Int32, _ state: OSDState, _ flag: OSDMapFlags, in map: OSDMap) -> Bool {
        if map.flags.contains(flag) || map.state(of: osd).contains(state) { return true }
        if !map.crushNodeFlags.isEmpty {
            if map.crushNodeFlags[osd]?.contains(state) ?? false { return true }
            for bucket in facts.parents.ancestors(of: osd)
            where map.crushNodeFlags[bucket.id]?.contains(state) ?? false { return true }
        }
        guard let number = map.crush.itemClasses[osd] else { return false }
        return map.deviceClassFlags[number]?.contains(state) ?? false
    }

    func mayMarkDown(_ osd: Int32) -> Bool {
        guard !isForbidden(osd, .noDown, .noDown, in: map), facts.osds > 0 else { return false }
        let up = facts.up - pending.netMarkedDown(in: map)
        return Float(up) / Float(facts.osds) >= Float(settings.minUpRatio)
    }

    func mayMarkUp(_ osd: Int32) -> Bool { !isForbidden(osd, .noUp, .noUp, in: map) }
    func mayMarkIn(_ osd: Int32) -> Bool { !isForbidden(osd, .noIn, .noIn, in: map) }

    /// Whether enough OSDs are in for one more to be marked out (`can_mark_out`).
    /// - Parameter outside: the net number of OSDs that the next epoch marks out.
    func mayMarkOneOut(after outside: Int) -> Bool {
        facts.osds > 0 && Float(facts.inside - outside) / Float(facts.osds) >= Float(settings.minInRatio)
    }

    /// Additional seconds of grace for an OSD that has been slow before. They shrink with time.
    func laggyGrace(_ info: OSDXInfo, after seconds: Double) -> Double {
        let decay = exp(seconds * log(0.5) / max(settings.laggyHalfLife, 1))
        return decay * Double(info.laggyInterval) * Double(info.laggyProbability)
    }

    /// The time in seconds after which a silent OSD counts as failed (`get_grace_time`).
    private func graceTime(of osd: Int32, failedFor: Double, _ reporters: [Int32]) -> Double {
        let grace = Double(settings.heartbeatGrace)
        guard settings.adjustsHeartbeatGrace, map.osdXInfos.indices.contains(Int(osd)) else { return grace }
        let own = laggyGrace(map.osdXInfos[Int(osd)], after: failedFor)
        var peers = 0.0
        for reporter in reporters {
            let info = map.osdXInfos[Int(reporter)]
            peers += laggyGrace(info, after: environment.now.since(info.downStamp).inSeconds)
        }
        return grace + own + peers / Double(max(1, reporters.count))
    }

    /// Marks an OSD down if enough others, in different failure domains, have reported it for long enough
    /// (`check_failure`).
    func checkFailure(of osd: Int32) -> Bool {
        if pending.newState[osd]?.contains(.up) ?? false { return true }
        for reporter in failures.reporters(of: osd) where !map.exists(reporter) {
            failures.cancel(osd, by: reporter)
        }
        guard let since = failures.failedSince(osd) else { return false }
        let (level, reporters) = (settings.reporterSubtreeLevel, failures.reporters(of: osd))
        var places: Set<String> = []
        for reporter in reporters {
            let bucket = facts.parents.location(of: reporter).first { $0.type == level }
            places.insert(bucket?.name ?? "osd.\(reporter)")
        }
        guard Int64(places.count) >= settings.minDownReporters else { return false }
        let failedFor = (environment.monotonicTime - since).inSeconds
        let grace = graceTime(of: osd, failedFor: failedFor, reporters)
        guard failedFor >= grace else { return false }
        pending.setPendingState(osd, .up)
        monitor.clusterLog(
            .info,
            "osd.\(osd) failed (\(facts.parents.locationText(of: osd))) (\(places.count) reporters from different"
                + " \(level) after \(CephNumber.fixed(failedFor, precision: 6)) >= grace"
                + " \(CephNumber.fixed(grace, precision: 6)))")
        return true
    }

    /// Marks all OSDs down that are due, and drops stale reports (`check_failures`).
    func checkFailures() -> Bool {
        failures.lead(in: monitor.electionEpoch)
        var found = false
        for osd in failures.targets {
            if mayMarkDown(osd), checkFailure(of: osd) {
                found = true
            } else if let since = failures.failedSince(osd),
                environment.monotonicTime - since >= longestFailure
            {
                failures.remove(osd)
            }
        }
        return found
    }

    /// The age at which a report is stale: its reporter probably failed to cancel it.
    var longestFailure: Duration { .seconds(settings.heartbeatGrace) + .seconds(settings.heartbeatStale) }
}
