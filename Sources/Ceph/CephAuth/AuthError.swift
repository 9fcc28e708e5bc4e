/// The reason why an authentication exchange failed.
public struct AuthError: Error, Hashable, Sendable, CustomStringConvertible {
    /// The positive Linux errno, which Ceph sends negated in its replies.
    public let errno: Int32
    /// A description of the failure and the peer.
    public let reason: String

    public init(_ errno: Int32, _ reason: String) {
        self.errno = errno
        self.reason = reason
    }

    /// Creates an error from a negative status received over the wire.
    init(status: Int32, _ reason: String) {
        self.init(Int32(clamping: status.magnitude), reason)
    }

    public var description: String { reason }
}

extension AuthError {
    // These numbers are sent to peers, so they are the Linux values on every platform.
    public static let notPermitted: Int32 = 1
    public static let noEntity: Int32 = 2
    public static let inputOutput: Int32 = 5
    public static let accessDenied: Int32 = 13
    public static let busy: Int32 = 16
    public static let invalid: Int32 = 22
    public static let notSupported: Int32 = 95

    static func denied(_ reason: String) -> AuthError { AuthError(accessDenied, reason) }
}
