import TestSupport
import Testing

struct PairCoverageTests {
    @Test func `the replacement table has only valid rows`() {
        #expect(ReplacementTable.rows.filter { !$0.isValid }.isEmpty)
    }

    @Test func `the replacement table covers every valid pair of values`() {
        let valid = [ClusterSetup(.pacific)]
            .varying(\.release).varying(\.election).varying(\.protocols).varying(\.mode)
            .varying(\.compression).varying(\.checksums).varying(\.authentication).varying(\.family)
            .varying(\.engine).varying(\.size).filter(\.isValid)
        #expect(valid.pairs.symmetricDifference(ReplacementTable.rows.pairs) == [])
    }
}

extension [ClusterSetup] {
    /// Each setup with each value of one setting.
    fileprivate func varying<Value: CaseIterable>(_ setting: WritableKeyPath<ClusterSetup, Value>) -> Self {
        flatMap { setup in
            Value.allCases.map { value in
                var varied = setup
                varied[keyPath: setting] = value
                return varied
            }
        }
    }

    fileprivate var pairs: Set<String> {
        var pairs: Set<String> = []
        for values in map(\.values) {
            for (index, first) in values.enumerated() {
                for second in values[(index + 1)...] { pairs.insert(first + " " + second) }
            }
        }
        return pairs
    }
}
