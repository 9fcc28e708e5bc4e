import NIOCore
import StoreAnalysis
import SystemSupport

/// One command of a plan, as it is typed after `ceph`.
package struct PlannedCommand: Sendable, Equatable {
    package let words: [String]
    /// The data that `ceph -i` sends.
    package let input: ByteBuffer
    /// The line of the file on which the command starts; nil for a command from the command line.
    package let line: Int?

    package init(_ words: [String], input: ByteBuffer = ByteBuffer(), line: Int? = nil) {
        (self.words, self.input, self.line) = (words, input, line)
    }

    var text: String { words.map(ShellWord.quoted).joined(separator: " ") }

    /// Reads a file, or stdin for `-`.
    static func contents(of path: String) throws(PlanError) -> [UInt8] {
        do throws(SystemError) {
            return try FileSystem.contents(of: path == "-" ? "/dev/stdin" : path)
        } catch {
            throw PlanError(usage: "cannot read \(path): \(error.code)")
        }
    }
}
