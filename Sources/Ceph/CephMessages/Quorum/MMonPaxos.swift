import CephEncoding
import NIOCore

/// One step of Paxos between the leader and a peon (src/messages/MMonPaxos.h).
package struct MMonPaxos: CephMessage, Equatable {
    package static let type = MessageType.monPaxos
    package static let headVersion: UInt16 = 4
    package static let compatVersion: UInt16 = 3
    package static let access = MessageAccess.members

    package enum Op: Int32, CustomStringConvertible, Sendable {
        /// From the leader: starts recovery with a new proposal number, and requests each peon's state.
        case collect = 1
        /// From a peon: the reply to `collect`, with its last committed version and any uncommitted value.
        case last = 2
        /// From the leader: proposes a value.
        case begin = 3
        /// From a peon: accepts the proposed value.
        case accept = 4
        /// From the leader: announces that a value is committed.
        case commit = 5
        /// From the leader: grants a lease, during which the peon may serve reads.
        case lease = 6
        /// From a peon: acknowledges the lease.
        case leaseAck = 7

        package var description: String {
            switch self {
            case .collect: "collect"
            case .last: "last"
            case .begin: "begin"
            case .accept: "accept"
            case .commit: "commit"
            case .lease: "lease"
            case .leaseAck: "lease_ack"
            }
        }
    }

    package var op: Op
    /// The election epoch in which the message was sent.
    package var epoch: UInt32
    package var firstCommitted: UInt64
    package var lastCommitted: UInt64
    /// Ceph uses this field only for logging.
    package var pnFrom: UInt64
    /// The proposal number.
    package var pn: UInt64
    /// In ``Op/last``: the proposal number of the peon's uncommitted value; otherwise 0.
    package var uncommittedPN: UInt64
    /// The time at which the lease expires, by the leader's clock.
    package var leaseTimestamp: UTime
    package var sentTimestamp: UTime
    /// The version whose full value is in ``latestValue``; 0 for none.
    package var latestVersion: UInt64
    package var latestValue: ByteBuffer
    /// Store transactions by version: proposed, committed, or shared with a monitor that lacks them.
    package var values: CephMap<UInt64, ByteBuffer>
    /// In ``Op/leaseAck``: the encoded feature map of the peon's sessions.
    package var featureMap: ByteBuffer

    package init(
        op: Op = .collect, epoch: UInt32 = 0, firstCommitted: UInt64 = 0, lastCommitted: UInt64 = 0,
        pnFrom: UInt64 = 0, pn: UInt64 = 0, uncommittedPN: UInt64 = 0, leaseTimestamp: UTime = .zero,
        sentTimestamp: UTime = .zero, latestVersion: UInt64 = 0, latestValue: ByteBuffer = ByteBuffer(),
        values: CephMap<UInt64, ByteBuffer> = [:], featureMap: ByteBuffer = ByteBuffer()
    ) {
        self.op = op
        self.epoch = epoch
        self.firstCommitted = firstCommitted
        self.lastCommitted = lastCommitted
        self.pnFrom = pnFrom
        self.pn = pn
        self.uncommittedPN = uncommittedPN
        self.leaseTimestamp = leaseTimestamp
        self.sentTimestamp = sentTimestamp
        self.latestVersion = latestVersion
        self.latestValue = latestValue
        self.values = values
        self.featureMap = featureMap
    }
}

extension MMonPaxos {
    package init(from decoder: inout CephDecoder, version: UInt16) throws {
        // Before 0.58 each service had its own Paxos.
        try decoder.require(version, atLeast: 3)
        epoch = try decoder.decode("epoch")
        op = try decoder.operation()
        firstCommitted = try decoder.decode("first_committed")
        lastCommitted = try decoder.decode("last_committed")
        pnFrom = try decoder.decode("pn_from")
        pn = try decoder.decode("pn")
        uncommittedPN = try decoder.decode("uncommitted_pn")
        leaseTimestamp = try decoder.decode("lease_timestamp")
        sentTimestamp = try decoder.decode("sent_timestamp")
        latestVersion = try decoder.decode("latest_version")
        latestValue = try decoder.decode("latest_value")
        values = try decoder.decode("values")
        featureMap = version >= 4 ? try decoder.decode("feature_map") : ByteBuffer()
    }

    package func encodePayload(into encoder: inout CephEncoder) -> MessageVersion {
        encoder.integer(epoch)
        encoder.integer(op.rawValue)
        encoder.integer(firstCommitted)
        encoder.integer(lastCommitted)
        encoder.integer(pnFrom)
        encoder.integer(pn)
        encoder.integer(uncommittedPN)
        encoder.encode(leaseTimestamp)
        encoder.encode(sentTimestamp)
        encoder.integer(latestVersion)
        encoder.encode(latestValue)
        encoder.encode(values)
        encoder.encode(featureMap)
        return Self.current
    }
}

extension MMonPaxos: CustomStringConvertible {
    package var description: String {
        let latest = latestVersion == 0 ? "" : " latest \(latestVersion) (\(latestValue.readableBytes) bytes)"
        return "paxos(\(op) lc \(lastCommitted) fc \(firstCommitted) pn \(pn) opn \(uncommittedPN)\(latest))"
    }
}
