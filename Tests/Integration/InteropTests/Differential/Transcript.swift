import CephEncoding
import CephMessages
import NIOCore

/// The messages that the peers of one monitor have received.
struct Transcript {
    /// The messages in their order, by a label that names the peer and its request.
    private var messages: [String: [ReceivedMessage]] = [:]
    /// The number of messages.
    var count: Int { messages.values.reduce(0) { $0 + $1.count } }

    mutating func add(_ received: [ReceivedMessage], to label: String) {
        messages[label, default: []] += received
    }

    /// Adds the messages that a daemon has received after its requests.
    ///
    /// A monitor also shares each new epoch, together with the one before, with an OSD that is up. These messages are no
    /// replies, and their number depends on how the changes are divided into epochs. Only the first one counts, by itself.
    mutating func add(_ messages: [MessageEnvelope], to label: String, since versions: MapVersions) {
        var sharedEpochs: Set<UInt32> = []
        for message in messages {
            let received = ReceivedMessage(message, naming: .relative(before: versions, after: nil))
            guard let maps = message.body as? MOSDMap, maps.newestMap > versions[.osdmap],
                maps.incrementalMaps.keys == [maps.newestMap - 1, maps.newestMap],
                sharedEpochs.insert(maps.newestMap).inserted
            else {
                add([received], to: label)
                continue
            }
            if sharedEpochs.count == 1 { add([received], to: "\(label), by sharing") }
        }
    }

    /// Describes each sequence of messages that differs from that of ceph-mon.
    func differences(from ceph: Transcript) -> [String] {
        Set(messages.keys).union(ceph.messages.keys).sorted().compactMap { label in
            let (own, other) = (messages[label] ?? [], ceph.messages[label] ?? [])
            guard own.map(\.summary) == other.map(\.summary) else {
                return "\(label) receives \(Self.list(own)), not \(Self.list(other))"
            }
            guard let (mine, real) = zip(own, other).first(where: { $0 != $1 }) else { return nil }
            return "\(label) receives other bytes in \(mine.summary): " + Self.compare(mine, real)
        }
    }

    private static func list(_ messages: [ReceivedMessage]) -> String {
        messages.isEmpty ? "nothing" : messages.map(\.summary).joined(separator: "; ")
    }

    private static func compare(_ own: ReceivedMessage, _ other: ReceivedMessage) -> String {
        let payloads = [own, other].map { $0.payload ?? ByteBuffer() }
        let offset = zip(payloads[0].readableBytesView, payloads[1].readableBytesView).prefix(while: ==).count
        let excerpts = payloads.map { bytes in
            let excerpt = ByteBuffer(bytes: bytes.readableBytesView.dropFirst(offset).prefix(16))
            return "\(excerpt.hexDump(format: .plain)) of \(bytes.readableBytes) bytes"
        }
        return "at offset \(offset), \(excerpts[0]), not \(excerpts[1])"
    }
}
