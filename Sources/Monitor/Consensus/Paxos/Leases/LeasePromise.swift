/// Tracks how long each other monitor may hold a lease that depends on this monitor's messages. A new leader commits
/// nothing until all such leases of monitors that have not voted have expired.
///
/// Only time and the holder's vote end a lease. What the network reports never does.
struct LeasePromise {
    /// The members of the last quorum that this process joined.
    private var members: Set<String> = []
    /// When the leases of `members` end.
    private var end = Duration.zero
    /// When the leases of the members of earlier quorums end, by name.
    private var formerEnds: [String: Duration] = [:]
    /// When this process first read the store.
    private var firstLoadTime: Duration?

    mutating func storeLoaded(at now: Duration) {
        if firstLoadTime == nil { firstLoadTime = now }
    }

    /// Records a new quorum. Its members have given up their earlier leases by voting.
    mutating func join(_ names: [String]) {
        for name in members { formerEnds[name] = end }
        members = Set(names)
        end = .zero
    }

    /// Records a message on which leases may depend until that time.
    mutating func extend(until time: Duration) { end = max(end, time) }

    /// How much longer the named monitor may hold a lease that depends on this monitor.
    func remaining(for name: String, at now: Duration, monLease: Duration) -> Duration {
        max(leaseEnd(of: name, monLease: monLease) - now, .zero)
    }

    private func leaseEnd(of name: String, monLease: Duration) -> Duration {
        if members.contains(name) { return end }
        if let formerEnd = formerEnds[name] { return formerEnd }
        // Lease promises are not stored, so assume that the previous process acknowledged a lease just before this
        // start.
        return (firstLoadTime ?? .zero) + monLease
    }
}
