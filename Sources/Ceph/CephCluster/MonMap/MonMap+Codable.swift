import CephCommon
import CephEncoding

extension MonMap: CephRecord, TailKeeping {
    public static let cephTypeName = "MonMap"

    /// Version 1 (before 0.20) has a list of addresses. Version 2 adds names, 3 an envelope, 4 features, 5
    /// ``MonInfo``, 6 explicit ranks, 7 the minimum release, 8 election strategies, 9 stretch mode and 10
    /// ciphers.
    public init(from decoder: inout CephDecoder) throws {
        self = try decoder.versioned16(
            upTo: Self.versions.newest, envelopeSince: 3, named: Self.cephTypeName
        ) { version, body in
            var map = MonMap()
            try map.decodeBody(version, &body)
            return map
        }
    }

    private mutating func decodeBody(_ version: UInt8, _ body: inout CephDecoder) throws {
        fsid = try body.decode("fsid")
        epoch = try body.decode("epoch")
        let legacy = try Self.legacyAddresses(version, &body)
        lastChanged = try body.decode("last_changed")
        created = try body.decode("created")
        if version >= 4 {
            persistentFeatures = try body.decode("persistent_features")
            optionalFeatures = try body.decode("optional_features")
        }
        if version < 5 {
            for (name, address) in legacy {
                monitors[name] = MonInfo(name: name, publicAddresses: EntityAddressVector([address]))
            }
        } else {
            monitors = try body.decode("mon_info")
        }
        if version < 6 { calculateLegacyRanks() } else { ranks = try body.decode("ranks") }
        minMonRelease =
            version >= 7 ? try body.decode("min_mon_release") : persistentFeatures.impliedRelease
        if version >= 8 {
            removedRanks = try body.decode("removed_ranks")
            strategy = ElectionStrategy(rawValue: try body.decode("strategy"))
            disallowedLeaders = try body.decode("disallowed_leaders")
        }
        if version >= 9 {
            stretchModeEnabled = try body.decode("stretch_mode_enabled")
            tiebreakerMonitor = try body.decode("tiebreaker_mon")
            stretchMarkedDownMonitors = try body.decode("stretch_marked_down_mons")
        }
        if version >= 10 { ciphers = try CipherSettings(from: &body) }
    }

    private static func legacyAddresses(
        _ version: UInt8, _ body: inout CephDecoder
    ) throws -> CephMap<String, EntityAddress> {
        if version >= 6 { return [:] }
        if version >= 2 { return try body.decode("mon_addr") }
        let instances: [Pair<EntityName, EntityAddress>] = try body.decode("mon_inst")
        var addresses: CephMap<String, EntityAddress> = [:]
        for (index, instance) in instances.enumerated() {
            // Ceph named each monitor with the character `'0' + index`, even for indexes above 9.
            let name = String(cephBytes: [UInt8(truncatingIfNeeded: 48 + index)])
            addresses[name] = instance.second
        }
        return addresses
    }

    private static let versions: RecordVersions = [.nautilus: 7, .pacific: 9, .tentacle: 10]

    /// Readers without `MONNAMES`, `MONENC` or nautilus get older encodings.
    public func encode(into encoder: inout CephEncoder) {
        guard encoder.features.contains(.monNames) else { return encodeInstances(into: &encoder) }
        guard encoder.features.contains(.monEnc) else { return encodeAddresses(into: &encoder) }
        guard encoder.features.contains(.serverNautilus) else {
            return encodeBeforeNautilus(into: &encoder)
        }
        // A map that lost its cipher settings would admit forbidden keys again.
        let hasNewerFields =
            hasCiphers || unknownTail.isNewer(than: Self.versions)
        let version = Self.versions[hasNewerFields ? max(encoder.level, .tentacle) : encoder.level]
        encoder.versioned(version, compatible: 6, tail: unknownTail) { body in
            encodeHead(into: &body)
            body.encode(lastChanged)
            body.encode(created)
            body.encode(persistentFeatures)
            body.encode(optionalFeatures)
            body.encode(monitors)
            body.encode(ranks)
            body.encode(minMonRelease)
            guard version >= 9 else { return }
            body.encode(removedRanks)
            body.encode(strategy.rawValue)
            body.encode(disallowedLeaders)
            body.encode(stretchModeEnabled)
            body.encode(tiebreakerMonitor)
            body.encode(stretchMarkedDownMonitors)
            if version >= 10 { body.encode(ciphers) }
        }
    }

    private func encodeHead(into encoder: inout CephEncoder) {
        encoder.encode(fsid)
        encoder.integer(epoch)
    }

    private func encodeInstances(into encoder: inout CephEncoder) {
        encoder.integer(UInt16(1))
        encodeHead(into: &encoder)
        encoder.encode(
            ranks.enumerated().map { rank, name in
                Pair(EntityName(.mon, Int64(rank)), monitors[name]?.publicAddresses.legacy ?? EntityAddress())
            })
        encoder.encode(lastChanged)
        encoder.encode(created)
    }

    private func encodeAddresses(into encoder: inout CephEncoder) {
        encoder.integer(UInt16(2))
        encodeHead(into: &encoder)
        encoder.encode(monitors.mapValues(\.legacyAddress))
        encoder.encode(lastChanged)
        encoder.encode(created)
    }

    private func encodeBeforeNautilus(into encoder: inout CephEncoder) {
        encoder.versioned(5, compatible: 3) { body in
            encodeHead(into: &body)
            body.encode(monitors.mapValues(\.legacyAddress))
            body.encode(lastChanged)
            body.encode(created)
            body.encode(persistentFeatures)
            body.encode(optionalFeatures)
            body.encode(monitors)
        }
    }
}
