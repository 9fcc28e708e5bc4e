import CephCluster
import CephEncoding

/// Finds the times before elections for which the cluster log does not show a quorum.
///
/// Monitors that are all stopped log nothing, so a quorum is known only up to its last commit. The lines that daemons
/// write meanwhile are committed with or after the next election, and are no evidence.
package struct QuorumEvidence {
    /// An election that follows a commit within this many seconds ends the quorum itself.
    private static let longestPause = 15.0
    private static let most = 500

    /// In seconds since 1970, oldest first.
    package private(set) var unobserved: [ClosedRange<Double>] = []
    /// The newest line of the last commit.
    private var confirmed: Double?
    private var lastWin = 0.0
    private var isElecting = false

    package init() {}

    /// - Parameter lines: the lines that were committed together.
    package mutating func add(_ lines: [LogEntry]) {
        for line in lines.filter({ $0.name.type == .mon }).sorted(by: { $0.stamp < $1.stamp }) {
            let time = line.stamp.inSeconds
            let isWin = line.message.contains(" is new leader, mons ")
            // Calls for the election that has just ended arrive late, and clocks differ.
            guard isWin || line.message.hasSuffix(" calling monitor election") && time > lastWin + 1 else {
                continue
            }
            if !isElecting, let confirmed, time - max(confirmed, lastWin) > Self.longestPause {
                unobserved = unobserved.suffix(Self.most - 1) + [max(confirmed, lastWin)...time]
            }
            isElecting = !isWin
            if isWin { lastWin = time }
        }
        confirmed = lines.map(\.stamp).max()?.inSeconds ?? confirmed
    }
}
