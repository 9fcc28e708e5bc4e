import ByteText
import CephCommon
import CephEncoding
import ConsensusTypes
import Messenger
import ToolAdvice

/// The state of each monitor, and why any is out of the quorum, as far as this host can find out.
///
/// Every abnormal observation is a finding, with or without a cause, and only a diagnosis without findings gives the all-clear.
package struct MonitorDiagnosis: Sendable {
    private let host: HostFacts
    private let rules: FaultRules
    private let findings: [QuorumFinding]
    private var cluster: ClusterView { rules.cluster }
    private var remedies: Remedies { Remedies(rules: rules) }

    /// - Parameter isThorough: whether to take up to eight seconds instead of four, and to examine stores, keys, clocks and rates.
    package init(_ host: HostFacts, isThorough: Bool) async {
        async let login = isThorough ? ClientLogin(on: host) : .untested("it is the caller")
        async let examined = host.monitors.mapConcurrently { await $0.examined() }
        let survey = await MonitorSurvey(host, isThorough: isThorough)
        let locals = await examined
        let monitors = survey.monitors.map { known in
            var monitor = known
            monitor.local = locals.first { $0.path == known.local?.path }
            return monitor
        }
        self.init(monitors, host, login: await login, health: survey.health)
    }

    init(_ monitors: [ObservedMonitor], _ host: HostFacts, login: ClientLogin, health: QuorumReport? = nil) {
        self.host = host
        rules = FaultRules(monitors, host, login: login, health: health)
        findings = rules.findings
    }

    /// 0 if there is no finding and a login has worked, 2 if a cause was found, and 3 for neither.
    package var exitStatus: Int32 {
        if findings.isEmpty, rules.login.works { return 0 }
        return findings.allSatisfy(\.cause.isSymptom) ? 3 : 2
    }

    /// The result of a diagnosis without findings.
    private var verdict: String {
        if let reason = rules.login.untestedReason {
            return "The quorum is full, but this host's client was not tested: \(reason)"
        }
        return rules.login == .accepted
            ? "No fault found."
            : "The monitors are fine, and monctl's own client works; no 'ceph' command is installed."
    }

    private var notes: [String] {
        // The findings cover MON_DOWN.
        let warnings = (rules.health?.checks ?? []).filter { !$0.check.isError && $0.code != "MON_DOWN" }
            .map { code, check in
                "health warning \(code): " + ([check.summary.message] + check.details).joined(separator: "; ")
            }
        // The start check does not see the command line of a running monitor, so its failure proves nothing.
        let obstacles = rules.monitors.compactMap(\.local).filter(\.isRunning).flatMap { local in
            local.obstacles.map { "mon.\(local.name) runs, but may not start again: \($0.evidence)" }
        }
        return warnings + obstacles + rules.protocolNotes + host.ignoredLines
    }

    /// What the monitors have logged recently, by source. Empty without a finding.
    private var complaints: [(source: String, lines: [String])] {
        guard !findings.isEmpty else { return [] }
        let suspects = findings.compactMap(\.monitor).compactMap { rules.monitors[$0].name }
        let own = rules.monitors.compactMap(\.local).map {
            ("the log of mon.\($0.name)", $0.logs.recentLines)
        }
        return ([("the cluster log", rules.health?.complaints(about: suspects) ?? [])] + own).filter {
            !$1.isEmpty
        }
    }

    package var text: String {
        let causes = findings.isEmpty ? [[verdict]] : findings.indices.map(lines(ofFinding:))
        let remarks = [
            notes.map { "Note: \($0)" }, ["Not examined:"] + unexamined.map { "  \($0)" },
        ]
        let logged = complaints.map { source, lines in ["Recently in \(source):"] + lines.map { "  \($0)" } }
        let first = zip(monitorLines, rules.monitors).map { ([$0] + details(of: $1)).joined(separator: "; ") }
        let sections = ([first] + causes + logged + rules.monitors.map(lastRunLines) + remarks).filter {
            !$0.isEmpty
        }
        return sections.map { $0.map { Escape.terminal($0.onOneLine) + "\n" }.joined() }.joined(
            separator: "\n")
    }

    /// Examines the monitors quickly, and returns their ``summary``.
    package static func summary(for client: MonClientConfiguration) async -> [String] {
        await MonitorDiagnosis(HostFacts(client), isThorough: false).summary
    }

    /// The monitors and the most likely cause, for an error message.
    var summary: [String] {
        (monitorLines + findings.indices.prefix(1).flatMap(lines(ofFinding:))).map(\.onOneLine)
    }

    private var monitorLines: [String] {
        rules.monitors.enumerated().map { index, monitor in
            "\(monitor.name.map { "mon.\($0) " } ?? "")\(monitor.addresses.first?.description ?? "-"): \(state(of: index))"
        }
    }

    /// The program, its version and the store's size, as far as they are known.
    private func details(of monitor: ObservedMonitor) -> [String] {
        let report = monitor.report
        let versions =
            report.program == "ceph-mon"
            ? [report.cephVersion] : [report.build, report.cephVersion.map { "as Ceph \($0)" }]
        let program = report.program.map { ([$0] + versions.compactMap(\.self)).joined(separator: " ") }
        return [program, monitor.storeBytes.map { "store \(CephUnits.bytes($0))" }].compactMap(\.self)
    }

    private func lastRunLines(of monitor: ObservedMonitor) -> [String] {
        guard let runs = monitor.local?.lastRuns, !runs.isEmpty else { return [] }
        let state =
            monitor.local?.isRunning == true
            ? "has just started. Its previous run" : "is stopped. Its last run"
        return ["\(monitor.title) \(state) ended like this:"]
            + runs.flatMap { run in ["  from \(run.source):"] + run.lines.map { "    \($0)" } }
    }

    private func state(of index: Int) -> String {
        let monitor = rules.monitors[index]
        let known = monitor.state.map {
            $0.rawValue + (monitor.report.isAuthenticated ? "" : " (unauthenticated)")
        }
        let causes = findings.filter { $0.monitor == index && $0.cause != .retired }.map(\.cause.text)
        let isOutsider = cluster.isFormer(monitor) || !cluster.isMember(monitor) && monitor.local != nil
        let faults = (isOutsider ? ["not in the monmap"] : []) + causes
        let parts = [known].compactMap(\.self) + faults
        return parts.isEmpty
            ? monitor.isConnected ? "accepts connections; its state is unknown" : "not reached"
            : parts.joined(separator: ", ")
    }

    private func headline(_ finding: QuorumFinding) -> String {
        finding.summary
            ?? "\(finding.monitor.map { rules.monitors[$0].title } ?? "this host") \(finding.cause.text)"
    }

    private func lines(ofFinding index: Int) -> [String] {
        let finding = findings[index]
        let label =
            index > 0
            ? "Also" : finding.cause.isSymptom ? "No cause found for this fault" : "Most likely cause"
        var lines = ["\(label): \(headline(finding))", "  evidence: \(finding.evidence)"]
        lines += finding.details.map { "    \($0)" }
        lines.append("  next: \(remedies.advice(for: finding))")
        if let fix = remedies.fix(for: finding) {
            lines += ["  fix, as root on \(fix.host):", "    \(fix.command)"]
        }
        if let start = remedies.laterStart(for: finding) {
            lines += ["  afterwards, start it with:", "    \(start)"]
        }
        return lines
    }

    private var unexamined: [String] {
        func part(_ what: String, _ advice: String, _ isMissing: (ObservedMonitor) -> Bool) -> [String] {
            let names = rules.monitors.filter { !cluster.isFormer($0) && isMissing($0) }.map(\.title)
            return names.isEmpty ? [] : ["\(what) of \(names.joined(separator: ", "))\(advice)"]
        }
        var parts = host.unexamined + rules.monitors.flatMap { $0.local?.unexamined ?? [] }
        if let reason = rules.login.untestedReason {
            parts.append("a login as \(host.client.name): \(reason)")
        }
        if rules.health == nil {
            parts.append("the health checks and the cluster log, which no quorum has sent")
        }
        parts += part("the files, logs and outgoing connections", "; run '\(ToolCommand.doctor)' there") {
            $0.local == nil
        }
        parts += part("the address", ", which only other hosts may be able to reach") {
            $0.local != nil && cluster.isInQuorum($0) && !$0.isConnected
        }
        parts += part("the mon. key", rules.hasClusterKey ? "" : "; that needs the cluster's mon. key") {
            $0.acceptsKey == nil
        }
        parts += part("the clock", "") { $0.report.clockOffset == nil }
        parts += part("the release", "") { $0.report.release == nil }
        parts += part("the program", "") { $0.report.program == nil }
        parts += part("the store size", "") { $0.storeBytes == nil }
        parts += part("the disk speed", "") { $0.report.syncTime(since: $0.earlier) == nil }
        return parts + ["the stores of running monitors, and connections to this host"]
    }
}

extension MonitorDiagnosis: CephDumpable {
    package func dump(to formatter: inout CephFormatter) {
        formatter.array("monitors") { list in
            for (index, monitor) in rules.monitors.enumerated() {
                list.object("monitor") {
                    if let name = monitor.name { $0.string("name", name) } else { $0.null("name") }
                    $0.strings("addresses", each: "address", monitor.addresses.map(\.description))
                    $0.string("state", state(of: index))
                    if rules.monitors.allSatisfy({ $0.report.status == nil }) {
                        $0.null("in_quorum")
                    } else {
                        $0.bool("in_quorum", cluster.isInQuorum(monitor))
                    }
                    $0.bool("authenticated", monitor.report.isAuthenticated)
                    dumpDetails(of: monitor, to: &$0)
                    $0.array("last_run") { list in
                        for run in monitor.local?.lastRuns ?? [] { list.dump("log", run) }
                    }
                }
            }
        }
        formatter.array("findings") { list in
            for finding in findings { list.object("finding") { dump(finding, to: &$0) } }
        }
        formatter.array("recently_logged") { list in
            for (source, lines) in complaints {
                list.object("log") {
                    $0.string("source", source)
                    $0.strings("lines", each: "line", lines)
                }
            }
        }
        formatter.string("client", clientState)
        formatter.strings("notes", each: "note", notes)
        formatter.strings("not_examined", each: "part", unexamined)
    }

    private func dumpDetails(of monitor: ObservedMonitor, to formatter: inout CephFormatter) {
        let report = monitor.report
        let texts = [
            ("program", report.program), ("build", report.build), ("ceph_version", report.cephVersion),
        ]
        for (name, text) in texts {
            if let text { formatter.string(name, text) } else { formatter.null(name) }
        }
        if let bytes = monitor.storeBytes {
            formatter.int("store_bytes", bytes)
        } else {
            formatter.null("store_bytes")
        }
    }

    private var clientState: String {
        switch rules.login {
        case .accepted: "works"
        case .imitated: "monctl_works"
        case .untested: "not_tested"
        default: "fails"
        }
    }

    private func dump(_ finding: QuorumFinding, to formatter: inout CephFormatter) {
        formatter.string("cause", finding.cause.code)
        if let index = finding.monitor {
            formatter.string("monitor", rules.monitors[index].title)
        } else {
            formatter.null("monitor")
        }
        formatter.string("summary", headline(finding))
        formatter.string("evidence", finding.evidence)
        formatter.strings("details", each: "detail", finding.details)
        formatter.string("advice", remedies.advice(for: finding))
        if let start = remedies.laterStart(for: finding) { formatter.string("start", start) }
        guard let (host, command) = remedies.fix(for: finding) else { return formatter.null("fix") }
        formatter.object("fix") {
            $0.string("host", host)
            $0.string("command", command)
        }
    }
}

extension LastRun: CephDumpable {
    func dump(to formatter: inout CephFormatter) {
        formatter.string("source", source)
        formatter.strings("lines", each: "line", lines)
    }
}
