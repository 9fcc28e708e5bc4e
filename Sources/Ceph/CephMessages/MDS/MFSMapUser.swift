import CephEncoding

/// The names of the file systems, for clients (src/messages/MFSMapUser.h).
package struct MFSMapUser: CephMessage, Equatable {
    package static let type = MessageType.fsMapUser
    package static let access = MessageAccess.nobody

    package var epoch: UInt32
    package var fsMap: FSMapUser

    package init(
        epoch: UInt32 = 0, fsMap: FSMapUser = FSMapUser()
    ) {
        self.epoch = epoch
        self.fsMap = fsMap
    }
}

extension MFSMapUser {
    package init(from decoder: inout CephDecoder, version: UInt16) throws {
        epoch = try decoder.decode("epoch")
        fsMap = try decoder.decode("fsmap")
    }

    package func encodePayload(into encoder: inout CephEncoder) -> MessageVersion {
        encoder.integer(epoch)
        encoder.encode(fsMap)
        return Self.current
    }
}

extension MFSMapUser: CustomStringConvertible {
    package var description: String { "fsmap.user(e \(epoch))" }
}
