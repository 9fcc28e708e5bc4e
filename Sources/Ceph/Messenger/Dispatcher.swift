import CephMessages

/// The receiver of a messenger's messages. Its methods are called on the event loop of the connection's socket,
/// serially for each connection, and must not block.
package protocol Dispatcher: Sendable {
    /// A session has opened, or has reopened after a reset or a broken socket.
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
    package func interrupted(_ connection: Connection) {}
    package func failed(_ connection: Connection, _ reason: String) {}
}

/// The reason for a reset.
package enum ResetKind: Hashable, Sendable {
    /// A lossy connection has ended, and its queued messages are lost (`ms_handle_reset`).
    case lossy
    /// The peer has lost the session. Queued messages are lost, but the connection continues
    /// (`ms_handle_remote_reset`).
    case remote
    /// Nothing listens at the address. More attempts follow until ``Connection/markDown()``
    /// (`ms_handle_refused`).
    case refused
    /// One side refused the other's authentication. More attempts follow until ``Connection/markDown()``.
    case authenticationFailed(errno: Int32)
}
