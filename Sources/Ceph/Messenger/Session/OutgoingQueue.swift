import CephEncoding
import CephMessages
import NIOCore

/// A message that waits to be sent or acknowledged.
enum QueuedMessage: Sendable {
    case single(MessageEnvelope)
    /// An encoded message, complete except for its sequence number and possibly its source.
    case made(WireMessage)

    /// The message's size in memory, as far as that is known.
    var size: Int {
        switch self {
        case .single(let envelope): envelope.heldBytes
        case .made(let message): message.size
        }
    }

    /// Whether other peers' messages may have the same bytes.
    var isShared: Bool {
        if case .single(let envelope) = self { type(of: envelope.body) == MOSDMap.self } else { false }
    }

    /// - Parameter features: the peer's features, used to encode the message now so that its queued size is known. OSD
    ///   maps stay as they are: they are already encoded, and may be shared by many peers.
    init(_ envelope: MessageEnvelope, madeFor features: CephFeatures?) {
        guard let features, type(of: envelope.body) != MOSDMap.self else {
            self = .single(envelope)
            return
        }
        self = .made(envelope.encoded(features, seq: 0, source: envelope.source))
    }

    /// Encodes the message for a peer with these features.
    /// - Parameter source: the sender, if the envelope names none.
    func encoded(_ features: CephFeatures, seq: UInt64, source: EntityName) -> WireMessage {
        switch self {
        case .single(let envelope): return envelope.encoded(features, seq: seq, source: source)
        case .made(var message):
            message.header.seq = seq
            if message.header.source.type.rawValue == 0 { message.header.source = source }
            return message
        }
    }
}

extension MessageEnvelope {
    fileprivate func encoded(_ features: CephFeatures, seq: UInt64, source own: EntityName) -> WireMessage {
        let (front, middle, data, version) = encodedPayload(features: features)
        let header = MessageHeader(
            seq: seq, tid: tid, type: body.messageType, priority: priority, version: version.version,
            compatible: version.compatible, source: source.type.rawValue != 0 ? source : own)
        return WireMessage(header: header, front: front, middle: middle, data: data)
    }

    fileprivate var heldBytes: Int {
        if let sync = body.as(MMonSync.self) { return sync.chunk.readableBytes }
        guard let maps = body.as(MOSDMap.self) else { return body.data.readableBytes }
        return [maps.maps, maps.incrementalMaps].reduce(0) { sum, maps in
            maps.elements.reduce(sum) { $0 + $1.value.readableBytes }
        }
    }
}

/// A queue of messages, highest priority first, and first in, first out within one priority.
struct OutgoingQueue: Sendable {
    /// A queued message. It is a class because it is passed on several times, and each copy of a struct would retain
    /// all its references.
    final class Item: Sendable {
        let message: QueuedMessage
        /// When the message was queued.
        let queued = NIODeadline.now()
        let size: Int
        /// Counts the message in the outgoing budget.
        let charge: OutgoingBudget.Charge?

        init(_ message: consuming QueuedMessage, size: Int, _ charge: OutgoingBudget.Charge?) {
            self.message = message
            self.size = size
            self.charge = charge
        }
    }

    /// One queue per priority, highest first; there are few. An empty queue may keep one small level, for its
    /// next message.
    private var levels: [(priority: UInt16, messages: CircularBuffer<Item>)] = []
    private static let retainedCapacity = 16
    private(set) var count = 0
    /// The total size of the queued messages, as far as it is known.
    private(set) var bytes = 0
    /// The size of the largest message that was ever queued.
    private(set) var largestSize = 0

    var isEmpty: Bool { count == 0 }
    var first: Item? { levels.first?.messages.first }

    mutating func append(_ item: Item, priority: UInt16) {
        if isEmpty, !levels.isEmpty { levels[0].priority = priority }
        count += 1
        bytes += item.size
        largestSize = max(largestSize, item.size)
        if let index = levels.firstIndex(where: { $0.priority <= priority }) {
            if levels[index].priority == priority {
                levels[index].messages.append(item)
            } else {
                levels.insert((priority, [item]), at: index)
            }
        } else {
            levels.append((priority, [item]))
        }
    }

    mutating func popFirst() -> Item? {
        guard !levels.isEmpty, let item = levels[0].messages.popFirst() else { return nil }
        count -= 1
        bytes -= item.size
        let isKept = isEmpty && levels[0].messages.capacity <= Self.retainedCapacity
        if levels[0].messages.isEmpty, !isKept { levels.removeFirst() }
        return item
    }
}
