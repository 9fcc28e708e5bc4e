import CephEncoding
import CephTypes
import StatusPage
import StoreAnalysis

/// Which alerts are open, and which have not reached the webhook yet. It lies beside the archive's files, so that a restart
/// neither repeats nor forgets one.
struct AlertBook: Codable, Equatable, Sendable {
    /// A command that did something, and whose it was.
    struct Cause: Codable, Equatable, Sendable {
        /// `client.admin`
        var who: String
        /// `10.0.0.5:0/3210`; nil where the log has none.
        var from: String?
        /// Without its arguments: they may have secrets.
        var command: String
    }

    struct Open: Codable, Equatable, Sendable {
        var alert: Alert
        /// In seconds since 1970.
        var since: Double
        var isTold = false
        var cause: Cause?
    }

    /// The bytes of the OSD map, some days ago.
    private struct MapSize: Codable, Equatable, Sendable {
        var size = 0
        var time = 0.0
    }

    /// Something to tell, with who did it.
    struct Notice: Codable, Equatable, Sendable {
        enum State: String, Codable, Sendable {
            /// It happened, once.
            case happened
            /// It is so, until it has ended.
            case began, ended
        }

        var alert: Alert
        var state: State
        var time: Double
        var cause: Cause?
        /// When the audit log has had its time to say who.
        var due: Double
    }

    /// An unreachable webhook is owed so many. After that, the oldest are dropped.
    static let mostWaiting = 1000
    /// Monitors write a command down a moment after it has had its effect.
    private static let auditDelay = 5.0
    private static let ownKinds: Set<Alert.Kind> = [.noQuorum, .archiveUnwritable]
    private static let mapAge = 7 * 86400.0

    /// When the cluster was looked at last.
    private(set) var time = 0.0
    /// Its fsid.
    private(set) var cluster = ""
    private(set) var open: [String: Open] = [:]
    private(set) var waiting: [Notice] = []
    /// How often each kind has come, for the metrics.
    private(set) var counts: [String: UInt64] = [:]
    private var map = MapSize()

    /// Whether anybody wants to be told.
    var isWanted = false { didSet { if !isWanted { waiting = [] } } }

    private enum CodingKeys: CodingKey { case time, cluster, open, waiting, counts, map }

    // MARK: Looking

    /// - Parameters:
    ///   - old: the cluster when it was looked at last; nil for the first time.
    ///   - now: in seconds since 1970.
    mutating func look(at facts: ClusterFacts, after old: ClusterFacts?, now: Double) {
        cluster = "\(facts.monMap.fsid)"
        if map.size == 0 || now - map.time > Self.mapAge { map = MapSize(size: facts.osdMapSize, time: now) }
        for alert in old.map({ AlertRules.happenings(from: $0, to: facts) }) ?? [] {
            tell(alert, .happened, now)
        }
        // Commits say nothing about the alerts that the follower raises itself.
        let kept = open.values.filter { Self.ownKinds.contains($0.alert.kind) }.map(\.alert)
        update(AlertRules.conditions(facts, mapSizeBefore: map.size) + kept, now)
        // The line in the log is a little older than what it caused.
        let earliest = old == nil ? 0 : time - 60
        findCauses(facts.commands.filter { $0.time.seconds1970 >= earliest }, now)
        time = now
    }

    /// - Parameters:
    ///   - trouble: why the cluster's state is unknown; nil if it is known.
    ///   - writeFailure: why the archive cannot be written; nil if it can.
    mutating func look(_ trouble: String?, writeFailure: String? = nil, now: Double) {
        var present = open.values.map(\.alert).filter { !Self.ownKinds.contains($0.kind) }
        if let trouble { present.append(Alert(kind: .noQuorum, subject: "cluster", text: trouble)) }
        if let writeFailure {
            present.append(
                Alert(
                    kind: .archiveUnwritable, subject: "archive",
                    text: "cannot write the archive: \(writeFailure)"))
        }
        update(present, now)
    }

    private mutating func update(_ present: [Alert], _ now: Double) {
        let ids = Set(present.map(\.id))
        for (id, entry) in open.sorted(by: { $0.key < $1.key }) where !ids.contains(id) {
            open[id] = nil
            if entry.isTold { tell(entry.alert, .ended, now) }
        }
        for alert in present {
            var entry = open[alert.id] ?? Open(alert: alert, since: now)
            entry.alert = alert
            if !entry.isTold, now - entry.since >= AlertRules.delay(of: alert.kind) {
                entry.isTold = true
                tell(alert, .began, now, entry.cause)
            }
            open[alert.id] = entry
        }
    }

    private mutating func tell(_ alert: Alert, _ state: Notice.State, _ now: Double, _ cause: Cause? = nil) {
        if state != .ended { counts[alert.kind.rawValue, default: 0] += 1 }
        guard isWanted else { return }
        let isComplete = state == .ended || cause != nil
        waiting.append(
            Notice(
                alert: alert, state: state, time: now, cause: cause,
                due: isComplete ? now : now + Self.auditDelay))
        if waiting.count > Self.mostWaiting { waiting.removeFirst(waiting.count - Self.mostWaiting) }
    }

    private mutating func findCauses(_ commands: [LoggedCommand], _ now: Double) {
        guard !commands.isEmpty else { return }
        for (id, entry) in open where entry.cause == nil && now - entry.since < 60 {
            open[id]?.cause = AlertRules.cause(of: entry.alert, in: commands)
        }
        for index in waiting.indices where waiting[index].cause == nil && waiting[index].state != .ended {
            guard let cause = AlertRules.cause(of: waiting[index].alert, in: commands) else { continue }
            waiting[index].cause = cause
            waiting[index].due = waiting[index].time
        }
    }

    /// Whether two differ in their time alone.
    func isLike(_ other: AlertBook) -> Bool {
        var other = other
        (other.time, other.isWanted) = (time, isWanted)
        return other == self
    }

    // MARK: Telling

    /// The next one to send; nil if there is none yet.
    func next(at now: Double) -> Notice? { waiting.first.flatMap { $0.due <= now ? $0 : nil } }

    mutating func sent(_ notice: Notice) {
        if let index = waiting.firstIndex(of: notice) { waiting.remove(at: index) }
    }
}
