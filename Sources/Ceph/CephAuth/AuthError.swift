/// The reason why an authentication exchange failed.
package struct AuthError: Error, Hashable, Sendable, CustomStringConvertible {
    /// The positive Linux errno, which Ceph sends negated in its replies.
    package let errno: Int32
    /// A description of the failure and the peer.
    package let reason: String

    package init(_ errno: Int32, _ reason: String) {
        self.errno = errno
        self.reason = reason
    }

    /// Creates an error from a negative status received over the wire.
    init(status: Int32, _ reason: String) {
        self.init(Int32(clamping: status.magnitude), reason)
    }

    package var description: String { reason }
}

extension AuthError {
    // These numbers are sent to peers, so they are the Linux values on every platform.
    package static let notPermitted: Int32 = 1
    package static let noEntity: Int32 = 2
    package static let inputOutput: Int32 = 5
    package static let accessDenied: Int32 = 13
    package static let busy: Int32 = 16
    package static let invalid: Int32 = 22
    package static let notSupported: Int32 = 95

    static func denied(_ reason: String) -> AuthError { AuthError(accessDenied, reason) }
}
