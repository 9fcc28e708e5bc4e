/// The advice that the monitor and `monstore-tool` give when a store cannot be repaired where it is.
package enum RepairAdvice {
    /// Names the command that writes a repaired copy. The caller continues the sentence with the disk to choose.
    /// - Parameter tool: the program and the store's path.
    package static func newDirectory(tool: String = "monstore-tool PATH", quote: String = "'") -> String {
        "\(quote)\(tool) repair --into NEW\(quote), where NEW is a new directory"
    }
}
