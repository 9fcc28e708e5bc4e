import Consensus
import MonitorServices

/// The writes that an election keeps from being forwarded. A client's later writes must not overtake them.
struct HeldWrites {
    private struct Entry { weak var request: Request? }

    /// The newest such write of each connection.
    private var newest: [ConnectionID: Entry] = [:]

    func contains(writeOf session: Session) -> Bool {
        !newest.isEmpty && newest[session.connection]?.request?.hasReply == false
    }

    mutating func hold(_ request: Request) {
        let connection = request.session.connection
        if let held = newest[connection]?.request, !held.hasReply, held.received > request.received { return }
        newest[connection] = Entry(request: request)
    }

    mutating func release(_ request: Request) {
        guard !newest.isEmpty, newest[request.session.connection]?.request === request else { return }
        newest[request.session.connection] = nil
    }

    /// Forgets the writes that have ended without being forwarded.
    mutating func removeFinished() { newest = newest.filter { $0.value.request?.hasReply == false } }
}
