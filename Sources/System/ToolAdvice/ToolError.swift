/// A failure that needs no type of its own. The description gives the cause and the operator's next step.
package struct ToolError: ToolFailure, CustomStringConvertible {
    package let exitStatus: ExitStatus
    package let description: String

    package init(_ exitStatus: ExitStatus, _ description: String) {
        self.exitStatus = exitStatus
        self.description = description
    }
}
