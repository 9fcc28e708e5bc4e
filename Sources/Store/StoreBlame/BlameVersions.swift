import CephCluster
import CephCommon
import CephEncoding
import CephPlacement
import CephTypes
import NIOCore
import StoreContents
import StoreHistory
import StoreModel

/// Extracts one subject's values from individual versions, without building full maps.
struct BlameVersions {
    let subject: BlameSubject
    private let reader: any KeyValueReader
    private let newest: OSDMap
    /// The ids that pools of this name have had.
    private var pools: Set<Int64> = []

    init(_ subject: BlameSubject, _ reader: any KeyValueReader) throws {
        (self.subject, self.reader) = (subject, reader)
        newest = subject.service == StorePrefix.osdMap ? try ClusterState(reader).osdMap : OSDMap()
        if subject.kind == .pool {
            pools = Set(newest.poolNames.filter { $0.value == subject.name }.keys)
            if pools.isEmpty { pools = try formerPools() }
        }
    }

    /// A removed pool's name is in the version that created it.
    private func formerPools() throws -> Set<Int64> {
        let versions = try versions()
        for version in versions.reversed() {
            let names = (try? incremental(version))?.newPoolNames.filter { $0.value == subject.name } ?? [:]
            if let number = names.keys.last { return [number] }
        }
        let oldest = try versions.first.map { try MapVersions(reader: reader).osdMap($0) }
        return Set(oldest?.poolNames.filter { $0.value == subject.name }.keys ?? [])
    }

    func versions() throws -> [UInt64] {
        subject.kind == .config
            ? try ConfigHistory(reader: reader).versions() : try reader.storedVersions(of: subject.service)
    }

    /// - Returns: nil for a version that does not concern the subject.
    func touch(_ version: UInt64) throws -> BlameTouch? {
        switch subject.kind {
        case .pool, .flag, .crush, .rule, .profile, .osd: return try touch(incremental(version))
        case .config: return try configTouch(version)
        case .configKey:
            let changes = try KeyValueVersion.decode(
                from: try reader.value(of: StorePrefix.keyValues, version)
            ).changes
            guard let value = changes[subject.name] else { return nil }
            let text = value.map { counted($0.readableBytes, "byte") }
            return BlameTouch(
                values: text.map { ["value": $0] } ?? [:], gone: text == nil ? ["value"] : [],
                isFullState: false,
                isChange: true)
        case .auth:
            for change in try AuthVersion.decode(from: try reader.value(of: StorePrefix.auth, version))
                .changes
                .reversed()
            {
                guard case .authData(AuthMonitorIncremental.cephx, let data) = change else { continue }
                switch try KeyServerData.Incremental.decode(from: data) {
                case .add(let name, let auth) where "\(name)" == subject.name:
                    return BlameTouch(values: Self.parts(auth))
                case .remove(let name, _) where "\(name)" == subject.name: return BlameTouch()
                default: continue
                }
            }
            return nil
        case .fs, .module: return try fullState(version)
        }
    }

    /// The values in the oldest version, which has no predecessor to compare with.
    func base(_ version: UInt64) throws -> BlameTouch {
        switch subject.kind {
        // Before 16.2, no service records the changes of config-keys.
        case .configKey where version == 0: return BlameTouch()
        case .config, .configKey: return try storedValues()
        case _ where version <= 1: return BlameTouch()
        case .auth:
            let keys = try MapVersions(reader: reader).auth(version).keys.secrets
            return BlameTouch(
                values: keys.first { "\($0.key)" == subject.name }.map { Self.parts($0.value) } ?? [:])
        case .fs, .module: return try fullState(version) ?? BlameTouch()
        default: return parts(try MapVersions(reader: reader).osdMap(version))
        }
    }

    /// The present options or config-key. They have no full versions, but a value without a recorded change is also the oldest.
    private func storedValues() throws -> BlameTouch {
        var touch = BlameTouch(isFullState: false)
        guard subject.kind == .config else {
            let value = try reader.value(of: StoreKey(StorePrefix.configKeys, subject.name))
            touch.values["value"] = value.map { counted($0.readableBytes, "byte") }
            return touch
        }
        try ConfigHistory(reader: reader).forEachKey(from: "config/") { stored, value in
            let key = String(stored.trimmingPrefix("config/"))
            if subject.includes(optionKey: key) { touch.values[key] = value.cephText }
        }
        return touch
    }

    private func incremental(_ version: UInt64) throws -> OSDMap.Incremental {
        try OSDMap.Incremental.decode(from: try reader.value(of: StorePrefix.osdMap, version))
    }

    private static func parts(_ auth: EntityAuth) -> [String: String] {
        var parts = Dictionary(auth.capTexts.map { ($0.service, $0.text) }, uniquingKeysWith: { $1 })
        parts["key"] = "\(auth.key)"
        return parts
    }

    private func configTouch(_ version: UInt64) throws -> BlameTouch? {
        var keys: [(key: String, value: ByteBuffer)] = []
        try ConfigHistory(reader: reader).forEachKey(from: ConfigChangeSet.keyPrefix(of: version)) {
            keys.append(($0, $1))
        }
        let set = ConfigChangeSet(version: version, keys: keys)
        var touch = BlameTouch(isFullState: false, before: [:], time: set.stamp.isZero ? nil : set.stamp)
        for (key, change) in set.changes where subject.includes(optionKey: key) {
            touch.values[key] = change.new
            touch.before?[key] = change.previous
            if change.new == nil { touch.gone.insert(key) }
        }
        return touch.values.isEmpty && touch.gone.isEmpty ? nil : touch
    }

    private func fullState(_ version: UInt64) throws -> BlameTouch? {
        let value = try reader.value(of: subject.service, version)
        if subject.kind == .module {
            let isEnabled = try MgrMap.decode(from: value).modules.contains(subject.name)
            return BlameTouch(values: isEnabled ? ["module": "enabled"] : [:])
        }
        guard let map = try FSMap.decode(from: value).filesystem(named: subject.name)?.mdsMap else {
            return BlameTouch()
        }
        var touch = BlameTouch(time: map.modified.isZero ? nil : map.modified)
        for (name, value) in map.settings { touch.values[name] = value }
        touch.values["data pools"] = map.dataPools.map(String.init).joined(separator: ", ")
        touch.values["metadata pool"] = "\(map.metadataPool)"
        return touch
    }
}

// The subject's values in osdmap incrementals and in full maps.
extension BlameVersions {
    private func touch(_ incremental: OSDMap.Incremental) throws -> BlameTouch? {
        // Version 0.11.0 has put the full map into an incremental that renews a blocklist entry, and still listed all its changes.
        let listsChanges = !incremental.newBlocklist.isEmpty || !incremental.newRangeBlocklist.isEmpty
        if incremental.fullMap.readableBytes > 0, !listsChanges {
            var touch = parts(try OSDMap.decode(from: incremental.fullMap))
            touch.time = incremental.modified
            return touch
        }
        var touch = try touchOfParts(incremental)
        touch?.time = incremental.modified
        return touch
    }

    private func touchOfParts(_ incremental: OSDMap.Incremental) throws -> BlameTouch? {
        switch subject.kind {
        case .pool:
            if pools.contains(where: incremental.oldPools.contains) { return BlameTouch() }
            let pool = incremental.newPools.first { pools.contains($0.key) }?.value
            let name = incremental.newPoolNames.first { pools.contains($0.key) }?.value
            guard let pool else { return name.map { BlameTouch(values: ["name": $0], isFullState: false) } }
            return BlameTouch(values: parts(pool, name: name), unrecorded: name == nil ? ["name"] : [])
        case .flag:
            guard incremental.newFlags >= 0 else { return nil }
            return flagTouch(OSDMapFlags(rawValue: UInt32(bitPattern: incremental.newFlags)))
        case .crush:
            return incremental.crush.readableBytes > 0
                ? BlameTouch(values: ["map": "changed"], isChange: true) : nil
        case .rule:
            guard incremental.crush.readableBytes > 0 else { return nil }
            return ruleTouch(try CrushMap.decode(from: incremental.crush))
        case .profile:
            if let pairs = incremental.newErasureCodeProfiles[subject.name] {
                return BlameTouch(values: ["profile": pairs.pairsText])
            }
            return incremental.oldErasureCodeProfiles.contains(subject.name) ? BlameTouch() : nil
        default: return try osdTouch(incremental)
        }
    }

    private func osdTouch(_ incremental: OSDMap.Incremental) throws -> BlameTouch? {
        guard let osd = Int32(subject.name) else { return nil }
        var touch = BlameTouch(isFullState: false)
        if incremental.crush.readableBytes > 0 {
            touch.values = Self.parts(of: osd, in: try CrushMap.decode(from: incremental.crush))
            touch.gone = Set(["weight", "location", "class"]).subtracting(touch.values.keys)
        }
        // An incremental holds the state bits to toggle. Only a removal also clears the uuid.
        let toggled = incremental.newState[osd] ?? []
        if toggled.contains(.exists), incremental.newUUID[osd] == .zero {
            touch.gone.formUnion(["exists", "reweight", "primary-affinity"])
            return touch
        }
        // `osd new` sets a weight, which makes the OSD exist. Old releases toggle the bit instead.
        if toggled.contains(.exists) || toggled.contains(.new) && incremental.newWeight.contains(osd) {
            touch.values["exists"] = "yes"
        }
        if let weight = incremental.newWeight[osd] { touch.values["reweight"] = weightText(weight) }
        if let affinity = incremental.newPrimaryAffinity[osd] {
            touch.values["primary-affinity"] = weightText(affinity)
        }
        return touch.values.isEmpty && touch.gone.isEmpty ? nil : touch
    }

    private func parts(_ map: OSDMap) -> BlameTouch {
        switch subject.kind {
        case .pool:
            guard let (number, pool) = map.pools.first(where: { pools.contains($0.key) }) else {
                return BlameTouch()
            }
            return BlameTouch(values: parts(pool, name: map.poolNames[number]))
        case .flag: return flagTouch(map.flags)
        case .rule: return ruleTouch(map.crush)
        case .profile:
            return BlameTouch(
                values: map.erasureCodeProfiles[subject.name].map { ["profile": $0.pairsText] } ?? [:])
        case .osd:
            guard let osd = Int32(subject.name) else { return BlameTouch() }
            var values = Self.parts(of: osd, in: map.crush)
            guard map.exists(osd) else { return BlameTouch(values: values) }
            values["exists"] = "yes"
            values["reweight"] = weightText(map.weight(of: osd))
            values["primary-affinity"] = weightText(map.primaryAffinity(of: osd))
            return BlameTouch(values: values)
        default: return BlameTouch(values: ["map": "there"])
        }
    }

    /// An OSD's CRUSH weight, bucket and device class. An OSD in several buckets has a list of each.
    private static func parts(of osd: Int32, in crush: CrushMap) -> [String: String] {
        guard osd >= 0 else { return [:] }
        var weights: [String] = []
        var buckets: [String] = []
        for bucket in crush.existingBuckets where !crush.isShadow(bucket.id) {
            guard let position = bucket.items.firstIndex(of: osd) else { continue }
            weights.append(weightText(bucket.itemWeight(at: position)))
            buckets.append(crush.itemNames[bucket.id] ?? "\(bucket.id)")
        }
        var parts: [String: String] = [:]
        parts["class"] = crush.className(of: osd)
        guard !buckets.isEmpty else { return parts }
        parts["weight"] = Set(weights).count == 1 ? weights[0] : weights.joined(separator: ", ")
        parts["location"] = buckets.joined(separator: ", ")
        return parts
    }

    private func parts(_ pool: PGPool, name: String?) -> [String: String] {
        var parts = Dictionary(
            PoolSetting.all(of: pool, in: newest).map { ($0.name, $0.value) },
            uniquingKeysWith: { first, _ in first })
        parts["name"] = name
        for (application, pairs) in pool.applicationMetadata {
            parts[application] = pairs.isEmpty ? "enabled" : "enabled with \(pairs.pairsText)"
        }
        return parts
    }

    private func flagTouch(_ flags: OSDMapFlags) -> BlameTouch {
        let names = flags.names(at: .newest).split(separator: ",").map(String.init)
        let isSet = names.contains(subject.name) || subject.name == "pause" && names.contains("pausewr")
        return BlameTouch(values: ["flag": isSet ? "set" : "unset"])
    }

    private func ruleTouch(_ crush: CrushMap) -> BlameTouch {
        guard let number = crush.rule(named: subject.name), let rule = crush.rule(number) else {
            return BlameTouch()
        }
        return BlameTouch(values: ["rule": crush.summary(of: rule)])
    }
}
