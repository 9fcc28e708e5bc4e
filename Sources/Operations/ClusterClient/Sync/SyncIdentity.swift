import Glibc

/// The nonce of the address from which this process connects to monitors.
///
/// Ceph's monitor never removes the session of a peer that authenticated as a monitor, but reuses it when the same address
/// connects again. So consecutive processes on a host share a nonce, and only concurrent ones have different nonces.
package final class SyncIdentity {
    package enum Purpose: UInt32 {
        case follow = 0x666c_0000
        case doctor = 0x6472_0000
        case backup = 0x626b_0000
    }

    package let nonce: UInt32
    /// The nonce for msgr v1. Ceph's monitor cannot reuse a session for a connection of the other protocol.
    var legacyNonce: UInt32 { nonce ^ 0x8000 }
    /// A nonce of this process alone, for a monitor that rejects ``nonce``.
    let fallbackNonce = UInt32.random(in: 0x8000_0000...UInt32.max)
    /// Holds the reservation. The kernel releases it however the process exits.
    private let reservation: Int32

    package init(_ purpose: Purpose) {
        let reservation = socket(AF_UNIX, Int32(SOCK_DGRAM.rawValue | SOCK_CLOEXEC.rawValue), 0)
        self.reservation = reservation
        let candidates = purpose.rawValue..<(purpose.rawValue + 1000)
        nonce = candidates.first { Self.reserve($0, with: reservation) } ?? fallbackNonce
    }

    deinit { close(reservation) }

    /// Binds a socket to an abstract name. Such names have the scope of IP addresses: the network namespace.
    private static func reserve(_ nonce: UInt32, with socket: Int32) -> Bool {
        var address = sockaddr_un()
        address.sun_family = sa_family_t(AF_UNIX)
        withUnsafeMutableBytes(of: &address.sun_path) { $0.copyBytes(from: "\0monctl-sync-\(nonce)".utf8) }
        return withUnsafePointer(to: &address) {
            $0.withMemoryRebound(to: sockaddr.self, capacity: 1) {
                bind(socket, $0, socklen_t(MemoryLayout<sockaddr_un>.size)) == 0
            }
        }
    }
}
