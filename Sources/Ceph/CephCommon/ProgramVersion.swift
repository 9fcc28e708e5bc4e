import CephEncoding

/// The version string of a Ceph program: `ceph version 18.2.7 (6b0e…) reef (stable)`.
package struct ProgramVersion: Hashable, Sendable {
    package var pretty: String

    package init(pretty: String) { self.pretty = pretty }

    /// The version number, such as `18.2.7`.
    package var short: String { word(2) }
    package var commit: String { String(word(3).drop { $0 == "(" }.prefix { $0 != ")" }) }
    /// The release that the string names.
    package var release: CephRelease { CephRelease(name: word(4)) ?? .unknown }
    /// The release type, such as `stable`.
    package var type: String { String(word(5).filter { $0 != "(" && $0 != ")" }) }
    /// The components of the version number, such as `[18, 2, 7]`, for comparison.
    package var numbers: [Int] { short.split { !$0.isNumber }.map { Int($0) ?? 0 } }

    /// The number of the point release, such as the 7 of 18.2.7.
    package var point: Int { numbers.dropFirst(2).first ?? 0 }
    /// Whether the number has a suffix, as in `19.2.1-222.el9cp`. Such a build may have features of later releases.
    package var isVendorBuild: Bool { numbers.count > 3 }

    package func isOlder(than other: ProgramVersion) -> Bool {
        numbers.lexicographicallyPrecedes(other.numbers)
    }

    /// The newest version of each branch that this program was compared with, in the way that docs/releases.md describes.
    package static let newestCompared = [
        [16, 2, 15], [17, 2, 9], [18, 2, 8], [19, 2, 9], [20, 2, 6], [21, 2, 2],
    ]

    /// Whether this version is newer than the one compared on its branch. A vendor's suffix does not count.
    package var isUncompared: Bool {
        let own = numbers.prefix(3)
        let compared = Self.newestCompared.last { $0[0] <= own.first ?? 0 }
        return compared?.lexicographicallyPrecedes(own) ?? false
    }

    private func word(_ index: Int) -> String {
        pretty.split(separator: " ").dropFirst(index).first.map(String.init) ?? ""
    }

    /// The version to report for a release if no ceph-mon in the cluster has reported one.
    package static func typical(of release: CephRelease) -> ProgramVersion {
        let (number, commit): (String, String) =
            switch release {
            case ...CephRelease.pacific: (MonitorVersion.short, MonitorVersion.commit)
            case .quincy: ("17.2.9", "69bf48f20731a4b0d742613f6c6335ccb54dd217")
            case .reef: ("18.2.7", "6b0e988052ec84cf2d4a54ff9bbbc5e720b621ad")
            case .squid: ("19.2.3", "c92aebb279828e9c3c1f5d24613efca272649e62")
            case .tentacle: ("20.2.4", "7f793731f1b39eb4f465e960113d2363c311b964")
            default: ("21.2.2", "8d786039e2c281d4fabce0ca5097a5873a169fc7")
            }
        return ProgramVersion(number: number, commit: commit, release: release)
    }

    /// The version string of a daemon.
    package init(number: String, commit: String, release: CephRelease, type: String = "stable") {
        // Since Ceph 20 the string includes the build type, which is the same for all published builds.
        let kind = release >= .tentacle ? "\(type) - RelWithDebInfo" : type
        self.init(pretty: "ceph version \(number) (\(commit)) \(release) (\(kind))")
    }
}

/// The Ceph version that is reported when no cluster is known.
package enum MonitorVersion {
    package static let short = "16.2.15"
    package static let commit = "618f440892089921c3e944a991122ddc44e60516"
    package static let release = "pacific"
    package static let releaseType = "stable"
    /// The Ceph version as `ceph --version` prints it.
    package static let pretty = "ceph version \(short) (\(commit)) \(release) (\(releaseType))"
}
