/// Tracks how long other monitors may hold leases that depend on this monitor's messages. A new leader commits
/// nothing until the promises of all its voters have expired.
///
/// The `monLease` parameters are the current value of `mon_lease`.
struct LeasePromise {
    private var end = Duration.zero
    private var longestPromised = Duration.zero
    /// When this process first read the store.
    private var loaded: Duration?

    mutating func storeLoaded(at now: Duration) { loaded = loaded ?? now }

    /// Records a message on which leases depend.
    /// - Parameter length: the lease duration; nil if none was stated, in which case clock skew may prolong
    ///   the lease.
    mutating func extend(by length: Duration?, at now: Duration, monLease: Duration) {
        end = max(end, now + (length ?? monLease * 2))
        longestPromised = max(longestPromised, length ?? monLease)
    }

    /// The longest lease that any monitor may hold.
    func longestLease(monLease: Duration) -> Duration { max(longestPromised, monLease) }

    func remaining(at now: Duration, monLease: Duration) -> Duration {
        // Promises are not stored, so assume that the previous process acknowledged a lease just before this
        // start.
        let end = max(end, (loaded ?? .zero) + monLease)
        return min(max(end - now, .zero), longestLease(monLease: monLease))
    }
}
