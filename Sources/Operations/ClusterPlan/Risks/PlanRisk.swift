/// The harm that a risk can do.
enum Severity: Comparable, CaseIterable, Sendable {
    /// I/O and redundancy are unaffected.
    case notice
    /// I/O continues, with less redundancy or after a failover.
    case degraded
    /// I/O stops for some clients.
    case outage
    case dataLoss

    var name: String { self == .dataLoss ? "data-loss" : "\(self)" }

    init(argument: String) throws(PlanError) {
        guard let known = Self.allCases.first(where: { $0.name == argument.replacing(" ", with: "-") }) else {
            throw PlanError(
                usage:
                    "invalid --gate '\(argument)': expected \(Self.allCases.map(\.name).joined(separator: ", "))"
            )
        }
        self = known
    }
}

/// A harmful consequence of a plan.
struct PlanRisk: Sendable {
    let severity: Severity
    /// A name for scripts to match: one of `docs/operating/plan.md`, or the code of a health check.
    let code: String
    let message: String
    /// The affected PGs, OSDs, pools or keys.
    var items: [String] = []
    /// The step after which the risk exists, if the end state does not have it.
    var onlyAfter: String?

    /// The circumstance, unknown to the monitors, under which an outage happens; nil if it is certain.
    var condition: String? { severity == .outage ? ownCondition ?? Self.conditions[code] : nil }
    var ownCondition: String?

    var text: String {
        (onlyAfter.map { "after \($0): " } ?? "") + message + (condition.map { "; I/O stops if \($0)" } ?? "")
    }

    /// Orders risks by severity, and then by certainty.
    var weight: (Severity, Int) { (severity, condition == nil ? 1 : 0) }

    func only(if condition: String?) -> PlanRisk {
        var risk = self
        risk.ownCondition = condition
        return risk
    }

    private static let conditions = [
        "KEY_DELETED": "a deleted key is in use", "KEY_REPLACED": "an old key is in use",
        "KEYS_LOCKED_OUT": "a key with that cipher is in use",
        "CAPS_REPLACED": "a client needs a capability that it loses",
        "ADDRESS_BLOCKLISTED": "a client has a blocklisted address",
        "POOL_RENAMED": "a client or capability names the pool",
        "POOL_TAG_REMOVED": "a capability requires the tag",
        "POOL_SNAPSHOT_MODE": "a client takes a snapshot",
        "POOL_TIER_CHANGED": "the cache fills up or still has data",
        "FS_RENAMED": "a client or capability names the file system",
        "FS_DEFAULT_CHANGED": "a client names no file system",
        "FS_DATA_POOL_REMOVED": "a file layout names the pool",
        "FS_LIMIT_LOWERED": "a client exceeds the new limit",
        "OSD_TOO_OLD": "PGs need an OSD that has not been upgraded",
        "OSD_UNREACHABLE": "an OSD restarts on a host without an address in public_network",
        "SITE_WITHOUT_MONITOR": "a PG must peer while a site has no monitor",
    ]

    /// Whether a report with this risk need not list the other one. Of several sets of PGs, it lists only the largest.
    func covers(_ other: PlanRisk) -> Bool {
        code == other.code && weight >= other.weight
            && (code.hasPrefix("PG_")
                ? items.count >= other.items.count : Set(items).isSuperset(of: other.items))
    }
}

extension PlanRisk {
    /// A risk with a message such as `2 pools deleted: a, b`; nil if there are no items.
    init?(_ severity: Severity, _ code: String, _ items: [String], _ noun: String, _ fate: String) {
        guard !items.isEmpty else { return nil }
        self.init(
            severity: severity, code: code,
            message: "\(counted(items.count, noun)) \(fate): \(abbreviated(items))", items: items)
    }
}
