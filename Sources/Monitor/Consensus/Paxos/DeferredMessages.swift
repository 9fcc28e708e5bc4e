import CephMessages

/// The leader's messages that a peon cannot handle yet.
struct DeferredMessages {
    typealias Entry = (message: MMonPaxos, rank: Int)

    private static let earlyLimit = 16

    /// Messages that arrived during a write, in order.
    private var held: [Entry] = []
    /// Messages that depend on a commit which has not arrived. They are rare, because connections preserve order.
    private var early: [Entry] = []

    var hasHeld: Bool { !held.isEmpty }

    mutating func holdUntilWritten(_ message: MMonPaxos, from rank: Int) { held.append((message, rank)) }

    mutating func holdUntilCommit(_ message: MMonPaxos, from rank: Int) {
        if early.count < Self.earlyLimit { early.append((message, rank)) }
    }

    /// Queues the early messages for another attempt.
    mutating func versionCommitted() {
        held.append(contentsOf: early)
        early = []
    }

    mutating func nextHeld() -> Entry? { held.isEmpty ? nil : held.removeFirst() }
}
