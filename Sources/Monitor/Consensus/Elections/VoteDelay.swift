/// How much longer than usual a vote waits for a better candidate.
///
/// A better candidate that appears after the vote needs a new epoch. If its link or its disk is slow, it would be just as late
/// in that epoch, and in every later one.
struct VoteDelay {
    private(set) var extra = Duration.zero
    private var votedAt = Duration.zero

    mutating func noteVote(at now: Duration) { votedAt = now }

    /// Records that a better candidate has appeared after the vote.
    /// - Parameter timeout: the election timeout. A candidate must still get the vote in time if no better one appears.
    mutating func noteLateCandidate(at now: Duration, timeout: Duration) {
        extra = min((extra + now - votedAt) * 2, timeout * 4 / 5)
    }
}
