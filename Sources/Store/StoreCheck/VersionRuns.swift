import CephTypes
import MonitorStore

/// A set of version numbers. No operation iterates over a numeric range, because a corrupt counter may be
/// 2^64 - 1.
package struct VersionRuns {
    /// The versions in ascending order, without duplicates.
    let versions: [UInt64]
    /// The versions as contiguous ranges.
    let runs: [ClosedRange<UInt64>]

    package init(_ versions: some Sequence<UInt64>) {
        self.versions = versions.sorted()
        var runs: [ClosedRange<UInt64>] = []
        for version in self.versions {
            if let last = runs.last, last.upperBound &+ 1 == version {
                runs[runs.count - 1] = last.lowerBound...version
            } else {
                runs.append(version...version)
            }
        }
        self.runs = runs
    }

    var isEmpty: Bool { versions.isEmpty }
    var first: UInt64? { versions.first }
    var last: UInt64? { versions.last }

    /// The number of runs that begin at or below `version`.
    private func rank(of version: UInt64) -> Int {
        var (low, high) = (0, runs.count)
        while low < high {
            let middle = (low + high) / 2
            if runs[middle].lowerBound <= version { low = middle + 1 } else { high = middle }
        }
        return low
    }

    package func run(containing version: UInt64) -> ClosedRange<UInt64>? {
        runs[..<rank(of: version)].last.flatMap { $0.contains(version) ? $0 : nil }
    }

    func contains(_ version: UInt64) -> Bool { run(containing: version) != nil }

    /// The newest version that is not above `version`.
    func newest(upTo version: UInt64) -> UInt64? {
        runs[..<rank(of: version)].last.map { min($0.upperBound, version) }
    }

    /// Returns the versions within a range, as contiguous ranges.
    func parts(of range: ClosedRange<UInt64>) -> [ClosedRange<UInt64>] {
        runs.filter { $0.overlaps(range) }.map { $0.clamped(to: range) }
    }

    /// The missing versions between the oldest and the newest existing ones of a range.
    func holes(in range: ClosedRange<UInt64>) -> [ClosedRange<UInt64>] {
        let parts = parts(of: range)
        return zip(parts, parts.dropFirst()).map { $0.upperBound + 1...$1.lowerBound - 1 }
    }
}

extension ClosedRange<UInt64> {
    /// The range as text, such as `7` or `7…12`.
    var text: String { lowerBound == upperBound ? "\(lowerBound)" : "\(lowerBound)…\(upperBound)" }
    var isOne: Bool { lowerBound == upperBound }
}

/// Parses a version key in Ceph's format: digits only, with no leading zero.
package func versionNumber(_ key: some StringProtocol) -> UInt64? {
    guard key.utf8.allSatisfy({ (0x30...0x39).contains($0) }), let number = UInt64(key) else { return nil }
    return key.utf8.first == 0x30 && key.utf8.count > 1 ? nil : number
}

/// The number of a version or of a full map, by its key; nil for other keys.
package func versionNumber(of key: StoreKey) -> UInt64? {
    key.prefix == StorePrefix.configKeys ? nil : versionNumber(key.key) ?? fullNumber(key.key)
}

/// The number of a `full_N` key.
package func fullNumber(_ key: String) -> UInt64? {
    key.hasPrefix(StoreKeyName.fullStem) ? versionNumber(key.dropFirst(StoreKeyName.fullStem.count)) : nil
}
