import CephEncoding

/// A librados request to create or remove a pool or a snapshot (src/messages/MPoolOp.h).
package struct MPoolOp: PaxosServiceMessage, Equatable {
    package static let type = MessageType.poolOp
    package static let headVersion: UInt16 = 4
    package static let compatVersion: UInt16 = 2
    package static let access = MessageAccess.anyone(
        further: "`osd` `w`, or the command `osd pool create` or `osd pool op unmanaged-snap`")

    /// `POOL_OP_…` (src/include/rados.h).
    package enum Op: UInt32, CustomStringConvertible, Sendable {
        case create = 0x01
        case delete = 0x02
        case authUIDChange = 0x03
        case createSnap = 0x11
        case deleteSnap = 0x12
        case createUnmanagedSnap = 0x21
        case deleteUnmanagedSnap = 0x22

        package var description: String {
            switch self {
            case .create: "create"
            case .delete: "delete"
            case .authUIDChange: "auid change"
            case .createSnap: "create snap"
            case .deleteSnap: "delete snap"
            case .createUnmanagedSnap: "create unmanaged snap"
            case .deleteUnmanagedSnap: "delete unmanaged snap"
            }
        }
    }

    package var paxos: PaxosServiceHeader
    package var fsid: CephUUID
    package var pool: UInt32
    /// The `POOL_OP_…` code (see ``Op``), kept as a number so that the monitor can reply to unknown codes.
    package var op: UInt32
    package var snapID: UInt64
    package var name: String
    /// The CRUSH rule of a new pool; -1 for the default rule.
    package var crushRule: Int16

    package init(
        paxos: PaxosServiceHeader = PaxosServiceHeader(), fsid: CephUUID = .zero, pool: UInt32 = 0,
        op: UInt32 = 0, snapID: UInt64 = 0, name: String = "", crushRule: Int16 = -1
    ) {
        self.paxos = paxos
        self.fsid = fsid
        self.pool = pool
        self.op = op
        self.snapID = snapID
        self.name = name
        self.crushRule = crushRule
    }
}

extension MPoolOp {
    package init(from decoder: inout CephDecoder, version: UInt16) throws {
        paxos = try PaxosServiceHeader(from: &decoder)
        fsid = try decoder.decode("fsid")
        pool = try decoder.decode("pool")
        let oldName = version < 2 ? try decoder.decode("name", as: String.self) : nil
        op = try decoder.decode("op")
        // Skip the obsolete auid of the pool's owner.
        try decoder.skip(8)
        snapID = try decoder.decode("snapid")
        name = try oldName ?? decoder.decode("name")
        crushRule = try MPoolOp.crushRule(version: version, from: &decoder)
    }

    package func encodePayload(into encoder: inout CephEncoder) -> MessageVersion {
        encoder.encode(paxos)
        encoder.encode(fsid)
        encoder.integer(pool)
        encoder.integer(op)
        encoder.integer(UInt64(0))
        encoder.integer(snapID)
        encoder.encode(name)
        encoder.integer(UInt8(0))
        encoder.integer(crushRule)
        return Self.current
    }
}

extension MPoolOp: EnvelopeDescribed {
    func described(tid: UInt64, source: EntityName) -> String {
        let operation = Op(rawValue: op)?.description ?? "???"
        return "pool_op(\(operation) pool \(pool) tid \(tid) name \(name) v\(paxos.version))"
    }

    package var description: String { described(tid: 0, source: .unknown) }
}

extension MPoolOp {
    /// Decodes the CRUSH rule. Version 3 stored it in one byte, which later versions keep as padding.
    private static func crushRule(version: UInt16, from decoder: inout CephDecoder) throws -> Int16 {
        guard version >= 3 else { return -1 }
        let narrow: UInt8 = try decoder.decode("pad")
        return version >= 4 ? try decoder.decode("crush_rule") : Int16(narrow)
    }
}
