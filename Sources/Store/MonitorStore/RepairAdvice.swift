import ToolAdvice

/// The advice that the monitor and `monstore-tool` give when a store cannot be repaired where it is.
package enum RepairAdvice {
    /// Names the command that writes a repaired copy. The caller continues the sentence with the disk to choose.
    package static func newDirectory(for path: String, quote: String = "'") -> String {
        "\(quote)\(ToolCommand.repairInto.on(path))\(quote), where NEW is a new directory"
    }
}
