import CephCluster
import CephCommon
import CephEncoding
import NIOCore

/// The map of one file system, for its clients and MDS daemons (src/messages/MMDSMap.h).
package struct MMDSMap: CephMessage, Equatable {
    package static let type = MessageType.mdsMap
    package static let headVersion: UInt16 = 2
    package static let compatVersion: UInt16 = 1
    package static let access = MessageAccess.nobody

    package var fsid: CephUUID
    package var epoch: UInt32
    /// An `MDSMap`, encoded with all features.
    package var encoded: ByteBuffer
    /// The file system's name.
    package var fsName: String
    /// The release for which the map is re-encoded if the peer lacks features.
    package var release = CephRelease.pacific

    package init(
        fsid: CephUUID = .zero, epoch: UInt32 = 0, encoded: ByteBuffer = ByteBuffer(), fsName: String = "",
        release: CephRelease = .pacific
    ) {
        self.fsid = fsid
        self.epoch = epoch
        self.encoded = encoded
        self.fsName = fsName
        self.release = release
    }
}

extension MMDSMap {
    package init(from decoder: inout CephDecoder, version: UInt16) throws {
        fsid = try decoder.decode("fsid")
        epoch = try decoder.decode("epoch")
        encoded = try decoder.decode("encoded")
        fsName = version >= 2 ? try decoder.decode("map_fs_name") : ""
    }

    package func encodePayload(into encoder: inout CephEncoder) -> MessageVersion {
        encoder.encode(fsid)
        encoder.integer(epoch)
        encoder.encode(map(for: encoder.features))
        encoder.encode(fsName)
        return Self.current
    }
}

extension MMDSMap: CustomStringConvertible {
    package var description: String { "mdsmap(e \(epoch))" }
}

extension MMDSMap {
    /// Re-encodes the map for a peer that lacks features. Bytes that do not decode as a map are returned
    /// unchanged.
    private func map(for features: CephFeatures) -> ByteBuffer {
        guard !features.contains([.pgID64, .mdsEnc, .msgAddr2, .serverNautilus]),
            var map = try? MDSMap.decode(from: encoded)
        else { return encoded }
        map.completeCompat()
        return map.encoded(features: features, level: release)
    }
}
