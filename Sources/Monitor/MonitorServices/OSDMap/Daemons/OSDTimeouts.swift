import CephCluster
import CephCommon
import CephEncoding
import CephPlacement
import ConsensusTypes

/// Marks OSDs down when their beacons stop, and out when they have been down for too long. All times are
/// ``QuorumView/quorumTime``, because without a quorum an OSD can neither report nor boot.
package final class OSDTimeouts: OSDMapComponent {
    unowned let service: OSDMapService

    /// The time of each OSD's last beacon, and its beacon interval in seconds. At most one for each OSD.
    private var lastBeacons: [Int32: (time: Duration, interval: Int32)] = [:]
    /// When this monitor took over from another leader, or first led.
    private var leadingSince: Duration?
    /// When each OSD went down that is not marked out yet.
    private var downSince: [Int32: Duration] = [:]

    init(service: OSDMapService) { self.service = service }

    /// Marks down the OSDs whose beacons have timed out (`handle_osd_timeouts`).
    func markSilentOSDsDown() -> Bool {
        let timeout = Double(settings.reportTimeout)
        let since = leadingSince ?? context.quorum.time
        leadingSince = since
        // A new leader has yet to learn the OSDs' beacon intervals, which may be longer than the timeout.
        guard (context.quorum.time - since).inSeconds >= timeout else { return false }
        var changed = false
        let committed = committed
        let next = next
        for osd in committed.osdNumbers {
            guard committed.exists(osd) else {
                lastBeacons[osd] = nil
                continue
            }
            guard committed.isUp(osd), next.isUp(osd) else { continue }
            guard let last = lastBeacons[osd] else {
                lastBeacons[osd] = (context.quorum.time, 0)
                continue
            }
            let silence = (context.quorum.time - last.time).inSeconds
            guard silence > max(timeout, 2 * Double(last.interval)), service.policy.mayMarkDown(osd) else {
                continue
            }
            logIfKept(
                .info,
                "osd.\(osd) marked down after no beacon for \(CephNumber.fixed(silence, precision: 6)) seconds"
            )
            draft.toggle(osd, .up)
            changed = true
        }
        return changed
    }

    /// - Parameter wait: how much more time a ``MonitorSandbox`` lets pass.
    package func markDownOSDsOut(after wait: Duration = .zero) -> Bool {
        // Thousands of OSDs may be down. The map and the options are read once, not once for each of them.
        let next = next
        var outside = pending.incremental.netMarkedOut(in: committed)
        var mayMarkOut = !next.flags.contains(.noOut) && service.policy.mayMarkOneOut(after: outside)
        guard mayMarkOut, !downSince.isEmpty else { return false }
        let limit = settings.downOutSubtreeLimit
        let limitType = limit.isEmpty ? nil : next.crush.type(named: limit)
        let intervals = OutIntervals(settings)
        var changed = false
        var search = DownSubtrees(next, service.facts.parents)
        for (osd, since) in downSince.sorted(by: { $0.key < $1.key }) {
            guard next.isDown(osd), next.isIn(osd), mayMarkOut,
                !service.policy.isForbidden(osd, .noOut, .noOut, in: next)
            else {
                downSince[osd] = nil
                continue
            }
            if let limitType, limitType > 0, search.isAllDown(around: osd, upTo: limitType) {
                // The entire subtree is down, and is more likely to come back than to be replaced.
                downSince[osd] = context.quorum.time
                continue
            }
            let span = context.quorum.time + wait - since
            guard isOutDue(osd, downFor: span, intervals) else { continue }
            outside += 1
            markOutAutomatically(osd)
            logIfKept(
                .info,
                "Marking osd.\(osd) out (has been down for \(span.components.seconds) seconds)")
            ifKept { [self] in downSince[osd] = nil }
            changed = true
            mayMarkOut = service.policy.mayMarkOneOut(after: outside)
        }
        return changed
    }

    /// The intervals in seconds after which down OSDs are marked out; 0 means never.
    private struct OutIntervals {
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
        _ osd: Int32, downFor span: Duration, _ intervals: OutIntervals
    ) -> Bool {
        let interval = next.isDestroyed(osd) ? intervals.destroyed : intervals.usual
        let seconds = span.components.seconds
        guard interval > 0, seconds >= interval else { return false }
        guard intervals.isAdjusted, !next.isDestroyed(osd) else { return true }
        let grace = service.policy.laggyGrace(next.osdXInfos[Int(osd)], after: span.inSeconds)
        return Double(seconds) >= Double(interval) + grace
    }

    private func markOutAutomatically(_ osd: Int32) {
        draft.markOut(osd, in: next)
        draft.toggle(osd, .autoOut)
    }

    func noteDownOSDs() {
        // Copy the map once: reading it through the service would retain all its parts on each iteration.
        let committed = committed
        for osd in committed.osdNumbers where !committed.isOut(osd) {
            if committed.isDown(osd) {
                if downSince[osd] == nil { downSince[osd] = context.quorum.time }
            } else {
                downSince[osd] = nil
            }
        }
    }

    /// How long an OSD has been down; zero if it is up or already out.
    func downTime(of osd: Int32) -> Duration { downSince[osd].map { context.quorum.time - $0 } ?? .zero }

    func noteBoot(of osd: Int32) { downSince[osd] = nil }

    func noteBeacon(from osd: Int32, interval: Int32) { lastBeacons[osd] = (context.quorum.time, interval) }

    func forgetBeacon(of osd: Int32) { lastBeacons[osd] = nil }

    func forgetBeacons() { (lastBeacons, leadingSince) = ([:], nil) }
}
