/// How a client obtained its global id (`global_id_status_t`, src/auth/AuthServiceHandler.h).
///
/// A global id identifies a client, for example in blocklists, so no client may take another's. A reconnecting client
/// presents the ticket issued with its id. Clients before 16.2.1 may omit that ticket.
package enum GlobalIDStatus: String, Hashable, Sendable {
    /// No check applies: ``AuthMethod/none``, and connections between monitors.
    case none
    /// Newly assigned; the client has not authenticated yet.
    case newPending = "new_pending"
    /// Newly assigned to a client that will present its ticket on reconnect.
    case newOK = "new_ok"
    /// Newly assigned to a client that might not present its ticket on reconnect.
    case newNotExposed = "new_not_exposed"
    /// The client claims an earlier id, which is not verified yet.
    case reclaimPending = "reclaim_pending"
    /// The client reclaimed its id with a valid ticket.
    case reclaimOK = "reclaim_ok"
    /// The client reclaimed an id without proof, and the monitor allowed it.
    case reclaimInsecure = "reclaim_insecure"

    /// Whether the monitor closes the connection at the first message other than `MMonGetMap`. The client
    /// must then reconnect, which shows whether it presents its old ticket (`Monitor::dispatch_op`).
    package func mustReconnect(under policy: AuthPolicy) -> Bool {
        self == .newNotExposed && policy.exposesInsecureReclaim
    }
}
