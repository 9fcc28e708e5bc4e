import CephEncoding
import CephMessages

/// A peon's permission to serve reads under Ceph's rule: until a time on the leader's wall clock.
struct PeonLease {
    private var expires = UTime.zero
    /// The monotonic limit, which keeps a clock that is behind from prolonging the lease.
    private var end = Duration.zero

    /// Creates a lease that is never valid.
    init() {}

    init(_ lease: MMonPaxos, at now: Duration) {
        let duration = lease.leaseTimestamp.since(lease.sentTimestamp)
        expires = lease.leaseTimestamp
        end = now + duration
    }

    func isValid(at now: Duration, wallClock: UTime) -> Bool { now < end && wallClock < expires }
}
