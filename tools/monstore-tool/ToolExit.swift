import ArgumentParser
import CephEncoding
import CephTypes
import FoundationEssentials
import Glibc
import Monitor
import MonitorStore
import StoreAnalysis

/// Exits after a failure, with one line on stderr and a sysexits.h status for the kind of failure.
enum ToolExit {
    static let notFound = ExitCode(1)

    static func leave(with error: any Error) -> Never {
        switch error {
        case let error as StoreError:
            complain(error.description)
            exit(status(of: error.kind))
        case let error as CephDecodingError:
            complain(error.description)
            exit(65)
        case is StoreRebuild.Failure, is CrushRewrite.Failure, is CrushTextError, is Rescue.Failure:
            complain("\(error)")
            exit(65)
        case is MonMapChange.Failure, is MonHostError, is LostThings.Failure:
            complain("\(error)")
            exit(64)
        case let error as MonitorStartError:
            complain(error.description)
            exit(65)
        case let error as CommandError:
            complain("Error \(error.name): \(error.status)")
            exit(-error.code)
        case let error as ToolError:
            complain(error.description)
            exit(error.status)
        default:
            MonstoreTool.exit(withError: error)
        }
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

    /// Prints an error as one line on stderr.
    static func complain(_ message: String) {
        // Library errors suggest commands with a PATH placeholder, because they do not know the path.
        let path = StoreSettings.shared.path.map(ShellWord.quoted) ?? "PATH"
        let line = message.replacing("monstore-tool PATH ", with: "monstore-tool \(path) ")
            .split(whereSeparator: \.isNewline).joined(separator: " ")
        Terminal.write("monstore-tool: \(line)\n")
    }
}

/// An error of the tool itself, such as an unreadable file or a missing key, with its exit status.
struct ToolError: Error, CustomStringConvertible {
    let status: Int32
    let description: String

    static func notFound(_ what: String) -> ToolError { ToolError(status: 1, description: what) }
    static func file(_ path: String, _ code: Int32 = errno) -> ToolError {
        ToolError(status: 74, description: "\(path): \(String(cString: strerror(code)))")
    }
    static func damaged(_ what: String) -> ToolError { ToolError(status: 65, description: what) }
}
