/// Counts the consecutive heartbeat intervals in which a peer sent nothing.
///
/// The detector counts intervals rather than elapsed time. A monitor that was itself stalled therefore suspects
/// no peer: its stall counts as one interval.
struct SilenceDetector {
    private var heardInInterval: Set<Int> = []
    private var missedIntervals: [Int: Int] = [:]

    /// Whether every peer sent a message in the last complete interval.
    var areAllAlive: Bool { missedIntervals.isEmpty }

    mutating func heard(from rank: Int) { heardInInterval.insert(rank) }

    /// Ends a heartbeat interval, and returns the peers that have missed at least `limit` intervals.
    mutating func endInterval(watching peers: [Int], limit: Int) -> [Int] {
        for peer in peers {
            missedIntervals[peer] = heardInInterval.contains(peer) ? nil : (missedIntervals[peer] ?? 0) + 1
        }
        heardInInterval = []
        return missedIntervals.filter { $0.value >= limit }.keys.sorted()
    }
}
