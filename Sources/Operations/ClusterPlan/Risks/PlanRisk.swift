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

    var text: String { (onlyAfter.map { "after \($0): " } ?? "") + message }

    /// Whether a report with this risk need not list the other one. Of several sets of PGs, it lists only the largest.
    func covers(_ other: PlanRisk) -> Bool {
        code == other.code && severity >= other.severity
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
