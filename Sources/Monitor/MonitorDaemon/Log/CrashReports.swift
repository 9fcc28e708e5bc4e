import BuildIdentity
import CCrashReport
import CephCluster
import CephCommon
import CephEncoding
import FoundationEssentials
import Glibc
import Monitor
import SystemSupport

/// Writes reports for `ceph crash`, one directory each in `crash_dir` (src/global/signal_handler.cc). The
/// `ceph-crash` service uploads them, and the cluster then warns of a recent crash.
struct CrashReports {
    private let directory: String
    /// The fields of a report that are known before any crash.
    private let facts: [(name: String, value: String)]

    /// Fails if `crash_dir` is empty, which turns reports off.
    init?(_ configuration: DaemonConfiguration) {
        directory = configuration.path(.crash_dir)
        guard !directory.isEmpty else { return nil }
        facts =
            [
                ("process_name", "swift-ceph-mon"), ("entity_name", "mon.\(configuration.id)"),
                ("ceph_version", configuration.version.short),
                ("swift_ceph_mon_version", BuildIdentity.description),
            ] + HostMetadata.crashFacts
    }

    /// Installs handlers for fatal signals that write a report and a log line before the process dies.
    func watch(log: String?) {
        let known = object { _ in }.dropFirst(2).dropLast(3)
        // The copies are never freed, because the signal handler may need them until the process exits.
        crash_report_install(strdup(directory), strdup(known + ",\n"), log.flatMap { strdup($0) })
    }

    /// Writes a report for a monitor that aborts because of an unrecoverable error.
    func write(_ reason: String, at time: UTime) throws {
        let stamp = time.description.prefix(26) + "Z"
        let id = "\(stamp)_\(UUID().uuidString.lowercased())"
        let text = object { report in
            report.string("crash_id", id)
            report.string("timestamp", String(stamp))
            report.string("assert_msg", reason)
            report.array("backtrace") { _ in }
        }
        let report = "\(directory)/\(id)"
        try FileSystem.makeDirectory(report, mode: 0o700)
        try FileSystem.write(text.cephBytes, to: "\(report)/meta", mode: 0o600)
        try FileSystem.write([], to: "\(report)/done", mode: 0o600)
    }

    private func object(_ more: (inout CephFormatter) -> Void) -> String {
        var formatter = CephFormatter.strict(.jsonPretty)
        formatter.object("crash") { report in
            for fact in facts { report.string(fact.name, fact.value) }
            more(&report)
        }
        return formatter.output.cephText
    }
}
