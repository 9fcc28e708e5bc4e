import CephCluster

/// Compares the members' results over a whole scrub, and decides whose stores are provably wrong.
struct ScrubTally {
    /// The size of a majority of the monmap.
    private let majority: Int
    /// The ranks whose results differed from the most common result, in any part.
    private(set) var outliers: Set<Int> = []
    /// Whether a majority of the monmap agreed on every part.
    private var isClear = true

    init(majority: Int) { self.majority = majority }

    /// Adds the results of one part, by rank. Without a majority, every member is suspect.
    mutating func add(_ results: [Int: ScrubResult]) {
        let groups = Dictionary(grouping: results.keys) { results[$0] }
        guard groups.count > 1 else { return }
        let agreeing = groups.values.first { $0.count >= majority }
        isClear = isClear && agreeing != nil
        outliers.formUnion(Set(results.keys).subtracting(agreeing ?? []))
    }

    /// The outliers that may discard their stores: none, unless the other members still are a majority.
    func repairable(in quorum: Set<Int>) -> Set<Int> {
        isClear && quorum.subtracting(outliers).count >= majority ? outliers : []
    }
}
