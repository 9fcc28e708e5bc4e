import ByteText
import CephCommon
import CephEncoding
import ClusterRecovery
import Consensus

/// The state of each monitor, and why any is out of the quorum, as far as this host can find out.
package struct MonitorDiagnosis: Sendable {
    private let host: HostFacts
    private let rules: FaultRules
    private let findings: [QuorumFinding]

    /// - Parameter isThorough: whether to take up to eight seconds instead of four, and to examine keys, clocks and rates.
    package init(_ host: HostFacts, isThorough: Bool) async {
        self.init(await MonitorSurvey(host, isThorough: isThorough).monitors, host)
    }

    init(_ monitors: [ObservedMonitor], _ host: HostFacts) {
        (self.host, rules) = (host, FaultRules(monitors, host))
        findings = rules.findings
    }

    /// 0 for a full quorum, 2 if a cause was found, and 3 for neither.
    package var exitStatus: Int32 {
        let isComplete =
            rules.reference.map { $0.isInQuorum && $0.members.count == $0.monmap.mons.count } ?? false
        return findings.isEmpty ? isComplete ? 0 : 3 : 2
    }

    package var text: String {
        let none =
            exitStatus == 0
            ? "No fault found."
            : "No cause found. An election may be in progress; if this lasts, run 'monctl doctor' as root on each monitor's host."
        let sections =
            [monitorLines] + (findings.isEmpty ? [[none]] : findings.indices.map(lines(ofFinding:))) + [
                ["Not examined:"] + unexamined.map { "  \($0)" }
            ]
        return sections.map { $0.map { Escape.terminal($0.onOneLine) + "\n" }.joined() }.joined(
            separator: "\n")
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

    private func state(of index: Int) -> String {
        let monitor = rules.monitors[index]
        if rules.isFormer(monitor) { return "not in the monmap" }
        let known = monitor.report.status.flatMap { MemberState(rawValue: $0.state) }.map {
            $0.rawValue + (monitor.report.isAuthenticated ? "" : " (unauthenticated)")
        }
        let parts = [known].compactMap(\.self) + findings.filter { $0.monitor == index }.map(\.fault.text)
        return parts.isEmpty
            ? monitor.isConnected ? "accepts connections; its state is unknown" : "not reached"
            : parts.joined(separator: ", ")
    }

    private func headline(_ finding: QuorumFinding) -> String {
        let subject =
            finding.monitor.map { rules.monitors[$0].title } ?? [
                .tooFewMonitors: "the cluster", .wrongKey: "one of two monitors",
            ][finding.fault] ?? "this host"
        return "\(subject) \(finding.fault.text)"
    }

    private func lines(ofFinding index: Int) -> [String] {
        let finding = findings[index]
        return [
            "\(index == 0 ? "Most likely cause" : "Also"): \(headline(finding))",
            "  evidence: \(finding.evidence)", "  next: \(finding.fault.advice)",
        ]
            + (fix(for: finding).map { ["  fix, as root on \($0.host):", "    \($0.command)"] } ?? [])
    }

    /// The command that fixes a fault, if one does without knowledge that this host lacks.
    private func fix(for finding: QuorumFinding) -> (host: String, command: String)? {
        guard let monitor = finding.monitor.map({ rules.monitors[$0] }), let name = monitor.name,
            let address = monitor.addresses.first
        else { return nil }
        let (deployment, path) = (host.deployment, host.dataDirectory(of: name))
        func service(_ verb: String) -> String {
            deployment.command(to: verb, name, fsid: rules.fsid ?? "FSID")
        }
        // A store is given up only on the word of an authenticated quorum. A monitor with a quorum of its own may be the result of a recovery.
        let isSpare =
            !rules.isInQuorum(monitor) && monitor.report.status?.isInQuorum != true
            && rules.monitors.contains {
                rules.isInQuorum($0) && $0.report.isAuthenticated && $0.report.status?.members.count ?? 0 > 1
            }
        let command: String? =
            switch finding.fault {
            case .notRunning: service("start")
            case .unresponsive where !rules.isInQuorum(monitor): service("restart")
            case .clockSkew: "chronyc makestep && { \(service("restart")); }"
            case .wrongOwner:
                NewDataDirectory.owner(for: path).map {
                    "chown -R \($0.user):\($0.group) \(Escape.shellWord(path))/; \(service("start"))"
                }
            // A store with another fsid or monmap may be the one that has the data.
            case .wrongKey, .storeCorrupt:
                isSpare ? deployment.replaceCommand(name, path: path) : nil
            default: nil
            }
        return command.map { (address.socket.hostDescription, $0) }
    }

    private var unexamined: [String] {
        func part(_ what: String, _ advice: String, _ isMissing: (ObservedMonitor) -> Bool) -> [String] {
            let names = rules.monitors.filter { !rules.isFormer($0) && isMissing($0) }.map(\.title)
            return names.isEmpty ? [] : ["\(what) of \(names.joined(separator: ", "))\(advice)"]
        }
        return host.unexamined
            + part("the files and outgoing connections", "; run 'monctl doctor' there") { $0.local == nil }
            + part("the mon. key", rules.hasClusterKey ? "" : "; that needs the cluster's mon. key") {
                $0.acceptsKey == nil
            }
            + part("the clock", "") { $0.report.clockOffset == nil }
            + part("the release", "") { $0.report.release == nil }
            + part("the disk's speed", "") { $0.report.syncTime(since: $0.earlier) == nil } + [
                "the monitors' logs, and connections to this host"
            ]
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
                    if rules.reference == nil {
                        $0.null("in_quorum")
                    } else {
                        $0.bool("in_quorum", rules.isInQuorum(monitor))
                    }
                    $0.bool("authenticated", monitor.report.isAuthenticated)
                }
            }
        }
        formatter.array("findings") { list in
            for finding in findings { list.object("finding") { dump(finding, to: &$0) } }
        }
        formatter.strings("not_examined", each: "part", unexamined)
    }

    private func dump(_ finding: QuorumFinding, to formatter: inout CephFormatter) {
        formatter.string("cause", finding.fault.rawValue)
        if let index = finding.monitor {
            formatter.string("monitor", rules.monitors[index].title)
        } else {
            formatter.null("monitor")
        }
        formatter.string("summary", headline(finding))
        formatter.string("evidence", finding.evidence)
        formatter.string("advice", finding.fault.advice)
        guard let (host, command) = fix(for: finding) else { return formatter.null("fix") }
        formatter.object("fix") {
            $0.string("host", host)
            $0.string("command", command)
        }
    }
}
