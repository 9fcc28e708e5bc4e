import CephCluster
import CephCommands
import CephEncoding
import CephPlacement
import SystemSupport
import ToolAdvice

// These errors also occur in the daemon and on the wire, where they end no program.

extension CephDecodingError: ToolFailure {
    package var exitStatus: ExitStatus { .corrupt }
}

extension CrushTextError: ToolFailure {
    package var exitStatus: ExitStatus { .corrupt }
}

extension MonHostError: ToolFailure {
    package var exitStatus: ExitStatus { .usage }
}

extension SystemError: ToolFailure {
    package var exitStatus: ExitStatus { .inputOutput }
}

/// The line and the status of the `ceph` command.
extension CommandError: ToolFailure {
    package var exitStatus: ExitStatus { ExitStatus(rawValue: -code) }

    package func message(for path: String?) -> String { "Error \(name): \(status)" }
}
