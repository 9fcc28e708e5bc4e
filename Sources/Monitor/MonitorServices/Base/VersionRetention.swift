import CephCluster

/// The number of newest versions that a trim leaves.
package struct KeptVersions: Sendable {
    package let count: UInt64
    /// The option that sets the number, if there is one.
    package let option: IntOption?

    init(_ count: UInt64) {
        self.count = count
        option = nil
    }

    package init(_ option: IntOption, in options: MonitorOptions) {
        count = options.int(option)
        self.option = option
    }

    /// The oldest version that stays; 0 if all do.
    package func oldest(upTo last: UInt64) -> UInt64 { last > count ? last - count : 0 }
}

/// The versions that a service or Paxos has, and those that it no longer needs.
package struct VersionRetention: Sendable {
    /// The prefix in the store.
    package let name: String
    package let first: UInt64
    package let last: UInt64
    /// Nil if the versions are never trimmed.
    package let kept: KeptVersions?
    /// The oldest version to keep; 0 to trim nothing.
    package let target: UInt64
    /// A trim waits until it can erase this many versions.
    package let smallestTrim: UInt64

    package init(
        name: String, first: UInt64, last: UInt64, kept: KeptVersions?, target: UInt64, smallestTrim: UInt64
    ) {
        self.name = name
        self.first = first
        self.last = last
        self.kept = kept
        self.target = target
        self.smallestTrim = smallestTrim
    }

    /// The versions that a trim may erase.
    package var unneeded: Range<UInt64> { first..<max(first, target) }

    package var isTrimDue: Bool { target > first && target - first >= smallestTrim }
}
