import TestSupport
import Testing

/// What users get from a quorum under concurrent commands, late messages, dead daemons and elections:
///
/// - Every pool gets all its PGs, and old maps are trimmed afterwards.
/// - A replaced MDS, manager or gateway is blocklisted in an epoch that its successor waits for.
/// - An acknowledged change is in every store, and a refused one has left no trace in any service.
/// - Bad input delays nobody else by more than one round.
@Suite struct BusyClusterTests {
    @Test func `a busy cluster keeps its promises`() throws {
        var replacedKinds: Set<String> = []
        for seed in Tier.seed..<Tier.seed + Tier.count(8, long: 200) {
            let cluster = try BusyCluster(seed: seed)
            try cluster.pass(seconds: 5, isCalm: true)
            try cluster.pass(seconds: 15, isCalm: false)
            try cluster.finish()
            #expect(cluster.violations.sorted() == [], "seed \(seed)")
            replacedKinds.formUnion(cluster.replacedKinds)
        }
        #expect(replacedKinds == ["MDS", "gateway", "manager"])
    }
}
