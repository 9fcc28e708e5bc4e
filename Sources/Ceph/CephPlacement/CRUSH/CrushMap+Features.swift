import CephEncoding

// The features that a program needs in order to use a map (`CrushWrapper::has_v2_rules` and related functions; the bits
// are put together in `OSDMap::get_features`).

extension CrushRule {
    private func uses(_ operations: Operation...) -> Bool {
        steps.contains { operations.contains($0.operation) }
    }

    /// Whether the rule has indep steps or sets retry counts.
    public var isV2: Bool {
        uses(.chooseIndep, .chooseLeafIndep, .setChooseTries, .setChooseLeafTries)
    }
    /// Whether the rule sets `vary_r`.
    public var isV3: Bool { uses(.setChooseLeafVaryR) }
    /// Whether the rule sets `stable`.
    public var isV5: Bool { uses(.setChooseLeafStable) }

    /// The features that a pool with this rule needs.
    public var requiredFeatures: CephFeatures {
        var features: CephFeatures = []
        if isV2 { features.formUnion(.crushV2) }
        if isV3 { features.formUnion(.crushTunables3) }
        if isV5 { features.formUnion(.crushTunables5) }
        return features
    }
}

extension CrushTunables {
    public var areNonDefaultMSR: Bool {
        msrDescents != Self.defaultMSRTries || msrCollisionTries != Self.defaultMSRTries
    }
    /// Whether the retry counts differ from argonaut's.
    public var areNonDefault: Bool {
        chooseLocalTries != 2 || chooseLocalFallbackTries != 5 || chooseTotalTries != 19
    }
    public var areNonDefault2: Bool { chooseLeafDescendOnce != 0 }
    public var areNonDefault3: Bool { chooseLeafVaryR != 0 }
    public var areNonDefault5: Bool { chooseLeafStable != 0 }
    public var areOptimal: Bool { profile == .jewel }
    public var areLegacy: Bool { profile == .argonaut }
}

extension CrushMap {
    public var hasV2Rules: Bool { rules.contains { $0?.isV2 ?? false } }
    public var hasV3Rules: Bool { rules.contains { $0?.isV3 ?? false } }
    public var hasV5Rules: Bool { rules.contains { $0?.isV5 ?? false } }
    public var hasMSRRules: Bool { rules.contains { $0?.isMultiStep ?? false } }
    /// Whether the map has straw2 buckets.
    public var hasV4Buckets: Bool { existingBuckets.contains { $0.algorithm == .straw2 } }
    public var hasNonStraw2Buckets: Bool { existingBuckets.contains { $0.algorithm != .straw2 } }

    /// Whether the map has weight sets that cannot replace the bucket weights for old readers: sets for
    /// individual pools, sets with several positions, or sets with ids.
    public var hasIncompatibleChooseArgs: Bool {
        guard let first = chooseArgs.first else { return false }
        guard chooseArgs.count == 1, first.key == CrushChooseArgs.defaultIndex else { return true }
        return first.value.buckets.values.contains { $0.weightSets.count != 1 || !$0.ids.isEmpty }
    }

    /// The oldest release whose clients can use the map.
    public var minimumRequiredVersion: String {
        if hasMSRRules || tunables.areNonDefaultMSR { return "squid" }
        if hasV5Rules || tunables.areNonDefault5 { return "jewel" }
        if hasV4Buckets { return "hammer" }
        if tunables.areNonDefault3 { return "firefly" }
        if tunables.areNonDefault2 || tunables.areNonDefault { return "bobtail" }
        return "argonaut"
    }

    /// The features that every client of the map needs; see ``CrushRule/requiredFeatures`` for those of a
    /// pool's rule.
    public var requiredFeatures: CephFeatures {
        var features: CephFeatures = []
        if tunables.areNonDefault { features.formUnion(.crushTunables) }
        if tunables.areNonDefault2 { features.formUnion(.crushTunables2) }
        if tunables.areNonDefault3 { features.formUnion(.crushTunables3) }
        if hasV4Buckets { features.formUnion(.crushV4) }
        if tunables.areNonDefault5 { features.formUnion(.crushTunables5) }
        if hasIncompatibleChooseArgs { features.formUnion(.crushChooseArgs) }
        if hasMSRRules || tunables.areNonDefaultMSR { features.formUnion(.crushMSR) }
        return features
    }
}

extension CephFeatures {
    /// The feature for weight sets, which shares luminous's bit.
    public static let crushChooseArgs = serverLuminous
    /// All bits that depend on the CRUSH map.
    public static let crush: CephFeatures = [
        .crushTunables, .crushTunables2, .crushTunables3, .crushTunables5, .crushV2, .crushV4,
        .crushChooseArgs, .crushMSR,
    ]
}
