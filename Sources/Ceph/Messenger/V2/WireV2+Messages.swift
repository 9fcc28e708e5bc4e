import ByteText
import CephEncoding
import CephMessages
import NIOCore

// The open session: messages, acknowledgements, keepalives.

/// `ceph_msg_header2` (src/include/msgr.h): 41 bytes, the first segment of a message.
enum MessageHeader2 {
    static let size = 41
    /// `CEPH_MSG_FOOTER_COMPLETE`
    private static let complete: UInt8 = 1

    static func write(_ header: MessageHeader, acknowledging ack: UInt64, to buffer: inout ByteBuffer) {
        buffer.append(upTo: size) { bytes in
            bytes.append(littleEndian: header.seq)
            bytes.append(littleEndian: header.tid)
            bytes.append(littleEndian: header.type.rawValue)
            bytes.append(littleEndian: header.priority)
            bytes.append(littleEndian: header.version)
            // data_pre_padding_len
            bytes.append(littleEndian: UInt32(0))
            bytes.append(littleEndian: header.dataOffset)
            bytes.append(littleEndian: ack)
            bytes.append(littleEndian: complete)
            bytes.append(littleEndian: header.compatible)
            // reserved
            bytes.append(littleEndian: UInt16(0))
        }
    }

    static func read(
        _ segment: ByteBuffer, source: EntityName
    ) throws(WireError) -> (header: MessageHeader, acknowledged: UInt64) {
        guard segment.readableBytes >= size else {
            throw WireError("truncated message header: \(segment.readableBytes) of \(size) bytes")
        }
        return segment.withReadableSpan { bytes in
            let header = MessageHeader(
                seq: bytes.littleEndian(at: 0), tid: bytes.littleEndian(at: 8),
                type: MessageType(bytes.littleEndian(at: 16)),
                priority: bytes.littleEndian(at: 18), version: bytes.littleEndian(at: 20),
                compatible: bytes.littleEndian(at: 37),
                dataOffset: bytes.littleEndian(at: 26), source: source)
            return (header, bytes.littleEndian(at: 28))
        }
    }
}

extension WireV2 {
    mutating func handleReady(_ frame: Frame) throws(WireError) -> WireEvent {
        switch frame.tag {
        case .message:
            let source = EntityName(peerType ?? EntityType(rawValue: 0), peerNumber)
            let (header, acknowledged) = try MessageHeader2.read(frame.first, source: source)
            self.acknowledged = acknowledged
            return .message(
                WireMessage(header: header, front: frame.second, middle: frame.third, data: frame.fourth))
        case .ack:
            return .acknowledged(try NumberFrame.read(frame))
        case .keepalive2:
            try send(Frame(tag: .keepalive2Ack, first: frame.first.answeringKeepalive()))
            return .keepalive
        case .keepalive2Ack:
            do {
                return .keepaliveAcknowledged(try CephDecoder.decode(from: frame.first))
            } catch {
                throw WireError("cannot decode frame \(frame.tag): \(error)")
            }
        default:
            throw WireError("unexpected frame \(frame.tag) in an open session")
        }
    }

    mutating func write(_ message: WireMessage, acknowledging: UInt64) throws(WireError) {
        header.clear()
        MessageHeader2.write(message.header, acknowledging: acknowledging, to: &header)
        let frame = Frame(
            tag: .message, first: header, second: message.front, third: message.middle, fourth: message.data)
        try writer.write(frame, to: &output)
    }

    mutating func writeAcknowledgement(_ seq: UInt64) throws(WireError) {
        try writer.write(NumberFrame.frame(.ack, seq), to: &output)
    }

    mutating func writeKeepalive(at time: UTime) throws(WireError) {
        try writer.write(Frame(tag: .keepalive2, first: CephEncoder.encode(time)), to: &output)
    }
}
