import CephCommon
import CephEncoding
import NIOCore

extension OSDMap: CephEncodable {
    /// Writes the map for a peer with `encoder.features`. Monitors write with no more than ``encodingFeatures``, so
    /// that all programs produce the same bytes and checksum.
    public func encode(into encoder: inout CephEncoder) {
        let given = encoder.features
        // No other feature affects the encoding. The CRUSH map is encoded in a form that all readers of this
        // map support.
        encoder.features.formIntersection(Self.significantFeatures)
        var writer = OSDMapWriter()
        _ = encodeWithCRC(into: &encoder, &writer)
        encoder.features = given
    }

    /// Returns the map's encoding for these features, and its checksum (nil for the oldest encodings).
    /// - Parameter features: a subset of ``encodingFeatures``.
    public func encodedWithCRC(features: CephFeatures) -> (bytes: ByteBuffer, crc: UInt32?) {
        var writer = OSDMapWriter()
        return encodedWithCRC(features: features, &writer)
    }

    func encodedWithCRC(
        features: CephFeatures, _ writer: inout OSDMapWriter
    ) -> (bytes: ByteBuffer, crc: UInt32?) {
        var encoder = CephEncoder(
            features: features, level: .newest, capacity: 1024 + osdStates.count * 512)
        let crc = encodeWithCRC(into: &encoder, &writer)
        return (encoder.buffer, crc)
    }

    private func encodeWithCRC(into encoder: inout CephEncoder, _ writer: inout OSDMapWriter) -> UInt32? {
        guard encoder.features.contains(.osdMapEnc) else {
            encodeClassic(into: &encoder)
            return nil
        }
        return encoder.checksummed(tail: tails.whole) { body in
            encodeClientPart(into: &body, &writer)
            encodeOSDPart(into: &body, &writer)
        } behind: { _ in
        }
    }

    private func encodeClientPart(into encoder: inout CephEncoder, _ writer: inout OSDMapWriter) {
        let features = encoder.features
        let version: UInt8 =
            !features.contains(.serverLuminous)
            ? 3
            : !features.contains(.serverMimic)
                ? 6
                : !features.contains(.serverNautilus)
                    ? 7 : encoder.writesUpmapPrimaries || writesPrimariesForAll ? 10 : 9
        encoder.versioned(version, compatible: 1, tail: tails.client) { body in
            body.encode(fsid)
            body.integer(epoch)
            body.encode(created)
            body.encode(modified)
            writer.part(\.pools, of: self, into: &body) { $0.encode($1) }
            body.encode(poolNames)
            body.integer(poolMax)
            body.integer(version < 4 ? flagsBeforeLuminous.rawValue : flags.rawValue)
            body.integer(maxOSD)
            body.osdStates(osdStates, wide: version >= 5)
            body.integers(osdWeights)
            writer.part(\.clientAddresses, of: self, into: &body) { $0.addresses($1, vectors: version >= 8) }
            body.osdSets(pgTemp)
            body.encode(primaryTemp)
            body.integers(osdPrimaryAffinities)
            writer.part(\.crush, of: self, into: &body) { part, crush in
                part.lengthPrefixed { $0.encode(crush) }
            }
            body.encode(erasureCodeProfiles)
            guard version >= 6 else { return }
            body.osdSets(pgUpmap)
            writer.part(\.pgUpmapItems, of: self, into: &body) { $0.encode($1) }
            body.integer(crushVersion)
            guard version >= 7 else { return }
            body.encode(newRemovedSnaps)
            body.encode(newPurgedSnaps)
            guard version >= 9 else { return }
            body.encode(lastUpChange)
            body.encode(lastInChange)
            guard version >= 10 else { return }
            body.encode(pgUpmapPrimaries)
        }
    }

    /// The flags including the required OSD release, which readers from before luminous expect there.
    private var flagsBeforeLuminous: OSDMapFlags {
        if requireOSDRelease >= .luminous { return flags.union([.requireLuminous, .recoveryDeletes]) }
        if requireOSDRelease == .kraken { return flags.union(.requireKraken) }
        return requireOSDRelease == .jewel ? flags.union(.requireJewel) : flags
    }

    func osdPartVersion(for features: CephFeatures) -> UInt8 {
        // The newest fields are written for every reader, but only if they are set.
        if allowCrimson || tails.osd.version(after: 12) > 12 { return 12 }
        if !rangeBlocklist.isEmpty { return 11 }
        if stretchModeEnabled { return 10 }
        if !features.contains(.serverLuminous) { return 1 }
        if !features.contains(.serverMimic) { return 5 }
        return features.contains(.serverNautilus) ? 9 : 6
    }

    private func encodeOSDPart(into encoder: inout CephEncoder, _ writer: inout OSDMapWriter) {
        let version = osdPartVersion(for: encoder.features)
        encoder.versioned(version, compatible: 1, tail: tails.osd) { body in
            writer.part(\.heartbeatBackAddresses, of: self, into: &body) {
                $0.addresses($1, vectors: version >= 7)
            }
            writer.part(\.osdInfos, of: self, into: &body) { $0.encode($1) }
            body.encode(blocklist)
            writer.part(\.clusterAddresses, of: self, into: &body) { $0.addresses($1, vectors: version >= 7) }
            body.integer(clusterSnapshotEpoch)
            body.encode(clusterSnapshot)
            writer.part(\.osdUUIDs, of: self, into: &body) { $0.encode($1) }
            writer.part(\.osdXInfos, of: self, into: &body) { $0.encode($1) }
            writer.part(\.heartbeatFrontAddresses, of: self, into: &body) {
                $0.addresses($1, vectors: version >= 7)
            }
            guard version >= 5 else { return }
            body.encode(nearFullRatio)
            body.encode(fullRatio)
            body.encode(backfillFullRatio)
            body.encode(requireMinCompatClient)
            body.encode(requireOSDRelease)
            guard version >= 6 else { return }
            body.encode(removedSnapsQueue)
            guard version >= 8 else { return }
            body.encode(crushNodeFlags)
            body.encode(deviceClassFlags)
            guard version >= 10 else { return }
            body.encode(stretchModeEnabled)
            body.integer(stretchBucketCount)
            body.integer(degradedStretchMode)
            body.integer(recoveringStretchMode)
            body.integer(stretchModeBucket)
            guard version >= 11 else { return }
            body.encode(rangeBlocklist)
            guard version >= 12 else { return }
            body.encode(allowCrimson)
        }
    }
}

extension OSDMap: CephRecord {
    public static let cephTypeName = "OSDMap"
}

extension CephEncoder {
    /// Whether the reader supports `pg_upmap_primaries`. In 16.2 the feature bit means something else.
    var writesUpmapPrimaries: Bool { features.contains(.serverReef) && level >= .reef }

    /// Writes version 8 of the outer envelope of OSD maps and incrementals: `front`, a checksum of all other
    /// bytes, and `behind`.
    /// - Returns: the checksum.
    mutating func checksummed(
        tail: UnknownTail, _ front: (inout CephEncoder) -> Void, behind: (inout CephEncoder) -> Void
    ) -> UInt32 {
        let start = buffer.writerIndex
        var place = start
        versioned(8, compatible: 7, tail: tail) { body in
            front(&body)
            place = body.buffer.writerIndex
            body.integer(UInt32(0))
            behind(&body)
        }
        // The checksum covers the envelope's length field, so it is computed last.
        let origin = buffer.readerIndex
        let crc = buffer.withReadableSpan { bytes in
            let head = CRC32C.checksum(bytes.extracting((start - origin)..<(place - origin)), seed: .max)
            return CRC32C.checksum(bytes.extracting(droppingFirst: place - origin + 4), seed: head)
        }
        buffer.setInteger(crc, at: place, endianness: .little)
        return crc
    }

    mutating func osdStates(_ states: [OSDState], wide: Bool) {
        if wide {
            integers(states.map(\.rawValue))
        } else {
            integers(states.map { UInt8(truncatingIfNeeded: $0.rawValue) })
        }
    }

    /// Encodes address vectors, or only their v1 addresses for readers from before nautilus.
    mutating func addresses(_ list: [EntityAddressVector], vectors: Bool) {
        guard !vectors else { return encode(list) }
        count(list.count)
        for addresses in list { encode(addresses.legacy ?? EntityAddress()) }
    }

    mutating func addresses(_ map: CephMap<Int32, EntityAddressVector>, vectors: Bool) {
        guard !vectors else { return encode(map) }
        count(map.count)
        for (osd, addresses) in map {
            integer(osd)
            encode(addresses.legacy ?? EntityAddress())
        }
    }
}
