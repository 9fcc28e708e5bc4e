/// The reason why a connection cannot continue: the peer broke the protocol, exceeded a limit, or failed to
/// authenticate.
package struct WireError: Error, Hashable, Sendable, CustomStringConvertible {
    package let description: String
    /// A positive errno if the peer refused this side's authentication, or if this side has no key for it.
    package let authenticationErrno: Int32?
    /// Whether the socket closed without a protocol error.
    let isEnd: Bool

    package init(_ description: String, authenticationErrno: Int32? = nil) {
        self.init(description, authenticationErrno: authenticationErrno, isEnd: false)
    }

    private init(_ description: String, authenticationErrno: Int32? = nil, isEnd: Bool) {
        self.description = description
        self.authenticationErrno = authenticationErrno
        self.isEnd = isEnd
    }

    static func end(_ description: String) -> WireError { WireError(description, isEnd: true) }
}
