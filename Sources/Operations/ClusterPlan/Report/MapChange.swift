import CephCluster
import CephCommon
import CephEncoding
import CephPlacement
import Monitor
import NIOCore
import StoreContents
import StoreHistory

/// One changed field of a map, as `monstore-tool diff` shows it. Secrets are masked.
struct MapChange: Sendable {
    let map: String
    let difference: ValueDifference

    /// Epochs and timestamps, which will differ when the commands really run, positions in buckets, and fields that repeat others.
    private static let bookkeeping: Set<String> = [
        "epoch", "modified", "last_change", "last_changed", "last_up_change", "last_in_change",
        "crush_version",
        "last_force_op_resend", "last_force_op_resend_prenautilus", "last_force_op_resend_preluminous",
        "down_at",
        "down_stamp", "snap_epoch", "btime", "last_failure", "last_failure_osd_epoch", "pos", "flags_num",
        "flags_set", "osd_xinfo", "up_from", "up_thru", "last_clean_begin", "last_clean_end", "public_addr",
        "cluster_addr", "heartbeat_back_addr", "heartbeat_front_addr",
    ]

    static func all(from before: SandboxState, to after: SandboxState, configKeys: [ConfigKeyChange])
        -> [MapChange]
    {
        let release = after.monMap.encodingLevel
        func compare<Map: CephDumpable & Equatable>(_ name: String, _ old: Map, _ new: Map) -> [MapChange] {
            guard old != new else { return [] }
            return ValueDifference.all(
                from: essence(ValueTree(of: ComparedMap(old), release: release)),
                to: essence(ValueTree(of: ComparedMap(new), release: release))
            )
            .map { MapChange(map: name, difference: $0) }
        }
        let (oldOSDs, newOSDs) = withoutCommonParts(before.osdMap, after.osdMap)
        // Device classes repeat every change in a shadow tree, so those changes come last.
        let crush = compare("crushmap", before.osdMap.crush, after.osdMap.crush)
        return compare("osdmap", Pools(before.osdMap), Pools(after.osdMap))
            + compare("osdmap", oldOSDs, newOSDs) + crush.filter { !$0.isInShadowTree }
            + compare("monmap", before.monMap, after.monMap) + compare("mdsmap", before.fsMap, after.fsMap)
            + compare("mgr", before.mgrMap, after.mgrMap)
            + compare("nvmeofgw", before.gateways, after.gateways)
            + compare("auth", Capabilities(keys: before.keys), Capabilities(keys: after.keys))
            + configKeys.compactMap(MapChange.init(_:)) + crush.filter(\.isInShadowTree)
    }

    private static func essence(_ tree: ValueTree) -> ValueTree {
        switch tree {
        case .array(let items): return .array(items.map(essence))
        case .object(var members):
            members.removeAll {
                bookkeeping.contains($0.name) || $0.name == "flags" && tree["flags_names"] != nil
                    || $0.value["addrvec"] == .array([])
            }
            for index in members.indices { members[index].value = essence(members[index].value) }
            return .object(members)
        default: return tree
        }
    }

    private init(map: String, difference: ValueDifference) { (self.map, self.difference) = (map, difference) }

    private var isInShadowTree: Bool { difference.path.contains("~") }

    private init?(_ change: ConfigKeyChange) {
        guard !change.key.hasPrefix(ConfigChangeSet.historyPrefix) else { return nil }
        let path =
            change.isConfiguration ? String(change.key.dropFirst(ConfigMap.keyPrefix.count)) : change.key
        let option = ConfigMap.parseKey(path).name
        func tree(_ value: ByteBuffer?) -> ValueTree? {
            value.map {
                .string(
                    change.isConfiguration ? SecretText.shown($0.cephText, ofOption: option) : SecretText.mask
                )
            }
        }
        map = change.isConfiguration ? "config" : "config-key"
        difference = ValueDifference(path: path, old: tree(change.old), new: tree(change.new))
    }

    /// Removes the pools, and the OSDs and PG mappings that are equal in both maps, because dumping them takes seconds
    /// in a large cluster.
    private static func withoutCommonParts(_ old: OSDMap, _ new: OSDMap) -> (OSDMap, OSDMap) {
        var (left, right) = (old, new)
        (left.pools, right.pools) = ([:], [:])
        for osd in old.osdNumbers where new.osdNumbers.contains(osd) && old.hasSame(osd, as: new) {
            (left.osdStates[Int(osd)], right.osdStates[Int(osd)]) = ([], [])
        }
        func reduce<Value: Equatable>(_ table: WritableKeyPath<OSDMap, CephMap<PGID, Value>>) {
            let (oldTable, newTable) = (old[keyPath: table], new[keyPath: table])
            left[keyPath: table].removeAll { newTable[$0.key] == $0.value }
            right[keyPath: table].removeAll { oldTable[$0.key] == $0.value }
        }
        reduce(\.pgUpmap)
        reduce(\.pgUpmapItems)
        reduce(\.pgTemp)
        return (left, right)
    }
}

extension OSDMap {
    /// Whether the fields of an OSD that commands can change are equal in both maps.
    fileprivate func hasSame(_ osd: Int32, as other: OSDMap) -> Bool {
        func isEqual<Value: Equatable>(_ left: [Value], _ right: [Value]) -> Bool {
            left.dropFirst(Int(osd)).first == right.dropFirst(Int(osd)).first
        }
        return state(of: osd) == other.state(of: osd) && weight(of: osd) == other.weight(of: osd)
            && primaryAffinity(of: osd) == other.primaryAffinity(of: osd) && isEqual(osdInfos, other.osdInfos)
            && isEqual(osdXInfos, other.osdXInfos) && isEqual(osdUUIDs, other.osdUUIDs)
    }
}

/// The pools of an OSD map. The map's own dump adds read balance scores, for which it maps every PG.
private struct Pools: CephDumpable, Equatable {
    private let pools: CephMap<Int64, PGPool>
    private let names: CephMap<Int64, String>

    init(_ map: OSDMap) { (pools, names) = (map.pools, map.poolNames) }

    func dump(to formatter: inout CephFormatter) {
        formatter.array("pools") { list in
            for (id, pool) in pools {
                list.object("pool") {
                    $0.int("pool", id)
                    $0.string("pool_name", names[id] ?? "")
                    pool.dump(to: &$0)
                }
            }
        }
    }
}

/// The capabilities of each cephx key, without the secrets.
private struct Capabilities: CephDumpable, Equatable {
    let keys: CephMap<AuthEntityName, EntityAuth>

    func dump(to formatter: inout CephFormatter) {
        for (name, auth) in keys {
            formatter.object(name.description) {
                for (service, text) in auth.capTexts { $0.string(service, text) }
            }
        }
    }
}

extension ConfigKeyChange {
    /// Whether the key belongs to the configuration database.
    var isConfiguration: Bool { key.hasPrefix(ConfigMap.keyPrefix) }
}
