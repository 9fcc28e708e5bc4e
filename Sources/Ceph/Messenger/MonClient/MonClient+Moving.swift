import CephCluster
import CephEncoding
import NIOConcurrencyHelpers

// Leaving msgr v1, which is never encrypted.

extension MonClient {
    /// The msgr v2 address from the monmap that the client is trying to reach, after it has left a msgr v1 address.
    package var awaitedV2Address: EntityAddress? { state.withLockedValue { $0.movingTo?.msgr2 } }

    /// Closes a msgr v1 connection if the monmap has a msgr v2 address for that monitor, and connects there.
    /// - Returns: whether the connection was closed.
    func moveToV2(from connection: Connection) -> Bool {
        guard !connection.isV2, configuration.onlyKind == nil, !configuration.allowsUnencrypted else {
            return false
        }
        let peer = connection.peerAddresses
        let isMoving = state.withLockedValue { state in
            // Before the end of the authentication, the client has a global id but no ticket to reclaim it with.
            guard state.connection == connection, state.isAuthenticated, let map = state.monMap else {
                return false
            }
            guard let target = map.addresses(ofMonitorAt: peer) ?? map.v2Monitors.first, target.msgr2 != nil
            else { return false }
            state.connection = nil
            state.phase = .hunting
            state.movingTo = target
            state.candidates = candidates(state).filter { $0 != target } + [target]
            return true
        }
        guard isMoving else { return false }
        connection.markDown()
        hunt()
        return true
    }
}

extension MonMap {
    /// The addresses of the monitors that have msgr v2, in rank order.
    package var v2Monitors: [EntityAddressVector] {
        ranks.compactMap { monitors[$0]?.publicAddresses }.filter { $0.msgr2 != nil }
    }

    /// All addresses of the monitor that has one of `some`; nil if no monitor has.
    package func addresses(ofMonitorAt some: EntityAddressVector) -> EntityAddressVector? {
        let sockets = some.addresses.map(\.socket)
        return monitors.values.map(\.publicAddresses).first { vector in
            vector.addresses.contains { sockets.contains($0.socket) }
        }
    }
}
