/// The peers that have announced that a slow sync delays their part in an election.
struct SlowVoters {
    private var announcements: [Int: (arrival: Duration, allowance: Duration)] = [:]

    mutating func expect(_ rank: Int, within allowance: Duration, at now: Duration) {
        announcements[rank] = (now, allowance)
    }

    /// When the last of the votes that are still expected is due.
    func votesDue(where isExpected: (Int) -> Bool) -> Duration {
        announcements.filter { isExpected($0.key) }.values.map { $0.arrival + $0.allowance }.max() ?? .zero
    }

    /// When a quorum with these peers should be active. Its recovery takes as many syncs as its election, and a round.
    var quorumDue: Duration { announcements.values.map { $0.arrival + $0.allowance * 3 }.max() ?? .zero }
}
