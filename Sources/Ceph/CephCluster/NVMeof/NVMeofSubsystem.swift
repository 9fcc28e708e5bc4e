import CephCommon
import CephEncoding

/// An NVMe subsystem that a gateway exports (`BeaconSubsystem`).
public struct NVMeofSubsystem: Hashable, Sendable {
    /// An address at which the subsystem listens.
    public struct Listener: Hashable, Sendable {
        public var family = ""
        public var address = ""
        public var port = ""
        public var unknownTail = UnknownTail.none
        public init() {}
    }

    /// A block device of the subsystem.
    public struct Namespace: Hashable, Sendable {
        /// The namespace's ANA group, counted from 1.
        public var groupID: UInt32 = 0
        /// The address and nonce by which OSDs know the gateway's RADOS client.
        public var nonce = ""
        public var unknownTail = UnknownTail.none
        public init() {}
    }

    /// NVMe qualified name.
    public var name = ""
    public var listeners: [Listener] = []
    public var namespaces: [Namespace] = []
    public var unknownTail = UnknownTail.none
    public init() {}
}

extension NVMeofSubsystem: SimpleRecord {
    public static let cephTypeName = "BeaconSubsystem"

    public mutating func fields<List: RecordFields>(_ list: inout List) throws(List.Failure) {
        try list.field("nqn", &name)
        try list.list("listeners", each: "listener", &listeners)
        try list.list("namespaces", each: "namespace", &namespaces)
    }
}

extension NVMeofSubsystem.Listener: SimpleRecord {
    public static let cephTypeName = "BeaconListener"

    public mutating func fields<List: RecordFields>(_ list: inout List) throws(List.Failure) {
        try list.field("address_family", &family)
        try list.field("address", &address)
        try list.field("svcid", &port)
    }
}

extension NVMeofSubsystem.Namespace: SimpleRecord {
    public static let cephTypeName = "BeaconNamespace"

    public mutating func fields<List: RecordFields>(_ list: inout List) throws(List.Failure) {
        try list.field("anagrpid", &groupID)
        try list.field("nonce", &nonce)
    }
}

/// The change that a beacon reports for each subsystem in the accompanying list, since 20.2.
public struct NVMeofSubsystemChanges: Hashable, Sendable {
    public struct Kind: RawRepresentable, Hashable, Sendable {
        public let rawValue: UInt32
        public init(rawValue: UInt32) { self.rawValue = rawValue }

        public static let added = Kind(rawValue: 0)
        public static let deleted = Kind(rawValue: 2)
    }

    public var kinds: [Kind]
    public init(_ kinds: [Kind] = []) { self.kinds = kinds }
}

extension NVMeofSubsystemChanges: CephCodable {
    /// No count is encoded; it equals that of the preceding list.
    public init(from decoder: inout CephDecoder) throws {
        self = try decoder.versioned(upTo: 1, named: "subsystem changes") { _, body in
            var kinds: [Kind] = []
            while body.remaining > 0 { kinds.append(Kind(rawValue: try body.decode("change_descriptor"))) }
            return NVMeofSubsystemChanges(kinds)
        }
    }

    public func encode(into encoder: inout CephEncoder) {
        encoder.versioned(1, compatible: 1) { body in
            for kind in kinds { body.integer(kind.rawValue) }
        }
    }
}
