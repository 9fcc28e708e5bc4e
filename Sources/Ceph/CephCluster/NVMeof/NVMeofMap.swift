import CephCommon
import CephEncoding

/// The NVMe-oF gateways of a cluster, whose failover the monitors manage since 19.2 (src/mon/NVMeofGwMap.h): the value
/// at `nvmeofgw/VERSION`.
public struct NVMeofMap: Hashable, Sendable {
    /// The key of a gateway group, whose gateways serve the same namespaces: a pool name and a group name.
    public typealias GroupKey = Pair<String, String>

    public var epoch: UInt32 = 0
    /// The gateway groups by pool and name.
    public var groups: CephMap<GroupKey, NVMeofGroup> = [:]
    /// Running timers by gateway.
    public var timers: CephMap<GroupKey, NVMeofTimers> = [:]
    /// For each group, the last epoch that changed its gateways.
    public var groupEpochs: CephMap<GroupKey, UInt32> = [:]
    /// Locations that an operator declared lost, and whether their gateways are coming back.
    public var disasters: CephMap<GroupKey, CephMap<String, Bool>> = [:]
    /// Whether the monitors have made the one-time decision about ``tellsDifferences``.
    public var decidedOnDifferences: UInt64 = 0
    /// 1 if gateways send differential beacons.
    public var tellsDifferences: UInt64 = 0
    public var unknownTail = UnknownTail.none

    public init() {}
}

extension NVMeofMap: CephRecord, TailKeeping {
    public static let cephTypeName = "NVMeofGwMap"

    private static let versions: RecordVersions = [.squid: 2, .tentacle: 3]

    /// Version 2 adds ``groupEpochs``. Version 3 adds the administration section: locations, disasters and
    /// disabled gateways.
    public init(from decoder: inout CephDecoder) throws {
        let newest = Self.versions.newest
        self = try decoder.versioned(upTo: newest, named: Self.cephTypeName) { version, body in
            var map = NVMeofMap()
            map.epoch = try body.decode("epoch")
            map.groups = try body.decode("created_gws")
            map.timers = try body.decode("fsm_timers")
            if version >= 2 { map.groupEpochs = try body.decode("gw_epoch") }
            if version >= 3 { try map.decodeAdministration(&body) }
            return map
        }
    }

    /// Decodes the administration section. Per-gateway entries are stored in gateway order, without names.
    private mutating func decodeAdministration(_ body: inout CephDecoder) throws {
        try body.versioned(upTo: 1, named: "NVMeofGwMap administration") { _, list in
            for key in groups.keys {
                for name in groups[key]?.gateways.keys ?? [] {
                    groups[key]?.gateways[name]?.administration = try list.decode("gateway")
                }
            }
        }
        disasters = try body.decode("disaster_locations")
        decidedOnDifferences = try body.decode("beacon_diff_decided")
        tellsDifferences = try body.decode("beacon_diff_enabled")
    }

    /// Older monitors can read the encoding of 20.2, but not that of 19.2.
    public func encode(into encoder: inout CephEncoder) {
        let hasNewerFields =
            !disasters.isEmpty || decidedOnDifferences != 0 || tellsDifferences != 0
            || groups.values.flatMap(\.gateways.values).contains { $0.administration != .init() }
            || unknownTail.isNewer(than: Self.versions)
        encoder.keepingFields(of: .tentacle, if: hasNewerFields) { encodeFields(into: &$0) }
    }

    private func encodeFields(into encoder: inout CephEncoder) {
        let isOld = encoder.level < .tentacle
        encoder.versioned(Self.versions, compatible: isOld ? 2 : 1, tail: unknownTail) { body in
            body.integer(epoch)
            body.encode(groups)
            body.encode(timers)
            body.encode(groupEpochs)
            if isOld { return }
            body.versioned(1, compatible: 1) { list in
                for gateway in groups.values.flatMap(\.gateways.values) {
                    list.encode(gateway.administration)
                }
            }
            body.encode(disasters)
            body.integer(decidedOnDifferences)
            body.integer(tellsDifferences)
        }
    }
}

/// The gateways of one group, by name.
public struct NVMeofGroup: Hashable, Sendable {
    public var gateways: CephMap<String, NVMeofGateway>
    public var unknownTail = UnknownTail.none

    public init(_ gateways: CephMap<String, NVMeofGateway> = [:]) { self.gateways = gateways }
}

extension NVMeofGroup: CephCodable, TailKeeping {
    public init(from decoder: inout CephDecoder) throws {
        self = try decoder.versioned(upTo: 3, named: "NvmeGwMonStates") { version, body in
            guard version >= 2 else { throw body.failure("encodings from before 19.2.1 are not supported") }
            var group = NVMeofGroup()
            for _ in 0..<(try body.count(minimumSize: 36)) {
                let name: String = try body.decode("gw_id")
                group.gateways[name] = try body.field(name) {
                    try NVMeofGateway(version: version, from: &$0)
                }
            }
            return group
        }
    }

    public func encode(into encoder: inout CephEncoder) {
        encoder.versioned(3, compatible: 3, tail: unknownTail) { $0.encode(gateways) }
    }
}
