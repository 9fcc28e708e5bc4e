/// An error that ends a tool with one line on stderr.
package protocol ToolFailure: Error {
    var exitStatus: ExitStatus { get }

    /// The line to print.
    /// - Parameter path: the store that the operator has named, for the commands that the line suggests.
    func message(for path: String?) -> String
}

extension ToolFailure {
    package func message(for path: String?) -> String { "\(self)" }
}
