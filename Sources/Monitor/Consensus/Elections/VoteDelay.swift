/// How much longer than usual a vote waits for a better candidate.
///
/// A better candidate that appears after the vote needs a new epoch. If its link or its disk is slow, it would be just as late
/// in that epoch, and in every later one. So the next vote for the beaten candidate waits. It waits only once, because a vote
/// that is always late keeps its monitor out of the quorum.
struct VoteDelay {
    private var extras: [Int: Duration] = [:]
    private var lastVote: (candidate: Int, undelayed: Duration)?

    func extra(for candidate: Int) -> Duration { extras[candidate] ?? .zero }

    mutating func noteVote(for candidate: Int, at now: Duration) {
        lastVote = (candidate, now - (extras.removeValue(forKey: candidate) ?? .zero))
    }

    /// Records that a better candidate has appeared after the vote.
    /// - Parameter timeout: the election timeout. A candidate must still get the vote in time if no better one appears.
    mutating func noteLateCandidate(at now: Duration, timeout: Duration) {
        guard let lastVote else { return }
        extras[lastVote.candidate] = min((now - lastVote.undelayed) * 2, timeout * 4 / 5)
    }
}
