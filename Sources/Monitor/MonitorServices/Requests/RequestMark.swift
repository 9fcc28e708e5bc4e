import CephCommands
import CephEncoding
import ConsensusTypes
import NIOCore
import StoreModel

/// A record in a Paxos value that the value executes a request: which monitor received it, and the reply.
///
/// A mark is a pair of operations that cancel out: a put of the reply at `mon_forward/NAME.TID`, and an erase
/// of the same key. ceph-mon applies both, which leaves its store unchanged; swift-ceph-mon applies neither.
/// A mark without a reply has only the erase.
///
/// A peon that finds a reply in a committed value sends it to its client. The leader then need not send the
/// reply as well, provided that the request's number says that the peon does this (`MonitorProgram.readByPeonBit`).
package struct RequestMark {
    /// The name of the monitor that the client talks to.
    let monitor: String
    /// The number that this monitor gave the request.
    package let number: UInt64
    package var reply: CommandReply?
    /// The request itself; set only on the leader, until the value is encoded.
    var request: Request?

    package init(monitor: String, number: UInt64, reply: CommandReply? = nil, request: Request? = nil) {
        (self.monitor, self.number, self.reply, self.request) = (monitor, number, reply, request)
    }

    static let prefix = "mon_forward"
    /// The size limit for a reply in a mark. A longer reply is not worth replicating for the rare case that
    /// the leader dies.
    private static let longestReply = 65536

    /// Adds marks to a value. Their replies are slices of one buffer, which saves two allocations for each.
    static func append(_ marks: [RequestMark], to transaction: inout StoreTransaction) {
        guard !marks.isEmpty else { return }
        var encoder = CephEncoder()
        let lengths = marks.map { $0.encodeReply(into: &encoder) }
        var replies = encoder.buffer
        for (mark, length) in zip(marks, lengths) {
            let key = "\(mark.monitor).\(mark.number)"
            if length > 0, let reply = replies.readSlice(length: length) {
                transaction.put(prefix, key, reply)
                if mark.number & MonitorProgram.readByPeonBit != 0 { mark.request?.hasReplyInValue = true }
            }
            transaction.erase(prefix, key)
        }
    }

    /// - Returns: the length of the encoding; 0 if the mark carries no reply.
    private func encodeReply(into encoder: inout CephEncoder) -> Int {
        guard let reply, reply.code == 0 else { return 0 }
        let size = reply.status.cephByteCount + reply.output.readableBytes
        guard size > 0, size <= Self.longestReply else { return 0 }
        let start = encoder.buffer.readableBytes
        encoder.encode(reply.status)
        encoder.encode(reply.output)
        return encoder.buffer.readableBytes - start
    }

    /// The marks of one monitor's requests in a value.
    package static func all(of monitor: String, in transaction: StoreTransaction) -> [RequestMark] {
        var marks: [RequestMark] = []
        var encodedReply: ByteBuffer?
        for operation in transaction.operations {
            switch operation {
            case .put(let key, let value) where key.prefix == prefix:
                encodedReply = value
            case .erase(let key) where key.prefix == prefix:
                defer { encodedReply = nil }
                guard let number = number(in: key.key, of: monitor) else { continue }
                // The request was executed even if its reply cannot be decoded.
                let reply = encodedReply.flatMap { try? self.reply(in: $0) }
                marks.append(RequestMark(monitor: monitor, number: number, reply: reply))
            default: break
            }
        }
        return marks
    }

    /// A value without its marks. Marks would be most of its keys, and each would cost the store as much as a
    /// real write.
    package static func removing(from transaction: consuming StoreTransaction) -> StoreTransaction {
        var rest = transaction
        rest.leaveOut(prefix: prefix)
        return rest
    }

    /// The number in a key `NAME.TID`; nil if NAME is another monitor.
    private static func number(in key: String, of monitor: String) -> UInt64? {
        let bytes = key.utf8
        guard let dot = bytes.lastIndex(of: UInt8(ascii: ".")), bytes[..<dot].elementsEqual(monitor.utf8)
        else { return nil }
        return UInt64(key[bytes.index(after: dot)...])
    }

    /// Decodes the reply in a mark. It has no result code, because only successful requests change anything.
    private static func reply(in value: ByteBuffer) throws -> CommandReply {
        var decoder = CephDecoder(value)
        return CommandReply(status: try decoder.decode("status"), output: try decoder.decode("output"))
    }
}
