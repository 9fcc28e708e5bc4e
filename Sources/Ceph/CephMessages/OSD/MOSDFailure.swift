import CephCluster
import CephEncoding

/// An OSD's report that another OSD has stopped responding, or has recovered (src/messages/MOSDFailure.h).
package struct MOSDFailure: PaxosServiceMessage, Equatable {
    package static let type = MessageType.osdFailure
    package static let headVersion: UInt16 = 4
    package static let compatVersion: UInt16 = 4
    package static let access = MessageAccess.only(.osd, "osd", .execute)

    package struct Flags: OptionSet, Hashable, Sendable {
        package let rawValue: UInt8
        package init(rawValue: UInt8) { self.rawValue = rawValue }

        /// The target has failed. Without this flag, the message cancels an earlier report.
        package static let failed = Flags(rawValue: 1)
        /// The target refused the connection, so no further reporters are needed.
        package static let immediate = Flags(rawValue: 2)
    }

    package var paxos: PaxosServiceHeader
    package var fsid: CephUUID
    package var targetOSD: Int32
    package var targetAddresses: EntityAddressVector
    /// The sender's osdmap epoch.
    package var epoch: UInt32
    package var flags: Flags
    /// The number of seconds since the target last responded.
    package var failedFor: Int32

    package init(
        paxos: PaxosServiceHeader = PaxosServiceHeader(), fsid: CephUUID = .zero, targetOSD: Int32 = 0,
        targetAddresses: EntityAddressVector = EntityAddressVector(), epoch: UInt32 = 0,
        flags: Flags = [.failed], failedFor: Int32 = 0
    ) {
        self.paxos = paxos
        self.fsid = fsid
        self.targetOSD = targetOSD
        self.targetAddresses = targetAddresses
        self.epoch = epoch
        self.flags = flags
        self.failedFor = failedFor
    }
}

extension MOSDFailure {
    package init(from decoder: inout CephDecoder, version: UInt16) throws {
        paxos = try PaxosServiceHeader(from: &decoder)
        fsid = try decoder.decode("fsid")
        if version < 4 {
            let target: EntityInstance = try decoder.decode("target")
            targetOSD = Int32(truncatingIfNeeded: target.first.number)
            targetAddresses = EntityAddressVector([target.second])
        } else {
            targetOSD = try decoder.decode("target_osd")
            targetAddresses = try decoder.decode("target_addrs")
        }
        epoch = try decoder.decode("epoch")
        flags = version >= 2 ? Flags(rawValue: try decoder.decode("flags")) : .failed
        failedFor = version >= 3 ? try decoder.decode("failed_for") : 0
    }

    package func encodePayload(into encoder: inout CephEncoder) -> MessageVersion {
        let isNautilus = encoder.features.contains(.serverNautilus)
        encoder.encode(paxos)
        encoder.encode(fsid)
        if isNautilus {
            encoder.integer(targetOSD)
            encoder.encode(targetAddresses)
        } else {
            encoder.encode(EntityName(.osd, Int64(targetOSD)))
            encoder.encode(targetAddresses.legacy ?? EntityAddress())
        }
        encoder.integer(epoch)
        encoder.integer(flags.rawValue)
        encoder.integer(failedFor)
        return isNautilus ? Self.current : MessageVersion(version: 3, compatible: 3)
    }
}

extension MOSDFailure: CustomStringConvertible {
    package var description: String {
        let kind =
            (flags.contains(.failed) ? "failed " : "recovered ")
            + (flags.contains(.immediate) ? "immediate" : "timeout")
        return "osd_failure(\(kind) osd.\(targetOSD) \(targetAddresses) for \(failedFor)sec e\(epoch)"
            + " v\(paxos.version))"
    }
}
