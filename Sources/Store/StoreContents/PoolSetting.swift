import CephEncoding
import CephPlacement
import CephTypes

/// A setting of a pool, under the name that `ceph osd pool set` has for it.
package struct PoolSetting {
    package enum Way { case set, quota }

    package let name: String
    /// The value, in the command's syntax.
    package let value: String
    package var way = Way.set

    package init(name: String, value: String, way: Way = .set) {
        self.name = name
        self.value = value
        self.way = way
    }

    /// The words after `ceph` that set it.
    package func words(pool: String) -> [String] {
        switch way {
        case .quota: return ["osd", "pool", "set-quota", pool, name, value]
        case .set:
            let isRisky = name == "hashpspool" || name == "size" && value == "1"
            return ["osd", "pool", "set", pool, name, value] + (isRisky ? ["--yes-i-really-mean-it"] : [])
        }
    }

    /// The commands that set it on an existing pool. A flag that forbids the change is cleared for the duration.
    package func commands(pool: String, flags: PGPool.Flags) -> [[String]] {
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
    package static func all(of pool: PGPool, in map: OSDMap) -> [PoolSetting] {
        let variables = PoolVariable.settings.filter { variable in
            switch variable.name {
            case "size": pool.isReplicated
            case "fast_read": pool.isErasure
            case "pg_autoscale_mode": PGPool.AutoscaleMode(rawValue: pool.autoscaleMode) != nil
            case "erasure_code_profile", "use_gmt_hitset": false
            case "hit_set_fpp": variable.text(pool, map) != nil
            default: variable.applies(to: pool)
            }
        }
        let first = ["crush_rule", "size", "min_size", "pg_autoscale_mode"]
        func rank(_ variable: PoolVariable) -> Int {
            first.firstIndex(of: variable.name) ?? first.count + (variable.flag == nil ? 0 : 1)
        }
        return variables.sorted { rank($0) < rank($1) }.map {
            PoolSetting(name: $0.name, value: $0.argument(pool, map))
        } + [
            PoolSetting(name: "max_objects", value: "\(pool.quotaMaxObjects)", way: .quota),
            PoolSetting(name: "max_bytes", value: "\(pool.quotaMaxBytes)", way: .quota),
        ]
    }

    /// Whether `osd pool set` can return to this value from another one.
    package var isRestorable: Bool {
        !(name.hasPrefix("allow_ec_") && value == "false" || name == "dedup_tier" && value == "0")
    }

    /// The nearest PG count at which a monitor accepts this setting.
    package func pgCount(nearest count: Int64) -> Int64 {
        guard let bound = Int64(value), bound > 0 else { return count }
        return name == "pg_num_min" ? max(count, bound) : name == "pg_num_max" ? min(count, bound) : count
    }

    /// Whether a new pool has this value by default.
    package var isDefault: Bool {
        switch name {
        case "crush_rule", "size", "min_size", "pg_autoscale_mode", "pg_num", "pgp_num": false
        case "hashpspool": value == "true"
        default: ["0", "false", "unset"].contains(value)
        }
    }

}
