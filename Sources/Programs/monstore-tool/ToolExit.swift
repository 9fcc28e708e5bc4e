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

/// Exits after a failure, with one line on stderr and a sysexits.h status for the kind of failure.
enum ToolExit {
    static let notFound = ExitCode(1)

    static func terminate(with error: any Error) -> Never {
        switch error {
        case let error as StoreError:
            printError(error.description + alternatives(after: error))
            exit(status(of: error.kind))
        case let error as CephDecodingError:
            printError(error.description)
            exit(65)
        case is StoreRebuild.Failure, is CrushRewrite.Failure, is CrushTextError, is Rescue.Failure:
            printError("\(error)")
            exit(65)
        case is MonMapChange.Failure, is MonHostError, is RestorableItems.Failure:
            printError("\(error)")
            exit(64)
        case let error as MonitorStartError:
            printError(error.description)
            exit(65)
        case let error as CommandError:
            printError("Error \(error.name): \(error.status)")
            exit(-error.code)
        case let error as RecoveryError:
            printError(error.description)
            exit(status(of: error.kind))
        case let error as PlanError:
            printError(error.description)
            exit(error.isUsageError ? 64 : 65)
        case let error as SystemError:
            printError(error.description)
            exit(74)
        case let error as ToolError:
            printError(error.description)
            exit(error.status)
        default:
            MonstoreTool.exit(withError: error)
        }
    }

    /// Names the intact snapshots next to a backup file that is damaged or missing.
    private static func alternatives(after error: StoreError) -> String {
        guard [.corruption, .notAStore].contains(error.kind), let path = StoreSettings.shared.path,
            (try? SnapshotSeries(path))?.current?.isIntact != true
        else { return "" }
        return SnapshotSeries.alternatives(to: path).map { "; \($0)" } ?? ""
    }

    private static func status(of kind: StoreError.Kind) -> Int32 {
        switch kind {
        case .corruption: 65
        case .notAStore: 66
        case .unsupported: 69
        case .inputOutput: 74
        case .locked: 75
        }
    }

    private static func status(of kind: RecoveryError.Kind) -> Int32 {
        switch kind {
        case .refused: 1
        case .usage: 64
        case .corrupt: 65
        case .noInput: 66
        case .unavailable: 69
        case .inputOutput: 74
        case .inUse: 75
        }
    }

    /// Prints an error as one line on stderr.
    static func printError(_ message: String) {
        // Library errors suggest commands with a PATH placeholder, because they do not know the path.
        let path = StoreSettings.shared.path.map(Escape.shellWord) ?? "PATH"
        let line = message.replacing("monstore-tool PATH ", with: "monstore-tool \(path) ")
            .split(whereSeparator: \.isNewline).joined(separator: " ")
        Terminal.note("monstore-tool: \(line)")
    }
}

/// An error of the tool itself, such as an unreadable file or a missing key, with its exit status.
struct ToolError: Error, CustomStringConvertible {
    let status: Int32
    let description: String

    static func notFound(_ what: String) -> ToolError { ToolError(status: 1, description: what) }
    static func corrupt(_ what: String) -> ToolError { ToolError(status: 65, description: what) }
}
