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
        buffer.append(count: size) { bytes in
            func put<T: FixedWidthInteger & BitwiseCopyable>(_ value: T, at offset: Int) {
                bytes.storeBytes(of: value.littleEndian, toByteOffset: offset, as: T.self)
            }
            put(header.seq, at: 0)
            put(header.tid, at: 8)
            put(header.type.rawValue, at: 16)
            put(header.priority, at: 18)
            put(header.version, at: 20)
            // data_pre_padding_len
            put(UInt32(0), at: 22)
            put(header.dataOffset, at: 26)
            put(ack, at: 28)
            put(complete, at: 36)
            put(header.compatible, at: 37)
            // reserved
            put(UInt16(0), at: 39)
        }
    }

    static func read(
        _ segment: ByteBuffer, source: EntityName
    ) throws(WireError) -> (header: MessageHeader, acknowledged: UInt64) {
        guard segment.readableBytes >= size else {
            throw WireError("truncated message header: \(segment.readableBytes) of \(size) bytes")
        }
        return segment.withUnsafeReadableBytes { bytes in
            func field<T: FixedWidthInteger & BitwiseCopyable>(at offset: Int) -> T {
                T(littleEndian: bytes.loadUnaligned(fromByteOffset: offset, as: T.self))
            }
            let header = MessageHeader(
                seq: field(at: 0), tid: field(at: 8), type: MessageType(field(at: 16)),
                priority: field(at: 18), version: field(at: 20), compatible: field(at: 37),
                dataOffset: field(at: 26), source: source)
            return (header, field(at: 28))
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
