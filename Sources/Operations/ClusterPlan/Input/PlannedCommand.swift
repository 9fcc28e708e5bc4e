import NIOCore
import SystemPackage
import SystemSupport

/// One step of a plan: usually a command, as it is typed after `ceph`.
package struct PlannedCommand: Sendable, Equatable {
    enum Kind: Sendable, Equatable {
        case ceph
        /// A line without `ceph` in front, which may belong to another program.
        case bare
        /// A line with variables, pipes or other syntax that only a shell can interpret.
        case shell
        /// A line without an effect on the cluster, such as `sleep`.
        case idle
        case event(PlanEvent)
        /// A ``PlanComment`` that names no event.
        case unknownEvent
    }

    private(set) var kind = Kind.ceph
    package let words: [String]
    /// The data that `ceph -i` sends.
    package let input: ByteBuffer
    /// The line of the file on which the command starts; nil for a command from the command line.
    package let line: Int?

    /// Whether the next step is an event that describes the effect of this line.
    var isDescribedByEvent = false
    /// Whether the operator vouches for the effects that no check covers.
    var isAcknowledged = false

    package init(_ words: [String], input: ByteBuffer = ByteBuffer(), line: Int? = nil) {
        (self.words, self.input, self.line) = (words, input, line)
    }

    init(_ kind: Kind, _ words: [String], input: ByteBuffer = ByteBuffer(), line: Int? = nil) {
        self.init(words, input: input, line: line)
        self.kind = kind
    }

    /// Reads a file, or stdin for `-`.
    static func contents(of path: String, limit: Int = FileSystem.largestInput) throws(PlanError) -> [UInt8] {
        do throws(SystemError) {
            return try FileSystem.contents(ofArgument: path, limit: limit)
        } catch {
            throw PlanError(
                usage: error.code == .fileTooLarge ? "\(error)" : "cannot read \(path): \(error.code)")
        }
    }
}
