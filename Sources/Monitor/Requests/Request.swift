import CephEncoding
import CephMessages
import CephTypes
import NIOCore

/// A message on its way through the monitor: it may wait, be tried again, go to the leader, and is answered
/// at most once (src/mon/MonOpRequest.h).
public final class Request {
    public let message: MessageEnvelope
    public let session: Session
    /// When it came.
    public let received: Duration
    /// The election epoch then.
    let epoch: UInt32
    /// The number under which it is known to the leader and in the values that change something for it.
    var number: UInt64?
    /// It went to a leader.
    var isForwarded = false
    /// On the leader: the value that carries it out has its answer, and the peon that forwarded it reads that.
    var isAnsweredByValue = false
    /// What a committed value says of it.
    var carriedOut: RequestMark?
    /// Receives the answer if a caller in this process asks (the admin socket), not a connection.
    let localReply: ((MessageEnvelope) -> Void)?
    /// The parsed command, once it was allowed.
    var command: (command: Command, arguments: CommandArguments)?
    private(set) var isAnswered = false
    /// What happened to it, with times: for `ops`.
    public private(set) var events: [(time: Duration, what: String)] = []
    /// Keeps the request's share of the messenger's budgets until it is finished.
    var reservation: AnyObject?
    /// Bytes of the message, where they were told.
    var size = 0
    /// Who counts it.
    var tracker: OperationTracker?
    var placeInTracker = 0

    init(
        _ message: MessageEnvelope, session: Session, received: Duration, epoch: UInt32 = 0,
        localReply: ((MessageEnvelope) -> Void)? = nil
    ) {
        self.message = message
        self.session = session
        self.received = received
        self.epoch = epoch
        self.localReply = localReply
    }

    deinit { tracker?.end(self) }

    /// Whether it came from this process.
    var isLocal: Bool { localReply != nil }

    func mark(_ what: String, at time: Duration) { events.append((time, what)) }

    /// Whether it may be answered now; true only once.
    func takeAnswer() -> Bool {
        defer { isAnswered = true }
        return !isAnswered
    }
}
