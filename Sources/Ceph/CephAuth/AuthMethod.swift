/// An authentication method: `CEPH_AUTH_*` (src/include/ceph_fs.h).
package struct AuthMethod: RawRepresentable, Hashable, Sendable {
    package let rawValue: UInt32
    package init(rawValue: UInt32) { self.rawValue = rawValue }

    package static let unknown = AuthMethod(rawValue: 0)
    /// No authentication: any claimed name is accepted.
    package static let none = AuthMethod(rawValue: 1)
    package static let cephx = AuthMethod(rawValue: 2)

    /// The name that options and errors use; nil for a number that Ceph 16.2 does not know.
    package var name: String? {
        switch self {
        case .none: "none"
        case .cephx: "cephx"
        default: nil
        }
    }
}

/// The protection mode of a msgr2 connection: `CEPH_CON_MODE_*` (src/include/ceph_fs.h). msgr v1 has only ``crc``.
package struct ConnectionMode: RawRepresentable, Hashable, Sendable {
    package let rawValue: UInt32
    package init(rawValue: UInt32) { self.rawValue = rawValue }

    package static let unknown = ConnectionMode(rawValue: 0)
    /// Checksums.
    package static let crc = ConnectionMode(rawValue: 1)
    /// AES-128-GCM.
    package static let secure = ConnectionMode(rawValue: 2)

    /// The name that options and errors use; nil for a number that Ceph 16.2 does not know.
    package var name: String? {
        switch self {
        case .crc: "crc"
        case .secure: "secure"
        default: nil
        }
    }

    /// The length in bytes of the connection secret from which the mode takes its keys and nonces.
    package var secretLength: Int { self == .secure ? 64 : 0 }
}

/// The first byte of an `AUTH_REQUEST`'s payload: the kind of credential that follows (`AUTH_MODE_*`, src/auth/Auth.h).
enum AuthMode {
    /// The modes for an authorizer, which presents a service ticket.
    static let authorizers: ClosedRange<UInt8> = 1...9
    /// The modes for authenticating to a monitor with a key.
    static let monitors: ClosedRange<UInt8> = 10...19

    static let authorizer: UInt8 = 1
    static let monitor: UInt8 = 10
}
