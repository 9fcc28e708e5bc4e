import CephEncoding
import CephTypes
import MonitorStore
import NIOCore

/// That a value carries out a request: who took the request from its client, and what the answer is.
///
/// In the value, two operations for a key that never stays: the answer is put at `mon_forward/NAME.TID`, and erased. A
/// monitor of Ceph applies both and has no more keys than before; this one applies neither. A request that is answered
/// with nothing has only the second.
///
/// A peon that finds an answer in a committed value gives it to its client. So the leader need not send it once more, if the
/// request's number says that the peon does that (``readByPeonBit``).
struct RequestMark {
    /// The name of the monitor that the client talks to.
    let monitor: String
    /// The request's number there.
    let number: UInt64
    var answer: CommandReply?
    /// On the leader, until the value is made.
    var request: Request?

    /// The bit in the numbers of a monitor that answers from marks. Those of Ceph and of earlier versions never reach it.
    static let readByPeonBit: UInt64 = 1 << 62
    private static let prefix = "mon_forward"
    /// A longer answer is not worth carrying through a round for the rare case that its leader dies.
    private static let longestAnswer = 65536

    func append(to transaction: inout StoreTransaction) {
        let key = "\(monitor).\(number)"
        if let answer, answer.code == 0, !answer.status.isEmpty || answer.output.readableBytes > 0,
            answer.status.utf8.count + answer.output.readableBytes <= Self.longestAnswer
        {
            var encoder = CephEncoder(capacity: 8 + answer.status.utf8.count + answer.output.readableBytes)
            encoder.encode(answer.status)
            encoder.encode(answer.output)
            transaction.put(Self.prefix, key, encoder.buffer)
            if number & Self.readByPeonBit != 0 { request?.isAnsweredByValue = true }
        }
        transaction.erase(Self.prefix, key)
    }

    /// The marks of one monitor's requests in a value.
    static func all(of monitor: String, in transaction: StoreTransaction) -> [RequestMark] {
        var marks: [RequestMark] = []
        var encodedAnswer: ByteBuffer?
        for operation in transaction.operations {
            switch operation {
            case .put(let key, let value) where key.prefix == prefix:
                encodedAnswer = value
            case .erase(let key) where key.prefix == prefix:
                defer { encodedAnswer = nil }
                guard let number = number(in: key.key, of: monitor) else { continue }
                // Without an answer that can be read, the request is done all the same.
                let answer = encodedAnswer.flatMap { try? self.answer(in: $0) }
                marks.append(RequestMark(monitor: monitor, number: number, answer: answer))
            default: break
            }
        }
        return marks
    }

    /// A value without its marks. They would be most of its keys, and each costs the store as much as one that stays.
    static func removing(from transaction: consuming StoreTransaction) -> StoreTransaction {
        var rest = transaction
        rest.leaveOut(prefix: prefix)
        return rest
    }

    /// The number in `NAME.TID`; nil where the name is another one.
    private static func number(in key: String, of monitor: String) -> UInt64? {
        let bytes = key.utf8
        guard let dot = bytes.lastIndex(of: UInt8(ascii: ".")), bytes[..<dot].elementsEqual(monitor.utf8)
        else { return nil }
        return UInt64(key[bytes.index(after: dot)...])
    }

    /// Only what succeeded changes something, so that there is no code.
    private static func answer(in value: ByteBuffer) throws -> CommandReply {
        var decoder = CephDecoder(value)
        return CommandReply(status: try decoder.decode("status"), output: try decoder.decode("output"))
    }
}
