import CephEncoding
import CephTypes

/// A setting of a pool, under the name that `ceph osd pool set` has for it.
struct PoolSetting {
    enum Way { case set, quota }

    let name: String
    /// The value, in the command's syntax.
    let value: String
    var way = Way.set

    /// The words after `ceph` that set it.
    func words(pool: String) -> [String] {
        switch way {
        case .quota: return ["osd", "pool", "set-quota", pool, name, value]
        case .set:
            let isRisky = name == "hashpspool" || name == "size" && value == "1"
            return ["osd", "pool", "set", pool, name, value] + (isRisky ? ["--yes-i-really-mean-it"] : [])
        }
    }

    /// The commands that set it on an existing pool. A flag that forbids the change is cleared for the duration.
    func commands(pool: String, flags: PGPool.Flags) -> [[String]] {
        let lock: String? =
            switch name {
            case "size", "min_size": flags.contains(.noSizeChange) ? "nosizechange" : nil
            case "pg_num", "pgp_num": flags.contains(.noPGChange) ? "nopgchange" : nil
            default: nil
            }
        guard let lock else { return [words(pool: pool)] }
        return [PoolSetting(name: lock, value: "false"), self, PoolSetting(name: lock, value: "true")]
            .map { $0.words(pool: pool) }
    }

    /// All settings of a pool in the order in which they can be applied: `size` also sets `min_size`, and some
    /// flags forbid later changes.
    static func all(of pool: PGPool, in map: OSDMap) -> [PoolSetting] {
        var list: [PoolSetting] = []
        func add(_ name: String, _ value: String, _ way: Way = .set) {
            list.append(PoolSetting(name: name, value: value, way: way))
        }
        add("crush_rule", map.ruleName(pool.crushRule))
        if pool.isReplicated { add("size", "\(pool.size)") }
        add("min_size", "\(pool.minSize)")
        if pool.autoscaleMode <= 2 { add("pg_autoscale_mode", pool.autoscaleModeName) }
        add("pg_num", "\(pool.pgNumTarget)")
        add("pgp_num", "\(pool.pgpNumTarget)")
        add("max_objects", "\(pool.quotaMaxObjects)", .quota)
        add("max_bytes", "\(pool.quotaMaxBytes)", .quota)
        if pool.isErasure {
            add("fast_read", "\(pool.fastRead)")
            add("allow_ec_overwrites", "\(pool.flags.contains(.ecOverwrites))")
            add("allow_ec_optimizations", "\(pool.allowsECOptimizations)")
        }
        for (name, key) in optionNames { add(name, text(pool.options[key], of: key, name: name, map)) }
        for (name, flag) in flagNames { add(name, "\(pool.flags.contains(flag))") }
        return list
    }

    /// Whether a new pool has this value by default.
    var isDefault: Bool {
        switch name {
        case "crush_rule", "size", "min_size", "pg_autoscale_mode", "pg_num", "pgp_num": false
        default: ["0", "false", "unset"].contains(value)
        }
    }

    private static let flagNames: [(String, PGPool.Flags)] = [
        ("bulk", .bulk), ("noscrub", .noScrub), ("nodeep-scrub", .noDeepScrub), ("eio", .eio),
        ("write_fadvise_dontneed", .writeFadviseDontNeed), ("nopgchange", .noPGChange),
        ("nosizechange", .noSizeChange),
        ("nodelete", .noDelete),
    ]

    private static let optionNames: [(name: String, key: PoolOptions.Key)] = (Int32(0)..<64).compactMap {
        number in
        let key = PoolOptions.Key(rawValue: number)
        guard let name = key.name else { return nil }
        return (name: name, key: key)
    }

    private static let checksums = ["", "none", "xxhash32", "xxhash64", "crc32c", "crc32c_16", "crc32c_8"]

    private static func text(
        _ value: PoolOptions.Value?, of key: PoolOptions.Key, name: String, _ map: OSDMap
    ) -> String {
        switch value {
        case .string(let text)?: return text
        case .double(let number)?:
            return number == number.rounded() && abs(number) < 1e9 ? "\(Int(number))" : "\(number)"
        case .int(let number)?:
            if name == "csum_type", number > 0, number < checksums.count { return checksums[Int(number)] }
            if name == "dedup_tier" { return map.poolNames[number] ?? "\(number)" }
            return "\(number)"
        // 0 clears a numeric option, and "unset" clears a string option.
        case nil: return key.kind == .string || name == "csum_type" ? "unset" : "0"
        }
    }
}
