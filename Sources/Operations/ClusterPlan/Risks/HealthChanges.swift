import CephCommon
import CephEncoding

/// The health checks that a plan raises and clears.
struct HealthChanges {
    /// The checks that are new, or that affect more items than before.
    let raised: [PlanRisk]
    let cleared: [String]

    init(from before: HealthCheckMap, to after: HealthCheckMap) {
        raised = after.checks.filter { code, check in
            check.severity != .ok && before.checks[code].map { Self.isWorse(check, than: $0, code) } ?? true
        }.map {
            PlanRisk(
                severity: Self.severity(of: $0.value, $0.key, before.checks[$0.key]), code: $0.key,
                message: "\($0.value.severity): \($0.value.summary)", items: $0.value.detail)
        }
        cleared = before.checks.filter { $0.value.severity != .ok && !after.checks.contains($0.key) }.keys
    }

    private static func severity(of check: HealthCheck, _ code: String, _ old: HealthCheck?) -> Severity {
        switch code {
        case "OSDMAP_FLAGS":
            mapFlags(check).subtracting(old.map(mapFlags) ?? []).contains { $0.hasPrefix("pause") }
                ? .outage : .notice
        case "POOL_FULL": .outage
        case "OSD_OUT_OF_ORDER_FULL": .notice
        // Other checks decide whether these stop I/O.
        case "POOL_NO_REDUNDANCY", "DEGRADED_STRETCH_MODE", "FS_DEGRADED", "FS_WITH_FAILED_MDS": .degraded
        case _ where code.hasSuffix("_DOWN"): .degraded
        default: check.severity == .warning ? .notice : .outage
        }
    }

    private static func isWorse(_ new: HealthCheck, than old: HealthCheck, _ code: String) -> Bool {
        // The counts of these checks are characters and lines, so they can fall while a flag is added.
        switch code {
        case "OSDMAP_FLAGS": !mapFlags(new).isSubset(of: mapFlags(old))
        case "OSD_FLAGS": !nodeFlags(new).isSubset(of: nodeFlags(old))
        default: old.count < new.count
        }
    }

    /// The flags in a summary such as `noout,noscrub flag(s) set`.
    private static func mapFlags(_ check: HealthCheck) -> Set<Substring> {
        Set(check.summary.prefix { $0 != " " }.split(separator: ","))
    }

    /// Splits lines such as `osd.1 has flags noout,noup` into one line for each flag.
    private static func nodeFlags(_ check: HealthCheck) -> Set<String> {
        Set(
            check.detail.flatMap { line in
                let start = line.lastIndex(of: " ") ?? line.startIndex
                return line[start...].dropFirst().split(separator: ",").map { "\(line[..<start]) \($0)" }
            })
    }
}
