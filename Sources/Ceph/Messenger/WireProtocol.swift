import CephAuth
import CephEncoding
import NIOCore

/// The state machine of one protocol on one socket, without I/O: bytes go in, events and bytes come out.
///
/// The owner passes in the bytes that arrive (``receive(_:)``), asks for events until there are none
/// (``next()``), and sends the bytes in ``output``. After an event that needs an answer, no other follows
/// until the answer is given.
protocol WireProtocol: Sendable {
    /// Bytes to send. The owner takes them and leaves this empty.
    var output: ByteBuffer { get set }
    /// Whether messages can be sent.
    var isReady: Bool { get }
    /// The peer's type; nil until the peer has sent it.
    var peerType: EntityType? { get }
    /// The features of both sides; empty until they have agreed.
    var features: CephFeatures { get set }
    /// The peer's authenticated identity; nil before authentication.
    var authentication: AuthResult? { get }
    var mode: ConnectionMode { get }
    /// The compression method for frames in both directions.
    var frameCompression: FrameCompression? { get }
    /// The number of received bytes that are not processed yet.
    var heldBytes: Int { get }

    /// Sends the first bytes.
    mutating func start()
    /// Takes bytes that have arrived.
    mutating func receive(_ bytes: ByteBuffer)
    /// The next event; nil if more bytes or an answer are needed.
    mutating func next() throws(WireError) -> WireEvent?

    /// Answers ``WireEvent/authenticate(_:)``.
    mutating func answer(_ reply: AuthServerReply) throws(WireError)
    /// Answers ``WireEvent/sessionWanted``, and a ``WireEvent/sessionAnswered(_:)`` that is not an agreement.
    mutating func open(_ opening: SessionOpening) throws(WireError)
    /// Answers ``WireEvent/sessionRequested(_:)``.
    mutating func answer(_ answer: SessionReply) throws(WireError)

    /// Appends a message to ``output``. It may carry the acknowledgement of all messages received up to
    /// `acknowledging`.
    mutating func write(_ message: WireMessage, acknowledging: UInt64) throws(WireError)
    /// Whether messages carry acknowledgements, so that separate ones are not needed.
    var messagesAcknowledge: Bool { get }
    mutating func writeAcknowledgement(_ seq: UInt64) throws(WireError)
    mutating func writeKeepalive(at time: UTime) throws(WireError)
}

extension WireProtocol {
    /// The bytes to send, if there are any. To read ``output`` from outside would copy the whole protocol.
    mutating func takeOutput() -> ByteBuffer? {
        guard output.readableBytes > 0 else { return nil }
        defer { output = ByteBuffer() }
        return output
    }

    /// Reuses the buffer of sent bytes for the next output, unless its capacity exceeds the limit.
    mutating func reuse(output sent: inout ByteBuffer, upTo most: Int) {
        guard sent.capacity <= most else { return }
        sent.clear()
        output = sent
    }
}

/// An event on a socket.
enum WireEvent: Sendable {
    /// The peer has sent its type, and the address at which it sees this side.
    case hello(EntityType, ownAddress: EntityAddress)
    /// The peer wants to authenticate. Needs an answer.
    case authenticate(AuthServerRequest)
    /// The connecting side may ask for a session now. The owner answers by opening one.
    case sessionWanted
    /// The connecting side asks for a session. Needs an answer.
    case sessionRequested(SessionRequest)
    /// The accepting side has answered. Anything but an agreement requires another opening.
    case sessionAnswered(SessionReply)
    /// Messages can be sent. `acknowledged` is the last one that the peer has received, if it reported that
    /// now.
    case ready(acknowledged: UInt64?)
    /// A message of this size is about to arrive.
    case announced(size: Int)
    case message(WireMessage)
    case acknowledged(UInt64)
    /// The peer has sent a keepalive, which is answered already.
    case keepalive
    case keepaliveAcknowledged(UTime)
    /// The peer has closed the connection (msgr v1).
    case closed
}

/// The connecting side's request to open or resume a session.
struct SessionOpening: Hashable, Sendable {
    enum Kind: Hashable, Sendable {
        case new
        /// msgr v2: resumes the session with these cookies.
        case resumed(serverCookie: UInt64)
    }

    var kind: Kind
    var addresses: EntityAddressVector
    /// The address of the other side that was connected to.
    var target: EntityAddress
    var clientCookie: UInt64 = 0
    var globalSeq: UInt64
    var connectSeq: UInt64 = 0
    /// The last message received in the session.
    var inSeq: UInt64 = 0
    var isLossy: Bool
}

/// The connecting side's request, as the accepting side receives it.
struct SessionRequest: Hashable, Sendable {
    enum Kind: Hashable, Sendable {
        case new(clientCookie: UInt64)
        case resumed(clientCookie: UInt64, serverCookie: UInt64, connectSeq: UInt64, messageSeq: UInt64)
        /// msgr v1: a new session has the number 0.
        case v1(connectSeq: UInt32)
    }

    var kind: Kind
    var addresses: EntityAddressVector
    /// The peer's own number; nil if the protocol does not send it here.
    var number: Int64?
    var globalSeq: UInt64
}

/// The accepting side's reply to a ``SessionRequest``.
enum SessionReply: Hashable, Sendable {
    case accepted(SessionAcceptance)
    /// msgr v2: the session resumes after message `inSeq`.
    case resumed(inSeq: UInt64)
    /// There is no such session any more. With `isFull`, its queued messages are lost as well.
    case reset(isFull: Bool)
    /// The peer has to try again with a higher connect sequence number.
    case retry(connectSeq: UInt64)
    /// The peer has to try again with a higher global sequence number.
    case retryGlobal(globalSeq: UInt64)
    /// Both sides are connecting to each other, and the other attempt wins.
    case wait
}

/// A session as the accepting side has opened it.
struct SessionAcceptance: Hashable, Sendable {
    var addresses = EntityAddressVector()
    var number: Int64 = 0
    var globalSeq: UInt64 = 0
    var isLossy = false
    /// msgr v2; 0 for a lossy session.
    var serverCookie: UInt64 = 0
    /// msgr v1.
    var connectSeq: UInt64 = 0
    /// msgr v1: the last message received, which both sides report; nil if the session is known to be new.
    var inSeq: UInt64?
}
