import CephCluster
import CephCommon
import CephEncoding
import CephPlacement
import ConsensusTypes

/// Detects monitors, or whole CRUSH locations, that cannot reach each other although the leader may reach both
/// (`HealthMonitor::check_netsplit`).
extension HealthService {
    /// - Parameter down: the names of monitors that are out of the quorum.
    func checkNetsplits(_ next: inout HealthCheckMap, down: Set<String>) {
        let monmap = context.monmap
        guard context.has(.netsplitCheck), monmap.count >= 3, monmap.strategy == .connectivity else {
            netsplitsSince = [:]
            return
        }
        let ranks = Set(down.compactMap { monmap.rank(of: $0) }.map(Int32.init(clamping:)))
        let pairs = dependencies.observations.separatedPairs(without: ranks).compactMap {
            first, second in
            monmap.name(ofRank: Int(first)).flatMap { first in
                monmap.name(ofRank: Int(second)).map { MonitorPair(first, $0) }
            }
        }
        let locations = monmap.monitors.filter { !down.contains($0.key) }.map { ($0, location(of: $1)) }
        let splits = Netsplits(pairs: pairs, locations: locations).descriptions
        let now = environment.monotonicTime
        netsplitsSince = Dictionary(
            uniqueKeysWithValues: splits.map { ($0, netsplitsSince[$0] ?? now) })
        let grace = context.options.duration(.mon_netsplit_grace_period)
        let lasting = splits.filter { now - (netsplitsSince[$0] ?? now) >= grace }
        guard !lasting.isEmpty else { return }
        next.add(
            "MON_NETSPLIT", .warning,
            "\(lasting.count) network partition\(lasting.count > 1 ? "s" : "") detected",
            count: Int64(lasting.count), detail: lasting.map { "Netsplit detected between \($0)" })
    }

    /// The largest bucket that a monitor is in: its region rather than its rack; nil if it has no location.
    private func location(of member: MonInfo) -> String? {
        let crush = dependencies.osdMap().crush
        return member.crushLocation.max {
            (crush.type(named: $0.key) ?? -1) < (crush.type(named: $1.key) ?? -1)
        }?
        .value
    }

    /// Checks the monitors' CRUSH locations, by which a stretch cluster finds its sites
    /// (`check_mon_crush_loc_stretch_mode`).
    func checkLocations(_ next: inout HealthCheckMap) {
        let monmap = context.monmap
        guard context.has(.monitorLocationCheck), monmap.stretchModeEnabled else { return }
        let crush = dependencies.osdMap().crush
        let detail = monmap.monitors.filter { $0.key != monmap.tiebreakerMonitor }
            .flatMap(\.value.crushLocation.values).filter { crush.item(named: $0) == nil }
            .map { "CRUSH location \($0) does not exist" }
        guard !detail.isEmpty else { return }
        next.add(
            "NONEXISTENT_MON_CRUSH_LOC_STRETCH_MODE", .warning,
            "\(detail.count) monitor(s) have nonexistent CRUSH location", count: Int64(detail.count),
            detail: detail)
    }
}

/// The names of two monitors or locations, in sorted order.
struct MonitorPair: Hashable {
    let first: String
    let second: String

    init(_ one: String, _ other: String) { (first, second) = (min(one, other), max(one, other)) }
}

/// Summarizes disconnected monitor pairs: as two locations if no monitor of one reaches any of the other, and otherwise
/// as single monitors.
struct Netsplits {
    /// The partitions as text: locations first (`dc1 and dc2`), then monitors (`mon.a and mon.b`).
    let descriptions: [String]

    /// - Parameter locations: the location of each monitor that is not down.
    init(pairs: [MonitorPair], locations: [(name: String, location: String?)]) {
        let locationOf = Dictionary(
            locations.map { ($0.name, $0.location) }, uniquingKeysWith: { first, _ in first })
        var members: [String: Int] = [:]
        for case (_, let location?) in locations { members[location, default: 0] += 1 }
        func locationPair(_ pair: MonitorPair) -> MonitorPair? {
            guard case let one?? = locationOf[pair.first], case let other?? = locationOf[pair.second],
                one != other
            else { return nil }
            return MonitorPair(one, other)
        }
        let between = Dictionary(grouping: pairs.filter { locationPair($0) != nil }) { locationPair($0) }
        let splitLocations = Set(
            between.compactMap { locations, pairs in
                locations.flatMap {
                    pairs.count == (members[$0.first] ?? 0) * (members[$0.second] ?? 0) ? $0 : nil
                }
            })
        let single = pairs.filter { pair in !(locationPair(pair).map(splitLocations.contains) ?? false) }
        descriptions =
            splitLocations.map { "\($0.first) and \($0.second)" }.sorted()
            + single.map { "mon.\($0.first) and mon.\($0.second)" }.sorted()
    }
}
