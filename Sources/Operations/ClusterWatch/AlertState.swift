import CephCluster
import CephEncoding
import StatusPage
import StoreHistory

/// The active alerts, and the notifications that have not reached the webhook yet. This state is saved in the
/// archive directory, so that a restart neither repeats nor loses an alert.
struct AlertState: Codable, Equatable, Sendable {
    /// The command that caused an alert, and its sender.
    struct Cause: Codable, Equatable, Sendable {
        /// The sender's entity name, such as `client.admin`.
        var who: String
        /// The sender's address, such as `10.0.0.5:0/3210`; nil if the log has none.
        var from: String?
        /// The command without its arguments, which may contain secrets.
        var command: String
    }

    struct Open: Codable, Equatable, Sendable {
        var alert: Alert
        /// When the condition began, in seconds since 1970.
        var since: Double
        var hasFired = false
        var cause: Cause?

        private enum CodingKeys: String, CodingKey {
            case alert, since, cause
            case hasFired = "isTold"
        }
    }

    /// The size of the OSD map at some time, as the baseline for its growth.
    private struct MapSize: Codable, Equatable, Sendable {
        var size = 0
        var time = 0.0
    }

    /// A notification for the webhook.
    struct Notice: Codable, Equatable, Sendable {
        enum State: String, Codable, Sendable {
            /// A one-time change.
            case happened
            /// The start and the end of a condition.
            case began, ended
        }

        var alert: Alert
        var state: State
        var time: Double
        var cause: Cause?
        /// The earliest time to send the notification. The delay lets the audit log name the cause.
        var due: Double
        /// How often the webhook has rejected the notification; nil for never.
        var rejections: Int?
    }

    /// The length of the queue for an unreachable webhook. Beyond it, the oldest notifications are dropped.
    static let maxQueued = 1000
    /// The audit log records a command shortly after its effect is committed.
    private static let auditDelay = 5.0
    private static let followerKinds: Set<Alert.Kind> = [.noQuorum, .archiveUnwritable]
    private static let mapAge = 7 * 86400.0

    /// The time of the last evaluated state.
    private(set) var time = 0.0
    /// The cluster's fsid.
    private(set) var cluster = ""
    private(set) var open: [String: Open] = [:]
    private(set) var waiting: [Notice] = []
    /// How often each kind of alert has fired, for the metrics.
    private(set) var counts: [String: UInt64] = [:]
    private var map = MapSize()

    /// Whether a webhook is configured. Without one, nothing is queued.
    var hasWebhook = false { didSet { if !hasWebhook { waiting = [] } } }

    private enum CodingKeys: CodingKey { case time, cluster, open, waiting, counts, map }

    // MARK: Evaluation

    /// - Parameters:
    ///   - old: the previously evaluated state; nil for the first evaluation.
    ///   - now: in seconds since 1970.
    mutating func evaluate(_ snapshot: ClusterSnapshot, after old: ClusterSnapshot?, now: Double) {
        cluster = "\(snapshot.monMap.fsid)"
        if map.size == 0 || now - map.time > Self.mapAge {
            map = MapSize(size: snapshot.osdMapSize, time: now)
        }
        for alert in old.map({ AlertRules.changes(from: $0, to: snapshot) }) ?? [] {
            notify(alert, .happened, now)
        }
        // The follower's own alerts do not depend on commits.
        let kept = open.values.filter { Self.followerKinds.contains($0.alert.kind) }.map(\.alert)
        update(AlertRules.conditions(snapshot, mapSizeBefore: map.size) + kept, now)
        // An audit log entry is slightly older than the change that it caused.
        let earliest = old == nil ? 0 : time - 60
        findCauses(snapshot.commands.filter { $0.time.inSeconds >= earliest }, now)
        time = now
    }

    /// - Parameters:
    ///   - outage: why the cluster's state is unknown; nil if it is known.
    ///   - writeFailure: why the archive cannot be written; nil if it can.
    mutating func evaluateFollower(outage: String?, writeFailure: String? = nil, now: Double) {
        var present = open.values.map(\.alert).filter { !Self.followerKinds.contains($0.kind) }
        if let outage { present.append(Alert(kind: .noQuorum, subject: "cluster", text: outage)) }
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
            if entry.hasFired { notify(entry.alert, .ended, now) }
        }
        for alert in present {
            var entry = open[alert.id] ?? Open(alert: alert, since: now)
            entry.alert = alert
            if !entry.hasFired, now - entry.since >= AlertRules.delay(of: alert.kind) {
                entry.hasFired = true
                notify(alert, .began, now, entry.cause)
            }
            open[alert.id] = entry
        }
    }

    private mutating func notify(_ alert: Alert, _ state: Notice.State, _ now: Double, _ cause: Cause? = nil)
    {
        if state != .ended { counts[alert.kind.rawValue, default: 0] += 1 }
        guard hasWebhook else { return }
        let isComplete = state == .ended || cause != nil
        waiting.append(
            Notice(
                alert: alert, state: state, time: now, cause: cause,
                due: isComplete ? now : now + Self.auditDelay))
        if waiting.count > Self.maxQueued { waiting.removeFirst(waiting.count - Self.maxQueued) }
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

    /// Whether two states differ only in their time.
    func equalsIgnoringTime(_ other: AlertState) -> Bool {
        var other = other
        (other.time, other.hasWebhook) = (time, hasWebhook)
        return other == self
    }

    // MARK: Delivery

    /// The next notification to send; nil if none is due.
    func next(at now: Double) -> Notice? {
        waiting.first { $0.rejections == nil || $0.due <= now }.flatMap { $0.due <= now ? $0 : nil }
    }

    mutating func sent(_ notice: Notice) {
        guard let index = waiting.firstIndex(of: notice) else { return }
        // A rejected start or end of this condition is now outdated, and would arrive out of order.
        let earlier = waiting[..<index].filter { $0.state == .happened || $0.alert.id != notice.alert.id }
        waiting = earlier + waiting[(index + 1)...]
    }

    /// Postpones a notification, for longer each time, up to about an hour and a half.
    mutating func rejected(_ notice: Notice, at now: Double) {
        guard let index = waiting.firstIndex(of: notice) else { return }
        let count = max(0, min(notice.rejections ?? 0, 10))
        waiting[index].rejections = count + 1
        waiting[index].due = now + Double(5 << count)
    }
}
