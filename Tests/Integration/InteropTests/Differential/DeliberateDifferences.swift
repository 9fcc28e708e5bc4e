import CephEncoding
import TestSupport

/// The entries of `Fixtures/differential/differences.txt` that apply to one release.
struct DeliberateDifferences {
    private let entries: [(subject: Regex<AnyRegexOutput>, divergence: Regex<AnyRegexOutput>)]

    init(release: CephRelease) throws {
        entries = try Fixtures.lines("differential/differences.txt").compactMap { line in
            let fields = line.split(separator: " | ").map(String.init)
            guard (2...3).contains(fields.count) else {
                throw OwnCluster.Failure(description: "differences.txt: not an entry: \(line)")
            }
            guard fields.count == 2 || fields[2].contains(release.name) else { return nil }
            return (try Regex(fields[0]), try Regex(fields[1]))
        }
    }

    func contains(_ divergence: String, of step: DifferentialStep) -> Bool {
        entries.contains {
            step.subject.wholeMatch(of: $0.subject) != nil && divergence.prefixMatch(of: $0.divergence) != nil
        }
    }
}
