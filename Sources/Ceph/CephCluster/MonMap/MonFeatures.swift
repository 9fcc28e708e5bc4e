import CephCommon
import CephEncoding

/// `mon_feature_t`: the features that all monitors of a quorum support, kept in the monmap (src/mon/mon_types.h).
public struct MonFeatures: OptionSet, Hashable, Sendable {
    public let rawValue: UInt64
    public init(rawValue: UInt64) { self.rawValue = rawValue }

    public static let kraken = MonFeatures(rawValue: 1 << 0)
    public static let luminous = MonFeatures(rawValue: 1 << 1)
    public static let mimic = MonFeatures(rawValue: 1 << 2)
    public static let osdMapPrune = MonFeatures(rawValue: 1 << 3)
    public static let nautilus = MonFeatures(rawValue: 1 << 4)
    public static let octopus = MonFeatures(rawValue: 1 << 5)
    public static let pacific = MonFeatures(rawValue: 1 << 6)
    public static let electorPinging = MonFeatures(rawValue: 1 << 7)
    public static let quincy = MonFeatures(rawValue: 1 << 8)
    public static let reef = MonFeatures(rawValue: 1 << 9)
    public static let squid = MonFeatures(rawValue: 1 << 10)
    public static let tentacle = MonFeatures(rawValue: 1 << 11)
    public static let umbrella = MonFeatures(rawValue: 1 << 12)
    /// AES-256 keys for cephx.
    public static let cephxAES256K = MonFeatures(rawValue: 1 << 31)
    /// NVMe-oF gateways send differential beacons.
    public static let nvmeofBeaconDiff = MonFeatures(rawValue: 1 << 32)
    public static let reserved = MonFeatures(rawValue: 1 << 63)

    /// The features that a 16.2 monitor supports.
    public static let supported: MonFeatures = [
        .kraken, .luminous, .mimic, .osdMapPrune, .nautilus, .octopus, .pacific, .electorPinging,
    ]
    /// The features that a release's monitor supports, from 16.2 on.
    public static func supported(by release: CephRelease) -> MonFeatures {
        let additions: [(CephRelease, MonFeatures)] = [
            (.quincy, .quincy), (.reef, .reef), (.squid, .squid),
            (.tentacle, [.tentacle, .cephxAES256K, .nvmeofBeaconDiff]), (.umbrella, .umbrella),
        ]
        return additions.reduce(supported) { $1.0 <= release ? $0.union($1.1) : $0 }
    }
    /// The features that came with 19.2.6 and 20.2.4. Earlier monitors of those releases cannot open a store that has them.
    package static let ofPointReleases: MonFeatures = [.cephxAES256K, .nvmeofBeaconDiff]
    /// The part of ``ofPointReleases`` that a version of Ceph has, such as `[19, 2, 6]`.
    package static func backported(to version: [Int]) -> MonFeatures {
        guard version.lexicographicallyPrecedes([20, 2, 4]) else { return ofPointReleases }
        return version.first == 19 && !version.lexicographicallyPrecedes([19, 2, 6]) ? .cephxAES256K : []
    }

    private static let names: [(MonFeatures, String)] = [
        (.kraken, "kraken"), (.luminous, "luminous"), (.mimic, "mimic"), (.osdMapPrune, "osdmap-prune"),
        (.nautilus, "nautilus"), (.octopus, "octopus"), (.pacific, "pacific"),
        (.electorPinging, "elector-pinging"), (.quincy, "quincy"), (.reef, "reef"), (.squid, "squid"),
        (.tentacle, "tentacle"), (.umbrella, "umbrella"), (.cephxAES256K, "cephx_auth_aes256k"),
        (.nvmeofBeaconDiff, "nvmeof_beacon_diff"), (.reserved, "reserved"),
    ]

    /// The feature of that name; nil for any other text.
    public init?(name: some StringProtocol) {
        guard let known = Self.names.first(where: { $0.1 == name }) else { return nil }
        self = known.0
    }

    /// The individual features in the set, lowest bit first.
    public var each: [MonFeatures] {
        (0..<64).map { MonFeatures(rawValue: 1 << UInt64($0)) }.filter { contains($0) }
    }

    /// The names of ``each``, `unknown` for a bit without one.
    public var names: [String] {
        each.map { feature in Self.names.first { $0.0 == feature }?.1 ?? "unknown" }
    }

    /// `[kraken,luminous]`, `[none]`; with values `[kraken(1),luminous(2)]`.
    public func listed(withValues: Bool = false) -> String {
        let parts = zip(names, each).map { withValues ? "\($0)(\($1.rawValue))" : $0 }
        return "[" + (parts.isEmpty ? "none" : parts.joined(separator: ",")) + "]"
    }

    /// The release that the features of a quorum imply (`infer_ceph_release_from_mon_features`).
    public var impliedRelease: CephRelease {
        let releases: [(MonFeatures, CephRelease)] = [
            (.umbrella, .umbrella), (.tentacle, .tentacle), (.squid, .squid), (.reef, .reef),
            (.quincy, .quincy),
            (.pacific, .pacific), (.octopus, .octopus), (.nautilus, .nautilus), (.mimic, .mimic),
            (.luminous, .luminous), (.kraken, .kraken),
        ]
        return releases.first { contains($0.0) }?.1 ?? .unknown
    }

    /// Dumps the features as an array of names.
    func dump(_ name: String, to formatter: inout CephFormatter) {
        formatter.array(name) { for feature in names { $0.stream("bit_flag", feature) } }
    }
}

extension MonFeatures: CephCodable {
    public init(from decoder: inout CephDecoder) throws {
        self = try decoder.versioned(upTo: 1) { _, body in
            MonFeatures(rawValue: try body.decode("features"))
        }
    }

    public func encode(into encoder: inout CephEncoder) {
        encoder.versioned(1, compatible: 1) { $0.integer(rawValue) }
    }
}

extension MonFeatures: CustomStringConvertible {
    public var description: String { "mon_feature_t(\(listed()))" }
}
