import CephEncoding

/// A message for one of the services, which a peon forwards to the leader (src/messages/PaxosServiceMessage.h).
package protocol PaxosServiceMessage: CephMessage {
    var paxos: PaxosServiceHeader { get set }
}

extension PaxosServiceMessage {
    package var serviceVersion: UInt64 { paxos.version }
}

/// The header that starts every ``PaxosServiceMessage``. On the wire: version u64, session_mon i16,
/// session_mon_tid u64.
package struct PaxosServiceHeader: Hashable, Sendable {
    /// The sender's version of the service's state. The service defers the message until it has that version
    /// or a newer one.
    package var version: UInt64
    /// The monitor that forwarded the message. No longer used; always -1.
    package var sessionMon: Int16
    /// The tid of the forwarding monitor: no longer used, 0.
    package var sessionMonTid: UInt64

    package init(version: UInt64 = 0, sessionMon: Int16 = -1, sessionMonTid: UInt64 = 0) {
        self.version = version
        self.sessionMon = sessionMon
        self.sessionMonTid = sessionMonTid
    }
}

extension PaxosServiceHeader: CephCodable {
    package init(from decoder: inout CephDecoder) throws {
        version = try decoder.decode("version")
        sessionMon = try decoder.decode("session_mon")
        sessionMonTid = try decoder.decode("session_mon_tid")
    }

    package func encode(into encoder: inout CephEncoder) {
        encoder.integer(version)
        encoder.integer(sessionMon)
        encoder.integer(sessionMonTid)
    }
}
