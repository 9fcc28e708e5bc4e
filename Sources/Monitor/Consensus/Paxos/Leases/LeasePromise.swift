/// Tracks how long each other monitor may hold a lease that depends on this monitor's messages. A new leader commits
/// nothing until all such leases of monitors that have not voted have expired.
///
/// Only time and the holder's own word end a lease: a vote, or a resignation. What the network reports never does.
struct LeasePromise {
    /// The election epoch of the last quorum that this process joined.
    private(set) var quorumEpoch: UInt32?
    /// The members of that quorum, and when their leases end.
    private var members: Set<String> = []
    private var end = Duration.zero
    /// When the leases of other monitors end.
    private var former: [String: Duration] = [:]
    /// When this process first read the store, and the election epoch that it found.
    private var loaded: (time: Duration, epoch: UInt32)?

    mutating func storeLoaded(at now: Duration, epoch: UInt32) { loaded = loaded ?? (now, epoch) }

    /// Records a new quorum. Its members have given up their earlier leases by voting.
    mutating func join(_ names: [String], epoch: UInt32) {
        for name in members { former[name] = end }
        (members, end, quorumEpoch) = (Set(names), .zero, epoch)
    }

    /// Records a resignation. Returns false if it was delayed until after the monitor had returned.
    mutating func release(_ name: String, lastQuorum: UInt32) -> Bool {
        guard let known = quorumEpoch ?? loaded?.epoch, lastQuorum >= known else { return false }
        members.remove(name)
        former[name] = .zero
        return true
    }

    /// Records a message on which leases may depend until that time.
    mutating func extend(until time: Duration) { end = max(end, time) }

    func remaining(for name: String, at now: Duration, monLease: Duration) -> Duration {
        // Promises are not stored, so assume that the previous process acknowledged a lease just before this
        // start.
        let end = members.contains(name) ? end : former[name] ?? (loaded?.time ?? .zero) + monLease
        return max(end - now, .zero)
    }
}
