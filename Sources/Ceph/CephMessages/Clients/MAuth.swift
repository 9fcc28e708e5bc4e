import CephEncoding
import NIOCore

/// One step of authentication. Clients use it to authenticate over msgr v1 and, with either protocol, to
/// renew tickets and rotating keys (src/messages/MAuth.h).
package struct MAuth: PaxosServiceMessage, Equatable {
    package static let type = MessageType.auth
    package static let access = MessageAccess.anyPeer

    package var paxos: PaxosServiceHeader
    /// `CEPH_AUTH_…`; 0 in the first step, whose payload lists the protocols that the client supports.
    package var protocolNumber: UInt32
    package var authPayload: ByteBuffer
    /// The epoch of the client's monmap.
    package var monMapEpoch: UInt32

    package init(
        paxos: PaxosServiceHeader = PaxosServiceHeader(), protocolNumber: UInt32 = 0,
        authPayload: ByteBuffer = ByteBuffer(), monMapEpoch: UInt32 = 0
    ) {
        self.paxos = paxos
        self.protocolNumber = protocolNumber
        self.authPayload = authPayload
        self.monMapEpoch = monMapEpoch
    }
}

extension MAuth {
    package init(from decoder: inout CephDecoder, version: UInt16) throws {
        paxos = try PaxosServiceHeader(from: &decoder)
        protocolNumber = try decoder.decode("protocol")
        authPayload = try decoder.decode("auth_payload")
        monMapEpoch = decoder.remaining > 0 ? try decoder.decode("monmap_epoch") : 0
    }

    package func encodePayload(into encoder: inout CephEncoder) -> MessageVersion {
        encoder.encode(paxos)
        encoder.integer(protocolNumber)
        encoder.encode(authPayload)
        encoder.integer(monMapEpoch)
        return Self.current
    }
}

extension MAuth: CustomStringConvertible {
    package var description: String {
        "auth(proto \(protocolNumber) \(authPayload.readableBytes) bytes epoch \(monMapEpoch))"
    }
}
