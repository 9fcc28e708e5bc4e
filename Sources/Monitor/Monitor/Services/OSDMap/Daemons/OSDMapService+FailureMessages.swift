import CephEncoding
import CephMessages
import CephTypes

// The handling of failure reports, on the monitor that has the reporter's session, and on the leader.

extension OSDMapService {
    /// An OSD that has sent no keepalive for this long may have moved to another monitor, and cancelled its reports there.
    private static let longestReporterSilence = Duration.seconds(20)

    func preprocess(_ message: MOSDFailure, _ request: Request) throws -> Bool {
        guard message.fsid == monitor.monmap.fsid, let reporter = sender(of: request) else { return true }
        let (target, isFailure) = (message.targetOSD, message.flags.contains(.failed))
        let (isOwn, isKept) = (request.session.proxy == nil, !message.flags.contains(.immediate))
        // An election replays forwarded messages, possibly after a later message from the same OSD.
        if request.isForwarded, isKept, isFailure != sessionFailures.contains(target, by: reporter) {
            return true
        }
        if !map.exists(reporter) || !addresses(of: reporter).legacyEquals(request.session.addresses)
            || map.isDown(reporter) && isFailure
        {
            try sendLatest(request, from: message.epoch &+ 1)
            return true
        }
        if isObsolete(message) {
            if message.epoch < map.epoch { try sendLatest(request, from: message.epoch &+ 1) }
            return true
        }
        // A cancellation counts under `nodown` too. Otherwise its report would take effect when the flag is unset.
        guard isFailure else {
            if isOwn { sessionFailures.cancel(target, by: reporter) }
            return false
        }
        guard mayMarkDown(target) else { return true }
        if isOwn, isKept {
            let report = SessionFailureReports.Report(
                connection: request.session.connection, message: message,
                since: Self.failedSince(message, request), electionEpoch: monitor.electionEpoch)
            sessionFailures.add(report, by: reporter)
        }
        return false
    }

    /// A report is not answered: a peon would keep an open request, and replay it after the next election.
    func prepare(_ message: MOSDFailure, _ request: Request) -> RequestOutcome {
        let target = message.targetOSD
        guard let reporter = sender(of: request), map.isUp(target) else { return .answered }
        failures.lead(in: monitor.electionEpoch)
        guard message.flags.contains(.failed) else {
            monitor.clusterLog(
                .debug, "osd.\(target) failure report canceled by \(request.session.name)")
            failures.cancel(target, by: reporter)
            return .answered
        }
        if message.flags.contains(.immediate) {
            monitor.clusterLog(
                .debug, "osd.\(target) reported immediately failed by \(request.session.name)")
            forceFailure(of: target, by: reporter)
            return .changed()
        }
        monitor.clusterLog(.debug, "osd.\(target) reported failed by \(request.session.name)")
        failures.add(target, by: reporter, since: Self.failedSince(message, request))
        return checkFailure(of: target) ? .changed() : .answered
    }

    private static func failedSince(_ message: MOSDFailure, _ request: Request) -> Duration {
        request.received - .seconds(max(0, message.failedFor))
    }

    /// Whether the reported process of the OSD is down, or was replaced.
    private func isObsolete(_ message: MOSDFailure) -> Bool {
        let target = message.targetOSD
        return map.isDown(target) || addresses(of: target) != message.targetAddresses
            || map.osdInfos[Int(target)].upFrom > message.epoch
    }

    /// Marks an OSD down immediately: nothing listens at its address, so it is certainly dead.
    private func forceFailure(of osd: Int32, by reporter: Int32) {
        guard !(pending.newState[osd]?.contains(.up) ?? false) else { return }
        pending.setPendingState(osd, .up)
        let epoch = pending.epoch
        pending.withXInfo(of: osd, in: map) { $0.deadEpoch = epoch }
        monitor.clusterLog(
            .info,
            "osd.\(osd) failed (\(facts.parents.locationText(of: osd))) (connection refused reported by"
                + " osd.\(reporter))")
    }

    /// Drops the reports about OSDs that are down by now, and sends the reporters the map that shows it.
    func settleFailures() {
        for osd in failures.targets where !map.isUp(osd) { failures.remove(osd) }
        var reports = sessionFailures
        let settled = reports.take { isObsolete($0.message) }
        sessionFailures = reports
        for report in settled {
            guard let session = monitor.sessions[report.connection] else { continue }
            pushMaps(to: session, from: report.message.epoch)
        }
    }

    /// Submits the reports of this monitor's sessions again, if there was an election since.
    public func tickAsMember() {
        // While the service is unreadable, a cancellation may be waiting.
        guard isReadable() else { return }
        let (now, epoch) = (environment.monotonicTime, monitor.electionEpoch)
        let (monitor, environment, longest) = (monitor, environment, longestFailure)
        _ = sessionFailures.take { monitor.sessions[$0.connection] == nil || now - $0.since >= longest }
        let due = sessionFailures.take {
            $0.electionEpoch != epoch
                && environment.silence(of: $0.connection) ?? .zero < Self.longestReporterSilence
        }
        for report in due {
            var message = report.message
            message.failedFor = Int32(clamping: (now - report.since).components.seconds)
            monitor.receive(MessageEnvelope(message), on: report.connection)
        }
    }
}
