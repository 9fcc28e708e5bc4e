import CephCommon
import CephEncoding
import CephPlacement
import NIOCore

/// Full and incremental osdmaps (src/messages/MOSDMap.h).
package struct MOSDMap: CephMessage, Equatable {
    package static let type = MessageType.osdMap
    package static let headVersion: UInt16 = 4
    package static let compatVersion: UInt16 = 3
    package static let access = MessageAccess.nobody

    package var fsid: CephUUID
    /// The features with which ``maps`` and ``incrementalMaps`` were encoded. The maps are re-encoded for a
    /// peer that lacks a feature which affects the encoding.
    package var encodeFeatures: CephFeatures
    /// Encoded `OSDMap::Incremental`s by epoch.
    package var incrementalMaps: CephMap<UInt32, ByteBuffer>
    /// Encoded `OSDMap`s by epoch.
    package var maps: CephMap<UInt32, ByteBuffer>
    /// The first and the last epoch that the sender has.
    package var oldestMap: UInt32
    package var newestMap: UInt32
    /// The snapshots, by pool, that were removed in epochs that the sender has trimmed. Ceph 14.2 fills this
    /// field; 16.2 leaves it empty and ignores it.
    package var gapRemovedSnaps: CephMap<Int64, SnapIntervalSet>
    /// A cache of the payloads, for a message that is sent to many peers and no longer changes.
    package var forms: OSDMapForms?

    package init(
        fsid: CephUUID = .zero, encodeFeatures: CephFeatures = [],
        incrementalMaps: CephMap<UInt32, ByteBuffer> = [:], maps: CephMap<UInt32, ByteBuffer> = [:],
        oldestMap: UInt32 = 0, newestMap: UInt32 = 0, gapRemovedSnaps: CephMap<Int64, SnapIntervalSet> = [:]
    ) {
        self.fsid = fsid
        self.encodeFeatures = encodeFeatures
        self.incrementalMaps = incrementalMaps
        self.maps = maps
        self.oldestMap = oldestMap
        self.newestMap = newestMap
        self.gapRemovedSnaps = gapRemovedSnaps
    }

    /// The first epoch in the message, or 0 if it is empty.
    package var firstEpoch: UInt32 {
        [incrementalMaps.first?.key, maps.first?.key].compactMap(\.self).min() ?? 0
    }

    /// The last epoch in the message, or 0 if it is empty.
    package var lastEpoch: UInt32 {
        [incrementalMaps.last?.key, maps.last?.key].compactMap(\.self).max() ?? 0
    }
}

extension MOSDMap {
    /// Whether two messages have the same contents. The ``forms`` cache is ignored.
    package static func == (left: MOSDMap, right: MOSDMap) -> Bool {
        left.fsid == right.fsid && left.encodeFeatures == right.encodeFeatures
            && left.incrementalMaps == right.incrementalMaps && left.maps == right.maps
            && left.oldestMap == right.oldestMap && left.newestMap == right.newestMap
            && left.gapRemovedSnaps == right.gapRemovedSnaps
    }

    package init(from decoder: inout CephDecoder, version: UInt16) throws {
        fsid = try decoder.decode("fsid")
        encodeFeatures = decoder.features
        incrementalMaps = try decoder.decode("incremental_maps")
        maps = try decoder.decode("maps")
        oldestMap = version >= 2 ? try decoder.decode("oldest_map") : 0
        newestMap = version >= 2 ? try decoder.decode("newest_map") : 0
        gapRemovedSnaps = version >= 4 ? try decoder.decode("gap_removed_snaps") : [:]
    }

    package func encodedPayload(features: CephFeatures) -> EncodedPayload {
        guard let forms else { return makePayload(features: features) }
        // All peers that can read the maps as they are get the same bytes.
        let key = Self.canRead(features, encodedWith: encodeFeatures) ? encodeFeatures : features
        return forms.form(for: key) { makePayload(features: features) }
    }

    package func encodePayload(into encoder: inout CephEncoder) -> MessageVersion {
        let features = encoder.features
        let version = Self.version(for: features, encodedWith: encodeFeatures)
        encoder.encode(fsid)
        if Self.canRead(features, encodedWith: encodeFeatures) {
            encoder.encode(incrementalMaps)
            encoder.encode(maps)
        } else {
            encoder.encode(incrementalMaps.mapValues { Self.incremental($0, for: features) })
            encoder.encode(maps.mapValues { Self.fullMap($0, for: features) })
        }
        if version.version >= 2 {
            encoder.integer(oldestMap)
            encoder.integer(newestMap)
        }
        if version.version >= 4 { encoder.encode(gapRemovedSnaps) }
        return version
    }

    /// Returns the message version: 1 for clients without `PGID64` or `PGPOOL3`, 2 for clients without
    /// `OSDENC`.
    private static func version(
        for features: CephFeatures, encodedWith encodeFeatures: CephFeatures
    ) -> MessageVersion {
        guard !canRead(features, encodedWith: encodeFeatures) else { return current }
        if !features.contains([.pgID64, .pgPool3]) { return MessageVersion(version: 1, compatible: 1) }
        if !features.contains(.osdEnc) { return MessageVersion(version: 2, compatible: 2) }
        return current
    }

    /// Whether a peer can read the maps as they are: it has all the features that they were encoded with.
    private static func canRead(_ features: CephFeatures, encodedWith encodeFeatures: CephFeatures) -> Bool {
        let needed = encodeFeatures.intersection(OSDMap.significantFeatures)
        return !needed.isEmpty && needed.isSubset(of: features)
    }

    /// Re-encodes an incremental for `features`, never adding features that it was not encoded with. Bytes
    /// that do not decode as an incremental are returned unchanged.
    private static func incremental(_ bytes: ByteBuffer, for features: CephFeatures) -> ByteBuffer {
        guard var incremental = try? OSDMap.Incremental.decode(from: bytes) else { return bytes }
        let common = incremental.encodeFeatures.intersection(features)
        if incremental.fullMap.readableBytes > 0,
            let map = try? OSDMap.decode(from: incremental.fullMap)
        {
            incremental.fullMap = map.encodedWithCRC(features: common).bytes
        }
        if incremental.crush.readableBytes > 0,
            let crush = try? CrushMap.decode(from: incremental.crush)
        {
            incremental.crush = crush.encoded(features: common)
        }
        return incremental.encodedWithCRC(features: common).bytes
    }

    /// Re-encodes a full map for `features`, never adding features that the monitors do not encode it with.
    private static func fullMap(_ bytes: ByteBuffer, for features: CephFeatures) -> ByteBuffer {
        guard let map = try? OSDMap.decode(from: bytes) else { return bytes }
        return map.encodedWithCRC(features: map.encodingFeatures.intersection(features)).bytes
    }
}

extension MOSDMap: CustomStringConvertible {
    package var description: String {
        var text = "osd_map(\(firstEpoch)..\(lastEpoch)"
        if oldestMap != 0 || newestMap != 0 { text += " src has \(oldestMap)..\(newestMap)" }
        if !gapRemovedSnaps.isEmpty { text += " +gap_removed_snaps" }
        return text + ")"
    }
}
