/// The requests for which a service's next version waits.
///
/// A busy client sends its next change as soon as it is answered. If a round began as soon as the last one is over, such clients
/// would fall into groups that take turns, and each group would pay for messages, wake-ups and a sync on every member. So a
/// version waits until as many requests have come as were under way when the last one was committed. It waits no longer than that
/// round took, and one client alone never waits.
struct ExpectedRequests {
    /// So many share a round's cost well enough. More of them do better to take turns: processors work while disks do.
    static let most = 64
    /// A disk that has stalled once must not hold up the next version too.
    static let longestWait = Duration.milliseconds(50)

    private var count = 0
    private var deadline = Duration.zero

    /// A version is committed.
    /// - Parameters:
    ///   - round: how long that took from its proposal on.
    ///   - answered: the number of requests that it carried out.
    ///   - waiting: the number of those that came meanwhile.
    mutating func committed(at now: Duration, after round: Duration, answered: Int, waiting: Int) {
        count = min(answered + waiting, Self.most)
        deadline = now + min(round, Self.longestWait)
    }

    /// How much longer the next version waits, if it has `present` requests.
    func wait(at now: Duration, present: Int) -> Duration {
        present < count ? max(deadline - now, .zero) : .zero
    }
}
