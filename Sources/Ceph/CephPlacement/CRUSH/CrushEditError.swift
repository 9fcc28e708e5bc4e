/// The reason why a CRUSH map edit failed.
public struct CrushEditError: Error, Equatable, Sendable, CustomStringConvertible {
    /// The error codes that Ceph's commands return.
    public enum Code: Sendable {
        case exists, notFound, invalid, busy, notEmpty, outOfRange, overflow, loop
    }

    public let code: Code
    public let reason: String

    public init(_ code: Code, _ reason: String) {
        self.code = code
        self.reason = reason
    }

    public var description: String { reason }

    /// The end of the reason text when no rule number is free.
    public static let noSpace = "(28) No space left on device"
}
