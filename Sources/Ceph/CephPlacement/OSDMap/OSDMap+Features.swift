import CephEncoding

extension OSDMap {
    /// The features that a program of this type needs in order to use the map (`OSDMap::get_features`), and the mask of
    /// all features that the result can have.
    public func requiredFeatures(of type: EntityType) -> (features: CephFeatures, mask: CephFeatures) {
        var features = crush.requiredFeatures
        var mask = CephFeatures.crush
        if !pgUpmap.isEmpty || !pgUpmapItems.isEmpty { features.formUnion(.osdMapPGUpmap) }
        if !pgUpmapPrimaries.isEmpty { features.formUnion(.serverReef) }
        for (_, pool) in pools {
            if pool.flags.contains(.hashPSPool) { features.formUnion(.osdHashPsPool) }
            if !pool.tiers.isEmpty || pool.isTier { features.formUnion(.osdCachePool) }
            if let rule = ruleNumber(of: pool).flatMap(crush.rule(_:)) {
                features.formUnion(rule.requiredFeatures)
            }
        }
        if osdPrimaryAffinities.prefix(Int(max(maxOSD, 0))).contains(where: {
            $0 != OSDWeight.defaultPrimaryAffinity
        }) {
            features.formUnion(.osdPrimaryAffinity)
        }
        mask.formUnion([
            .serverReef, .osdMapPGUpmap, .osdHashPsPool, .osdCachePool, .osdPrimaryAffinity, .cephxV2,
        ])
        if type == .osd {
            if requireOSDRelease >= .jewel { features.formUnion(.serverJewel) }
            if requireOSDRelease >= .kraken { features.formUnion([.serverKraken, .msgAddr2]) }
            mask.formUnion([.serverJewel, .serverKraken, .msgAddr2])
            if stretchModeEnabled {
                features.formUnion(.stretchMode)
                mask.formUnion(.stretchMode)
            }
        }
        // Require cephx v2 signatures from all peers, or at least from OSDs that are known to support them.
        if requireMinCompatClient >= .nautilus || (requireOSDRelease >= .nautilus && type == .osd) {
            features.formUnion(.cephxV2)
        }
        return (features, mask)
    }

    /// The oldest release whose clients can use this map (`get_min_compat_client`).
    public var minCompatClient: CephRelease {
        let features = requiredFeatures(of: .client).features
        func needs(_ feature: CephFeatures) -> Bool { features.contains(feature) }
        if needs(.crushMSR) { return .squid }
        if needs(.serverReef) { return .reef }
        if needs(.osdMapPGUpmap) || needs(.crushChooseArgs) { return .luminous }
        if needs(.crushTunables5) { return .jewel }
        if needs(.crushV4) { return .hammer }
        if needs(.osdPrimaryAffinity) || needs(.crushTunables3) || needs(.osdCachePool) { return .firefly }
        if needs(.crushTunables2) || needs(.osdHashPsPool) { return .dumpling }
        return .argonaut
    }

    /// All features that change how maps and incrementals are written (`SIGNIFICANT_FEATURES`).
    public static let significantFeatures: CephFeatures = [
        .pgID64, .pgPool3, .osdEnc, .osdMapEnc, .osdPoolResend, .newOSDOpEncoding, .msgAddr2, .crushTunables5,
        .crushChooseArgs, .serverLuminous, .serverMimic, .serverNautilus, .serverOctopus, .serverReef,
        .serverTentacle, .serverUmbrella,
    ]

    /// The features with which monitors encode this map. They follow from the required OSD release, so that every
    /// program produces the same bytes (`get_encoding_features`).
    public var encodingFeatures: CephFeatures {
        // A feature's mask includes shared incarnation bits, so use only the bit that identifies the release.
        func bit(_ number: UInt64) -> CephFeatures { CephFeatures(rawValue: 1 << number) }
        var features = Self.significantFeatures
        if requireOSDRelease < .umbrella { features.subtract(bit(52)) }
        if requireOSDRelease < .tentacle { features.subtract(bit(50)) }
        if requireOSDRelease < .reef { features.subtract(bit(31)) }
        if requireOSDRelease < .octopus { features.subtract(bit(16)) }
        if requireOSDRelease < .nautilus { features.subtract(bit(2)) }
        if requireOSDRelease < .mimic { features.subtract(bit(28)) }
        if requireOSDRelease < .luminous { features.subtract(bit(21)) }
        if requireOSDRelease < .kraken { features.subtract([bit(14), .msgAddr2]) }
        if requireOSDRelease < .jewel { features.subtract([bit(57), .newOSDOpEncoding, .crushTunables5]) }
        return features
    }

    /// The CRUSH rule of a pool. Since quincy, the pool gives the rule's number. Before, it gives a ruleset,
    /// and the rule is the first one that matches that set and the pool's type and size.
    public func ruleNumber(of pool: PGPool) -> Int? {
        let number = Int(pool.crushRule)
        guard requireOSDRelease < .quincy else { return crush.rule(number) == nil ? nil : number }
        return crush.findRule(ruleset: number, type: pool.type, size: Int(pool.size))
    }

    /// The features common to all OSDs that are up; empty if no OSD is up.
    public var upOSDFeatures: CephFeatures {
        let all = osdNumbers.lazy.filter(isUp).map { osdXInfos.element($0, default: OSDXInfo()).features }
            .filter { $0 != 0 }
        guard let first = all.first else { return [] }
        return CephFeatures(rawValue: all.reduce(first, &))
    }
}
