/// The number of requests for which a service's next version waits.
///
/// A busy client sends its next change as soon as it has a reply. If each round began as soon as the previous
/// one ended, such clients would split into batches that alternate, and each batch would cost messages,
/// wake-ups and a sync on every member. A version therefore waits until as many requests have arrived as were
/// in flight when the previous version was committed. It waits no longer than that round took, and a single
/// client never waits.
struct ExpectedRequests {
    /// The largest batch to wait for. It amortizes a round well enough, and with more clients, alternating
    /// batches let CPU work overlap with disk writes.
    static let most = 64
    /// The wait is capped, so that one disk stall does not delay the next version too.
    static let longestWait = Duration.milliseconds(50)

    private var count = 0
    private var deadline = Duration.zero

    /// Records a committed version.
    /// - Parameters:
    ///   - round: the time from proposal to commit.
    ///   - answered: the number of requests in the version.
    ///   - waiting: the number of requests that arrived during the round.
    mutating func committed(at now: Duration, after round: Duration, answered: Int, waiting: Int) {
        count = min(answered + waiting, Self.most)
        deadline = now + min(round, Self.longestWait)
    }

    /// How much longer the next version waits, if it has `present` requests.
    func wait(at now: Duration, present: Int) -> Duration {
        present < count ? max(deadline - now, .zero) : .zero
    }
}
