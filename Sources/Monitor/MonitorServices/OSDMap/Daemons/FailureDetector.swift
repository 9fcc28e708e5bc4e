import CephCluster
import CephCommon
import CephEncoding
import CephMessages
import CephPlacement
import ConsensusTypes

// The rules for marking OSDs down, up, out and in.

/// Marks OSDs down that their peers report as failed.
///
/// The monitor that has a reporter's session keeps the report and forwards it. The leader counts the reports.
package final class FailureDetector: OSDMapComponent {
    unowned let service: OSDMapService

    /// The reports that this monitor has counted as leader.
    private var reports = FailureReports()
    private var sessionReports = SessionFailureReports()

    init(service: OSDMapService) { self.service = service }

    /// An OSD that has sent no keepalive for this long may have moved to another monitor, and cancelled its reports there.
    private static let longestReporterSilence = Duration.seconds(20)

    func preprocess(_ message: MOSDFailure, _ request: Request) throws -> Bool {
        guard message.fsid == context.monmap.fsid, let reporter = service.sender(of: request) else {
            return true
        }
        let (target, isFailure) = (message.targetOSD, message.flags.contains(.failed))
        let (isOwn, isKept) = (request.session.proxy == nil, !message.flags.contains(.immediate))
        // An election replays forwarded messages, possibly after a later message from the same OSD.
        if request.isForwarded, isKept, isFailure != sessionReports.contains(target, by: reporter) {
            return true
        }
        if !committed.exists(reporter)
            || !service.addresses(of: reporter).legacyEquals(request.session.addresses)
            || committed.isDown(reporter) && isFailure
        {
            try service.publisher.sendLatest(request, from: message.epoch &+ 1)
            return true
        }
        if isObsolete(message) {
            if message.epoch < committed.epoch {
                try service.publisher.sendLatest(request, from: message.epoch &+ 1)
            }
            return true
        }
        // A cancellation counts under `nodown` too. Otherwise its report would take effect when the flag is unset.
        guard isFailure else {
            if isOwn { sessionReports.cancel(target, by: reporter) }
            return false
        }
        guard service.policy.mayMarkDown(target) else { return true }
        if isOwn, isKept {
            let report = SessionFailureReports.Report(
                connection: request.session.connection, message: message,
                since: Self.failedSince(message, request), electionEpoch: context.quorum.epoch)
            sessionReports.add(report, by: reporter)
        }
        return false
    }

    /// A report is not answered: a peon would keep an open request, and replay it after the next election.
    func prepare(_ message: MOSDFailure, _ request: Request) -> RequestOutcome {
        let target = message.targetOSD
        guard let reporter = service.sender(of: request), committed.isUp(target) else { return .replied }
        reports.lead(in: context.quorum.epoch)
        guard message.flags.contains(.failed) else {
            context.clusterLog(
                .debug, "osd.\(target) failure report canceled by \(request.session.name)")
            reports.cancel(target, by: reporter)
            return .replied
        }
        if message.flags.contains(.immediate) {
            context.clusterLog(
                .debug, "osd.\(target) reported immediately failed by \(request.session.name)")
            forceFailure(of: target, by: reporter)
            return .changed()
        }
        context.clusterLog(.debug, "osd.\(target) reported failed by \(request.session.name)")
        reports.add(
            target, by: reporter, since: Self.failedSince(message, request),
            operation: OperationTracker.record(of: request, at: environment.monotonicTime))
        return checkFailure(of: target) ? .changed() : .replied
    }

    private static func failedSince(_ message: MOSDFailure, _ request: Request) -> Duration {
        request.received - .seconds(max(0, message.failedFor))
    }

    /// Whether the reported process of the OSD is down, or was replaced.
    private func isObsolete(_ message: MOSDFailure) -> Bool {
        let target = message.targetOSD
        return committed.isDown(target) || service.addresses(of: target) != message.targetAddresses
            || committed.osdInfos[Int(target)].upFrom > message.epoch
    }

    /// Marks an OSD down immediately: nothing listens at its address, so it is certainly dead.
    private func forceFailure(of osd: Int32, by reporter: Int32) {
        guard next.isUp(osd) else { return }
        draft.toggle(osd, .up)
        let epoch = next.epoch
        draft.withXInfo(of: osd, in: next) { $0.deadEpoch = epoch }
        logIfKept(
            .info,
            "osd.\(osd) failed (\(service.facts.parents.locationText(of: osd))) (connection refused reported by"
                + " osd.\(reporter))")
    }

    /// Drops the reports about OSDs that are down by now, and sends the reporters the map that shows it.
    func settleFailures() {
        for osd in reports.targets where !committed.isUp(osd) { reports.remove(osd) }
        var remaining = sessionReports
        let settled = remaining.take { isObsolete($0.message) }
        sessionReports = remaining
        for report in settled {
            guard let session = sessions[report.connection] else { continue }
            service.publisher.pushMaps(to: session, from: report.message.epoch)
        }
    }

    /// Submits the reports of this monitor's sessions again, if there was an election since.
    func resubmitReports() {
        // Otherwise every tick would add another waiter for each report.
        guard service.isReadable() else { return }
        let (now, epoch) = (environment.monotonicTime, context.quorum.epoch)
        let (sessions, longest) = (sessions, longestFailure)
        _ = sessionReports.take { sessions[$0.connection] == nil || now - $0.since >= longest }
        let due = sessionReports.keys {
            $0.electionEpoch != epoch
                && sessions.silence(of: $0.connection) ?? .zero < Self.longestReporterSilence
        }
        for key in due { resubmit(key) }
    }

    /// A failed rack leaves tens of thousands of reports. In one turn, they would delay the heartbeats and cause the next election.
    private func resubmit(_ key: SessionFailureReports.Key) {
        context.scheduler.runOrPostpone { [self] in
            // While the service is unreadable, a cancellation may be waiting.
            guard service.isReadable() else {
                return service.whenReadable(0) { [self] in if $0 == .ready { resubmit(key) } }
            }
            guard let report = sessionReports.take(key, unlessSubmittedIn: context.quorum.epoch) else {
                return
            }
            var message = report.message
            message.failedFor = Int32(clamping: (environment.monotonicTime - report.since).components.seconds)
            context.emit(.resubmit(MessageEnvelope(message), on: report.connection))
        }
    }

    /// The time in seconds after which a silent OSD counts as failed (`get_grace_time`).
    private func graceTime(of osd: Int32, failedFor: Double, _ reporters: [Int32]) -> Double {
        let grace = Double(settings.heartbeatGrace)
        guard settings.adjustsHeartbeatGrace, committed.osdXInfos.indices.contains(Int(osd)) else {
            return grace
        }
        let own = service.policy.laggyGrace(committed.osdXInfos[Int(osd)], after: failedFor)
        var peers = 0.0
        for reporter in reporters {
            let info = committed.osdXInfos[Int(reporter)]
            peers += service.policy.laggyGrace(info, after: environment.now.since(info.downStamp).inSeconds)
        }
        return grace + own + peers / Double(max(1, reporters.count))
    }

    /// Marks an OSD down if enough others, in different failure domains, have reported it for long enough
    /// (`check_failure`).
    private func checkFailure(of osd: Int32) -> Bool {
        guard next.isUp(osd) else { return true }
        for reporter in reports.reporters(of: osd) where !committed.exists(reporter) {
            reports.cancel(osd, by: reporter)
        }
        guard let since = reports.failedSince(osd) else { return false }
        let (level, reporters) = (settings.reporterSubtreeLevel, reports.reporters(of: osd))
        var locations: Set<String> = []
        for reporter in reporters {
            let bucket = service.facts.parents.location(of: reporter).first { $0.type == level }
            locations.insert(bucket?.name ?? "osd.\(reporter)")
        }
        guard Int64(locations.count) >= settings.minDownReporters else { return false }
        let failedFor = (environment.monotonicTime - since).inSeconds
        let grace = graceTime(of: osd, failedFor: failedFor, reporters)
        guard failedFor >= grace else { return false }
        draft.toggle(osd, .up)
        logIfKept(
            .info,
            "osd.\(osd) failed (\(service.facts.parents.locationText(of: osd))) (\(locations.count) reporters from different"
                + " \(level) after \(CephNumber.fixed(failedFor, precision: 6)) >= grace"
                + " \(CephNumber.fixed(grace, precision: 6)))")
        return true
    }

    /// Marks all OSDs down that are due, and drops stale reports (`check_failures`).
    func checkFailures() -> Bool {
        reports.lead(in: context.quorum.epoch)
        var found = false
        for osd in reports.targets {
            if service.policy.mayMarkDown(osd), checkFailure(of: osd) {
                found = true
            } else if let since = reports.failedSince(osd),
                environment.monotonicTime - since >= longestFailure
            {
                reports.remove(osd)
            }
        }
        return found
    }

    /// The age at which a report is stale: its reporter probably failed to cancel it.
    private var longestFailure: Duration {
        .seconds(settings.heartbeatGrace) + .seconds(settings.heartbeatStale)
    }

    /// The reports that the leader holds, for `ops`.
    package var heldReports: [OperationTracker.Operation] {
        context.quorum.isLeader ? reports.operations : []
    }

    func forgetReports(about osd: Int32) { reports.remove(osd) }

    /// Drops the counted reports. The reports of sessions are submitted again after the next election.
    func forgetState() { reports = FailureReports() }
}
