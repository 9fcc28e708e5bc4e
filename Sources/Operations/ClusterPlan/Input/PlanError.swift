import ToolAdvice

/// The reason why no plan can be made. A command that the monitor refuses is not an error, but a result.
package struct PlanError: Error, CustomStringConvertible {
    package let description: String
    /// Whether the command line or the file of commands is at fault, rather than the cluster's state.
    package let isUsageError: Bool

    package init(_ description: String) { (self.description, isUsageError) = (description, false) }
    package init(usage description: String) { (self.description, isUsageError) = (description, true) }
}

extension PlanError: ToolFailure {
    package var exitStatus: ExitStatus { isUsageError ? .usage : .corrupt }
}
