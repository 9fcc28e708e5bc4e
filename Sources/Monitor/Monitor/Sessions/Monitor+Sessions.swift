import CephEncoding
import CephMessages
import Consensus
import ConsensusTypes
import MonitorServices

/// The sessions, for the environment and the services.
extension Monitor {
    package var sessions: [ConnectionID: Session] { sessionTable.sessions }

    /// All sessions, oldest first.
    package var sessionsInOrder: [Session] { sessionTable.inOrder }

    /// The addresses that this monitor had before it moved, and the clients that still use them.
    package var formerAddresses: FormerAddresses {
        get { formerAddressKeeper.formerAddresses }
        set { formerAddressKeeper.restore(newValue) }
    }

    package func sessionOpened(_ session: Session) { sessionTable.open(session) }

    package func sessionClosed(_ connection: ConnectionID) { sessionTable.close(connection) }

    /// Closes a session and its connection.
    package func end(_ session: Session) { sessionTable.end(session) }

    var isAtSessionLimit: Bool { sessions.count >= sessionLimit }
}
