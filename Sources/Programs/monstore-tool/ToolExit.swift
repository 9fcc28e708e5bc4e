import ArgumentParser
import ByteText
import CephCluster
import CephCommands
import CephEncoding
import CephPlacement
import ClusterArchive
import ClusterPlan
import ClusterRecovery
import ConsensusTypes
import FoundationEssentials
import Glibc
import Monitor
import MonitorStore
import StoreEditing
import StoreUndelete
import SystemSupport
import ToolAdvice

/// Exits after a failure, with one line on stderr and a sysexits.h status for the kind of failure.
enum ToolExit {
    static let notFound = ExitCode(1)

    /// - Parameter path: the store that the operator has named.
    static func terminate(with error: any Error, store path: String?) -> Never {
        guard let failure = error as? any ToolFailure else { MonstoreTool.exit(withError: error) }
        printError(failure.message(for: path) + alternatives(to: path, after: error))
        exit(failure.exitStatus.rawValue)
    }

    /// Names the intact snapshots next to a backup file that is damaged or missing.
    private static func alternatives(to path: String?, after error: any Error) -> String {
        guard let path, let error = error as? StoreError, [.corruption, .notAStore].contains(error.kind),
            (try? SnapshotSeries(path))?.current?.isIntact != true
        else { return "" }
        return SnapshotSeries.alternatives(to: path).map { "; \($0)" } ?? ""
    }

    /// Prints an error as one line on stderr.
    static func printError(_ message: String) {
        let line = message.split(whereSeparator: \.isNewline).joined(separator: " ")
        Terminal.note("monstore-tool: \(line)")
    }
}
