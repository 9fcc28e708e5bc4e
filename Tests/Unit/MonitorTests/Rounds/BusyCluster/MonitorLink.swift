import CephEncoding
import CephMessages

@testable import Monitor
@testable import MonitorServices

/// The session of a modelled daemon or client with one monitor of a quorum. It reconnects to the next monitor when it is closed.
final class MonitorLink {
    let addresses: EntityAddressVector
    private let quorum: SteppedQuorum
    private let name: EntityName
    private var rank: Int
    private var session: Session
    private var heard: Int
    /// Counts the sessions. Requests and subscriptions of an earlier session are lost.
    private(set) var generation = 0

    /// - Parameter nonce: distinguishes this process from all others.
    init(_ name: EntityName, nonce: Int, in quorum: SteppedQuorum) {
        self.quorum = quorum
        self.name = name
        addresses = EntityAddressVector("v2:10.1.0.1:6800/\(nonce)") ?? EntityAddressVector()
        rank = nonce % quorum.monitors.count
        session = quorum.connect(name, at: addresses, to: rank)
        heard = quorum.sent.count
    }

    /// The monitor whose maps the peer has.
    var monitor: Monitor { quorum.monitors[rank] }

    func send(_ message: any CephMessage, tid: UInt64 = 1) {
        if session.isClosed {
            rank = (rank + 1) % quorum.monitors.count
            session = quorum.connect(name, at: addresses, to: rank)
            generation += 1
        }
        monitor.receive(MessageEnvelope(message, tid: tid, source: name), on: session.connection)
    }

    /// The messages that have arrived since the last call.
    func receive() -> [MessageEnvelope] {
        defer { heard = quorum.sent.count }
        return quorum.sent[heard...].filter { $0.connection == session.connection }.map(\.message)
    }
}
