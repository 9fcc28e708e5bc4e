import CephEncoding
import CephTypes

/// Detects monitors, or whole CRUSH locations, that cannot reach each other although the leader may reach both
/// (`HealthMonitor::check_netsplit`).
extension HealthService {
    /// - Parameter down: the names of monitors that are out of the quorum.
    func checkNetsplits(_ next: inout HealthCheckMap, down: Set<String>) {
        let monmap = monitor.monmap
        guard monitor.level >= .tentacle, monmap.count >= 3, monmap.strategy == .connectivity else {
            netsplitsSince = [:]
            return
        }
        let ranks = Set(down.compactMap { monmap.rank(of: $0) }.map(Int32.init(clamping:)))
        let pairs = monitor.elector.tracker.separatedPairs(without: ranks).compactMap { first, second in
            monmap.name(ofRank: Int(first)).flatMap { first in
                monmap.name(ofRank: Int(second)).map { MonitorPair(first, $0) }
            }
        }
        let places = monmap.monitors.filter { !down.contains($0.key) }.map { ($0, place(of: $1)) }
        let splits = Netsplits(pairs: pairs, places: places).descriptions
        let now = environment.monotonicTime
        netsplitsSince = Dictionary(
            uniqueKeysWithValues: splits.map { ($0, netsplitsSince[$0] ?? now) })
        let grace = monitor.options.duration("mon_netsplit_grace_period")
        let lasting = splits.filter { now - (netsplitsSince[$0] ?? now) >= grace }
        guard !lasting.isEmpty else { return }
        next.add(
            "MON_NETSPLIT", .warning,
            "\(lasting.count) network partition\(lasting.count > 1 ? "s" : "") detected",
            count: Int64(lasting.count), detail: lasting.map { "Netsplit detected between \($0)" })
    }

    /// The largest bucket that a monitor is in: its region rather than its rack; nil if it has no location.
    private func place(of member: MonInfo) -> String? {
        let crush = monitor.osdMap.crush
        return member.crushLocation.max {
            (crush.type(named: $0.key) ?? -1) < (crush.type(named: $1.key) ?? -1)
        }?
        .value
    }

    /// Checks the monitors' CRUSH locations, by which a stretch cluster finds its sites
    /// (`check_mon_crush_loc_stretch_mode`).
    func checkPlaces(_ next: inout HealthCheckMap) {
        let monmap = monitor.monmap
        guard monitor.level >= .tentacle, monmap.stretchModeEnabled else { return }
        let crush = monitor.osdMap.crush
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

/// Two names, in order.
struct MonitorPair: Hashable {
    let first: String
    let second: String

    init(_ one: String, _ other: String) { (first, second) = (min(one, other), max(one, other)) }
}

/// Summarizes disconnected monitor pairs: as two locations if no monitor of one reaches any of the other, and otherwise
/// as single monitors.
struct Netsplits {
    /// `dc1 and dc2`, then `mon.a and mon.b`.
    let descriptions: [String]

    /// - Parameter places: the location of each monitor that is not down.
    init(pairs: [MonitorPair], places: [(name: String, place: String?)]) {
        let placeOf = Dictionary(places.map { ($0.name, $0.place) }, uniquingKeysWith: { first, _ in first })
        var members: [String: Int] = [:]
        for case (_, let place?) in places { members[place, default: 0] += 1 }
        func placePair(_ pair: MonitorPair) -> MonitorPair? {
            guard case let one?? = placeOf[pair.first], case let other?? = placeOf[pair.second], one != other
            else { return nil }
            return MonitorPair(one, other)
        }
        let between = Dictionary(grouping: pairs.filter { placePair($0) != nil }) { placePair($0) }
        let whole = Set(
            between.compactMap { places, pairs in
                places.flatMap {
                    pairs.count == (members[$0.first] ?? 0) * (members[$0.second] ?? 0) ? $0 : nil
                }
            })
        let single = pairs.filter { pair in !(placePair(pair).map(whole.contains) ?? false) }
        descriptions =
            whole.map { "\($0.first) and \($0.second)" }.sorted()
            + single.map { "mon.\($0.first) and mon.\($0.second)" }.sorted()
    }
}
