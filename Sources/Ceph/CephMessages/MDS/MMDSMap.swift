import CephCluster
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

    package init(
        fsid: CephUUID = .zero, epoch: UInt32 = 0, encoded: ByteBuffer = ByteBuffer(), fsName: String = ""
    ) {
        self.fsid = fsid
        self.epoch = epoch
        self.encoded = encoded
        self.fsName = fsName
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
        encoder.encode(Self.map(encoded, for: encoder.features))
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
    private static func map(_ bytes: ByteBuffer, for features: CephFeatures) -> ByteBuffer {
        guard !features.contains([.pgID64, .mdsEnc, .msgAddr2, .serverNautilus]),
            var map = try? MDSMap.decode(from: bytes)
        else { return bytes }
        map.completeCompat()
        return map.encoded(features: features)
    }
}
