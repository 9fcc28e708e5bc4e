import Foundation
import Testing

/// The extent of a test run, from `TEST_TIER`. Each tier includes the lower ones.
package enum Tier: Comparable, CaseIterable, Sendable {
    case quick
    /// The tests that take long, but need no Ceph.
    case slow
    /// The tests that need Ceph, or another program that `tools/setup --tests` installs.
    case ceph
    /// The long variant of every test.
    case all

    package static let current = setting("TEST_TIER") { name in allCases.first { "\($0)" == name } } ?? .quick
    /// The first seed of the tests that can vary it, from `TEST_SEED`.
    package static let seed = setting("TEST_SEED") { UInt64($0) } ?? 1
    private static let scale = setting("TEST_SCALE") { Double($0) } ?? 1

    /// A number of rounds, inputs or seconds. In the tier `all` it is `long` times `TEST_SCALE`, but at least `usual`.
    package static func count<Count: BinaryInteger>(_ usual: Count, long: Count) -> Count {
        current == .all ? max(usual, Count(Double(long) * scale)) : usual
    }

    private static func setting<Value>(_ name: String, _ parse: (String) -> Value?) -> Value? {
        guard let text = ProcessInfo.processInfo.environment[name] else { return nil }
        guard let value = parse(text) else { fatalError("invalid \(name) '\(text)'; see docs/testing.md") }
        return value
    }
}

extension Trait where Self == ConditionTrait {
    /// Skips a test in the lower tiers.
    package static func tier(_ lowest: Tier) -> Self {
        let reason = lowest == .ceph ? "needs Ceph or other test programs" : "takes long"
        return .enabled(
            if: Tier.current >= lowest, Comment(rawValue: "\(reason); runs with TEST_TIER=\(lowest)"))
    }
}
