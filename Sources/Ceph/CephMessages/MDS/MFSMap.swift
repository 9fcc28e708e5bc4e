import CephCluster
import CephEncoding

/// All file systems, for managers and others that subscribed to `fsmap` (src/messages/MFSMap.h).
package struct MFSMap: CephMessage, Equatable {
    package static let type = MessageType.fsMap
    package static let access = MessageAccess.nobody

    package var epoch: UInt32
    package var fsMap: FSMap
    /// The release whose encoding the map has; nil for the newest release that the peer can decode.
    package var release: CephRelease?

    package init(epoch: UInt32 = 0, fsMap: FSMap = FSMap(), release: CephRelease? = nil) {
        self.epoch = epoch
        self.fsMap = fsMap
        self.release = release
    }
}

extension MFSMap {
    package init(from decoder: inout CephDecoder, version: UInt16) throws {
        epoch = try decoder.decode("epoch")
        fsMap = try decoder.decode("fsmap")
    }

    package func encodePayload(into encoder: inout CephEncoder) -> MessageVersion {
        encoder.integer(epoch)
        encoder.record(fsMap, of: release)
        return Self.current
    }
}

extension MFSMap: CustomStringConvertible {
    package var description: String { "fsmap(e \(epoch))" }
}
