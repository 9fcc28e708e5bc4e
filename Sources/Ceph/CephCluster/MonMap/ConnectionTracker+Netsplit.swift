import CephEncoding

extension ConnectionTracker {
    /// Pairs of monitors that cannot reach each other, though others reach both (`get_netsplit`); the lower rank first.
    /// - Parameter down: monitors that are not running. They are left out of all pairs.
    public func separatedPairs(without down: Set<Int32>) -> [(Int32, Int32)] {
        var links: Set<Link> = []
        var reached: CephSet<Int32> = []
        for (reporter, report) in reports where reporter >= 0 && !down.contains(reporter) {
            for (peer, isAlive) in report.current where isAlive && peer >= 0 && !down.contains(peer) {
                links.insert(Link(reporter, peer))
                reached.insert(peer)
            }
        }
        return reached.flatMap { first in
            reached.filter { $0 > first && !links.contains(Link(first, $0)) }.map { (first, $0) }
        }
    }

    /// An unordered pair of ranks; either of them may have reported it.
    private struct Link: Hashable {
        let low: Int32
        let high: Int32

        init(_ one: Int32, _ other: Int32) { (low, high) = (min(one, other), max(one, other)) }
    }
}
