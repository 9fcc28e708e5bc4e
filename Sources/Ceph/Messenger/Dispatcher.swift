import CephMessages

/// The receiver of a messenger's messages. Calls come on the event loop of the connection's socket, one after
/// another for each connection. They must not block it.
public protocol Dispatcher: Sendable {
    /// A session is open: a new one, or again after a reset or a broken socket.
    func messengerReady(_ connection: Connection)
    /// A message has arrived.
    /// - Parameter reservation: reserves throttle capacity as long as it is held. A receiver that queues the message
    ///   keeps both together.
    func received(
        _ message: MessageEnvelope, on connection: Connection, reservation: MessageReservation)
    /// A connection has ended or has lost messages.
    func reset(_ connection: Connection, _ kind: ResetKind)
    /// An open session has lost its socket, and resumes over another one when there is something to send.
    func interrupted(_ connection: Connection)
    /// An attempt to connect has failed. More attempts follow until ``Connection/markDown()``.
    func failed(_ connection: Connection, _ reason: String)
}

extension Dispatcher {
    public func interrupted(_ connection: Connection) {}
    public func failed(_ connection: Connection, _ reason: String) {}
}

/// The reason for a reset.
public enum ResetKind: Hashable, Sendable {
    /// A lossy connection has ended, and its queued messages are lost (`ms_handle_reset`).
    case lossy
    /// The peer does not know the session any more. Queued messages are lost, but the connection goes on
    /// (`ms_handle_remote_reset`).
    case remote
    /// Nothing listens at the address. More attempts follow until ``Connection/markDown()``
    /// (`ms_handle_refused`).
    case refused
    /// One side refused the other's authentication. More attempts follow likewise.
    case authenticationFailed(errno: Int32)
}
