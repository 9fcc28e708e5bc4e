import CephEncoding

/// The settings that change CRUSH's choices. Each release appended its new tunables to the encoding.
public struct CrushTunables: Hashable, Sendable {
    public var chooseLocalTries: UInt32
    public var chooseLocalFallbackTries: UInt32
    public var chooseTotalTries: UInt32
    public var chooseLeafDescendOnce: UInt32
    public var chooseLeafVaryR: UInt8
    public var chooseLeafStable: UInt8
    public var strawCalcVersion: UInt8
    /// One bit per algorithm; see ``CrushBucket/Algorithm/bit``.
    public var allowedBucketAlgorithms: UInt32
    /// How often a multi-step retry rule restarts its descent, and retries after a collision. Since squid.
    public var msrDescents = Self.defaultMSRTries
    public var msrCollisionTries = Self.defaultMSRTries

    public static let defaultMSRTries: UInt32 = 100

    /// Uniform, list and straw.
    public static let legacyBucketAlgorithms: UInt32 = 1 << 1 | 1 << 2 | 1 << 4
    /// Uniform, list, straw and straw2.
    public static let hammerBucketAlgorithms: UInt32 = legacyBucketAlgorithms | 1 << 5

    /// A named set of tunables, as accepted by `ceph osd crush tunables`.
    public enum Profile: String, CaseIterable, Sendable {
        case jewel
        case hammer
        case firefly
        case bobtail
        case argonaut
    }

    /// Creates the tunables of a profile. Profiles do not include the straw calculation version.
    public init(_ profile: Profile, strawCalcVersion: UInt8) {
        let isArgonaut = profile == .argonaut
        chooseLocalTries = isArgonaut ? 2 : 0
        chooseLocalFallbackTries = isArgonaut ? 5 : 0
        chooseTotalTries = isArgonaut ? 19 : 50
        chooseLeafDescendOnce = isArgonaut ? 0 : 1
        chooseLeafVaryR = isArgonaut || profile == .bobtail ? 0 : 1
        chooseLeafStable = profile == .jewel ? 1 : 0
        let modern = profile == .jewel || profile == .hammer
        allowedBucketAlgorithms = modern ? Self.hammerBucketAlgorithms : Self.legacyBucketAlgorithms
        self.strawCalcVersion = strawCalcVersion
    }

    /// The tunables of a map that specifies none.
    public static let legacy = CrushTunables(.argonaut, strawCalcVersion: 0)
    /// The tunables of a new map.
    public static let `default` = CrushTunables(.jewel, strawCalcVersion: 1)

    /// The profile that these tunables match, ignoring the straw calculation version.
    public var profile: Profile? {
        Profile.allCases.first { CrushTunables($0, strawCalcVersion: strawCalcVersion) == self }
    }

    public mutating func set(_ profile: Profile) {
        self = CrushTunables(profile, strawCalcVersion: strawCalcVersion)
    }

    /// The default algorithm for new buckets: the best one that is allowed.
    public var defaultBucketAlgorithm: CrushBucket.Algorithm? {
        [.straw2, .straw, .tree, .list, .uniform].first { allowedBucketAlgorithms & $0.bit != 0 }
    }
}

extension CrushTunables {
    /// Decodes the tunables that are present; the others keep their legacy values.
    init(trailing decoder: inout CephDecoder) throws {
        self = .legacy
        guard decoder.remaining > 0 else { return }
        chooseLocalTries = try decoder.decode("choose_local_tries")
        chooseLocalFallbackTries = try decoder.decode("choose_local_fallback_tries")
        chooseTotalTries = try decoder.decode("choose_total_tries")
        guard decoder.remaining > 0 else { return }
        chooseLeafDescendOnce = try decoder.decode("chooseleaf_descend_once")
        guard decoder.remaining > 0 else { return }
        chooseLeafVaryR = try decoder.decode("chooseleaf_vary_r")
        guard decoder.remaining > 0 else { return }
        strawCalcVersion = try decoder.decode("straw_calc_version")
        guard decoder.remaining > 0 else { return }
        allowedBucketAlgorithms = try decoder.decode("allowed_bucket_algs")
        guard decoder.remaining > 0 else { return }
        chooseLeafStable = try decoder.decode("chooseleaf_stable")
    }

    func encode(into encoder: inout CephEncoder) {
        encoder.integer(chooseLocalTries)
        encoder.integer(chooseLocalFallbackTries)
        encoder.integer(chooseTotalTries)
        encoder.integer(chooseLeafDescendOnce)
        encoder.integer(chooseLeafVaryR)
        encoder.integer(strawCalcVersion)
        encoder.integer(allowedBucketAlgorithms)
        if encoder.features.contains(.crushTunables5) { encoder.integer(chooseLeafStable) }
    }
}
