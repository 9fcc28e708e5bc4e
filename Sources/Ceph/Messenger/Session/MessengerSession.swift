import NIOCore

/// The part of a connection that outlives a socket: message numbers, queued messages, and the session's
/// identity.
///
/// When its socket breaks, a lossless session resumes over another one. Each side reports the last message
/// that it has received, and the other sends the rest again. No message is lost or duplicated.
struct MessengerSession: Sendable {
    struct Sent: Sendable {
        var seq: UInt64
        var item: OutgoingQueue.Item
    }

    /// The last message sent, and the last one received.
    private(set) var outSeq: UInt64 = 0
    private(set) var inSeq: UInt64 = 0
    /// Messages received since the last acknowledgement.
    var unacknowledged = 0
    var queue = OutgoingQueue()
    /// Messages sent but not acknowledged. Kept only if the session is lossless.
    private(set) var sent = CircularBuffer<Sent>()
    /// Messages sent over a socket that broke before they were acknowledged. They are resent before the queue.
    private(set) var requeued = CircularBuffer<Sent>()

    /// The size of the messages in ``sent`` and ``requeued``, as far as it is known.
    private var unconfirmedBytes = 0

    /// msgr v2: the two sides' cookies for the session; 0 before there is one.
    var clientCookie: UInt64 = 0
    var serverCookie: UInt64 = 0
    /// The number of times that this session has connected.
    var connectSeq: UInt64 = 0
    /// The number of the peer's attempt that this session last used.
    var peerGlobalSeq: UInt64 = 0

    var hasMessages: Bool { !queue.isEmpty || !requeued.isEmpty }

    /// All messages that the session keeps for its peer, sent or not.
    var backlog: (count: Int, bytes: Int) {
        (queue.count + sent.count + requeued.count, queue.bytes + unconfirmedBytes)
    }

    /// The next message to send, and its number.
    mutating func next(isLossy: Bool) -> Sent? {
        let repeated = requeued.popFirst()?.item
        unconfirmedBytes -= repeated?.size ?? 0
        guard let item = repeated ?? queue.popFirst() else { return nil }
        outSeq &+= 1
        let next = Sent(seq: outSeq, item: item)
        if !isLossy {
            sent.append(next)
            unconfirmedBytes += item.size
        }
        return next
    }

    /// Records that the peer has received everything up to `seq`.
    mutating func acknowledge(_ seq: UInt64) {
        while let first = sent.first, first.seq <= seq { unconfirmedBytes -= sent.removeFirst().item.size }
    }

    /// Counts a received message. Numbers may be skipped, but none comes twice.
    /// - Returns: whether the message is new.
    mutating func receive(_ seq: UInt64) -> Bool {
        guard seq > inSeq else { return false }
        inSeq = seq
        return true
    }

    /// Keeps the unacknowledged messages of a broken socket for the next socket.
    mutating func interrupt() {
        outSeq &-= UInt64(sent.count)
        sent.append(contentsOf: requeued)
        requeued = sent
        sent = []
    }

    /// Resumes over a new socket with a peer that has received everything up to `acknowledged`.
    mutating func resume(acknowledged: UInt64) {
        while let first = requeued.first, first.seq <= acknowledged {
            unconfirmedBytes -= requeued.removeFirst().item.size
        }
        outSeq = acknowledged
    }

    /// Begins a new session with a peer that has received nothing. Queued messages are renumbered.
    mutating func begin() {
        outSeq = 0
        inSeq = 0
        unacknowledged = 0
    }

    /// Forgets the session and all queued messages.
    mutating func reset() { self = MessengerSession() }
}
