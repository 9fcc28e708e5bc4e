import CephEncoding

/// The leader's reply to a forwarded message, which the peon relays to its client (src/messages/MRoute.h).
package struct MRoute: CephMessage {
    package static let type = MessageType.route
    package static let headVersion: UInt16 = 3
    package static let compatVersion: UInt16 = 3
    package static let access = MessageAccess.members

    /// The peon's id for the forwarded request; 0 if this message does not reply to one.
    package var sessionMonTid: UInt64
    /// The reply for the client; nil if there is no reply.
    package var message: EmbeddedMessage?
    /// The first epoch of the osdmaps that the peon should send to the client; 0 for none.
    package var sendOSDMapFirst: UInt32

    package init(sessionMonTid: UInt64 = 0, message: EmbeddedMessage? = nil, sendOSDMapFirst: UInt32 = 0) {
        self.sessionMonTid = sessionMonTid
        self.message = message
        self.sendOSDMapFirst = sendOSDMapFirst
    }
}

extension MRoute {
    package init(from decoder: inout CephDecoder, version: UInt16) throws {
        sessionMonTid = try decoder.decode("session_mon_tid")
        // Skip the destination, which is no longer used.
        _ = try decoder.decode("dest", as: EntityInstance.self)
        // Up to version 1 there always was a message.
        let hasMessage = version >= 2 ? try decoder.decode("has_msg", as: Bool.self) : true
        message = hasMessage ? try decoder.field("msg") { try EmbeddedMessage(from: &$0) } : nil
        sendOSDMapFirst = version >= 3 ? try decoder.decode("send_osdmap_first") : 0
    }

    package func encodePayload(into encoder: inout CephEncoder) -> MessageVersion {
        encoder.integer(sessionMonTid)
        encoder.encode(EntityInstance())
        encoder.encode(message != nil)
        message?.encode(into: &encoder, features: encoder.features)
        encoder.integer(sendOSDMapFirst)
        return Self.current
    }
}

extension MRoute: CustomStringConvertible {
    package var description: String {
        var text = message.map { "route(\($0)" } ?? "route(no-reply"
        if sendOSDMapFirst != 0 { text += " send_osdmap_first \(sendOSDMapFirst)" }
        return text + (sessionMonTid != 0 ? " tid \(sessionMonTid))" : " tid (none)")
    }
}
