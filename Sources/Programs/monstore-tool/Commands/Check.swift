import ArgumentParser
import ByteText
import CephCommon
import ClusterArchive
import ClusterRecovery
import Consensus
import FoundationEssentials
import Monitor
import MonitorStore
import StoreCheck
import SystemSupport
import ToolAdvice

/// `check`
struct Check: StoreCommand {
    static let configuration = CommandConfiguration(
        commandName: "check", abstract: "Checks a store for corruption, without changing it.",
        discussion: """
            Verifies every database block, decodes every value, and checks consistency: the Paxos log and \
            the result of replaying it, the versions of each service, full maps against incrementals, the \
            cluster log, the auth database and the fsid. Also checks the files that ceph-mon reads from \
            the data directory, and loads the store as a monitor does at startup.

            Exit status: 0 clean, 1 warnings only, 65 errors.
            """)

    @OptionGroup var operand: StoreOrBackup
    @OptionGroup var format: FormatOption

    func run() throws {
        let began = ContinuousClock.now
        let report = try CheckReport(of: store)
        let seconds = (ContinuousClock.now - began) / .seconds(1)
        var output = Output()
        if let style = format.style {
            try FormatOption.write(style, to: &output) { formatter in
                formatter.object("check") {
                    report.dump(path: store.path, isBackup: store.isBackup, seconds: seconds, to: &$0)
                }
            }
        } else {
            try report.write(path: store.path, isBackup: store.isBackup, seconds: seconds, to: &output)
        }
        try output.finish()
        try report.throwExitStatus()
    }
}

extension CheckReport {
    /// Checks a store or a backup.
    init(of store: StoreArgument) throws {
        if store.isArchive {
            self = try CheckReport(ofArchive: store)
            return
        }
        guard store.isBackup else {
            self = try CheckReport(of: store.directory)
            return
        }
        let report = try StoreChecker.check(store.openForReading(), start: { try Monitor.tryStart(on: $0) })
            .ofBackup
        self = CheckReport(
            Self.otherSnapshots(of: store.path, isCorrupt: report.count(.error) > 0), with: report)
    }

    private static func otherSnapshots(of path: String, isCorrupt: Bool) -> [Finding] {
        guard let count = try? SnapshotSeries(reading: path).snapshots.count, count > 1 else { return [] }
        let alternatives = isCorrupt ? SnapshotSeries.alternatives(to: path).map { "; \($0)" } : nil
        return [
            Finding(
                .info, "snapshots",
                "only one of \(count) was examined, and `\(ToolCommand.snapshots.on(path))` verifies the checksums of all"
                    + (alternatives ?? ""))
        ]
    }

    /// Writes one line for each finding, and a last one with the result.
    func write(path: String, isBackup: Bool = false, seconds: Double, to output: inout Output) throws {
        for finding in findings {
            let fix = finding.fixText(path: path, isBackup: isBackup).map { " — fix: \($0)" } ?? ""
            let line =
                "\(finding.severity.rawValue.uppercased()) \(URLEscape.escape(finding.location)): "
                + finding.sentence + fix
            try output.line(line.split(whereSeparator: \.isNewline).joined(separator: " "))
        }
        if dropped > 0 { try output.line("\(dropped) more findings are not listed") }
        try output.line("\(extent) in \(CephNumber.fixed(seconds, precision: 1)) s: \(verdict)")
    }

    /// The verdict and the most serious findings, for the output of other commands.
    func brief(of name: String) -> [String] {
        let first = (isComplete ? faults : defects).prefix(3)
        return ["check finds \(verdict) in \(name):"] + first.map { "  \($0.summary)" }
    }

    /// Throws the exit status for the findings, unless the store is clean.
    func throwExitStatus() throws {
        guard !isClean else { return }
        throw ExitCode(count(.error) > 0 || dropped > 0 ? 65 : 1)
    }
}
