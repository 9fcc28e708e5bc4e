import CephCluster
import CephCommands
import CephEncoding
import CephMessages
import ConsensusTypes
import NIOCore

/// A received message and its progress through the monitor (src/mon/MonOpRequest.h). A request may wait, be
/// retried or be forwarded to the leader, and gets at most one reply.
package final class Request {
    package let message: MessageEnvelope
    package let session: Session
    /// The monotonic time at which the message arrived.
    package let received: Duration
    /// The election epoch in which the message arrived.
    package let epoch: UInt32
    /// The number that identifies the request to the leader and in Paxos values.
    package var number: UInt64?
    package var readTicket: ReadTicket?
    /// For a command that writes: its position in the order in which such commands have arrived.
    package var writePosition: UInt64?
    /// Whether the request was forwarded to a leader.
    package var isForwarded = false
    /// On the leader: whether the Paxos value carries the reply, which the forwarding peon then sends itself.
    package var hasReplyInValue = false
    /// The request's mark in a committed value, which proves that the request was executed.
    package var committedMark: RequestMark?
    /// Receives the reply if the caller is in this process (the admin socket) instead of on a connection.
    package let localReply: ((MessageEnvelope) -> Void)?
    /// The parsed command, set once it has passed the access check.
    package var command: (command: any CommandEntry, arguments: CommandArguments)?
    /// The input of `auth import`, if another thread has parsed it.
    var keyring: Result<KeyRing, KeyRingError>?
    package private(set) var hasReply = false
    /// The steps that the request has gone through, with their times, for `ops`.
    package private(set) var events: [(time: Duration, what: String)] = []
    /// Keeps the request's share of the messenger's budgets until it is finished.
    package var reservation: AnyObject?
    /// The size of the message in bytes; 0 if unknown.
    package var size = 0
    /// The tracker that lists this request as in flight.
    var tracker: OperationTracker?
    var trackerIndex = 0

    package init(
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

    /// Whether the request came from within this process.
    package var isLocal: Bool { localReply != nil }

    /// Whether the sender has disconnected, so that a request that is still waiting must not run any more.
    /// Monitors do not resend their messages after a reconnect, so theirs are never abandoned.
    package var isAbandoned: Bool { session.isClosed && !isLocal && session.name.type != .mon }

    package func mark(_ what: String, at time: Duration) { events.append((time, what)) }

    /// Claims the right to reply. Returns true only on the first call.
    package func claimReply() -> Bool {
        defer { hasReply = true }
        return !hasReply
    }
}
