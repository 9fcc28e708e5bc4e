import CephCommon
import CephEncoding
import MonitorStore

/// The last change to one field of a subject, and the command that made it.
package struct BlamedChange: Hashable, Sendable {
    package enum Verdict: Hashable, Sendable {
        /// The command names this exact change, and finished at the time of the change.
        case command(LoggedCommand)
        /// Any of these commands could have made the change, but their arguments do not show it.
        case oneOf([LoggedCommand])
        /// No logged command explains the change. `near` lists the commands that finished around that time.
        case nobody(near: [LoggedCommand])
        /// The log begins later, or the change's time is unknown.
        case notInLog
    }

    /// The field's name, such as `size`.
    package let part: String
    /// Nil if there was none, or if ``isOldKnown`` is false.
    package let old: String?
    package let isOldKnown: Bool
    package let new: String?
    package let service: String
    package let version: UInt64
    package let time: UTime?
    package let isTimeEstimated: Bool
    /// Nil for a part that has not changed since the oldest version that the store has, which is ``version``.
    package internal(set) var verdict: Verdict?
}

/// Finds who last changed a subject, by matching the versions that changed it with the commands in the audit log.
package struct Blame {
    private let subject: BlameSubject
    private let reader: any KeyValueReader
    private let versions: BlameVersions
    private let order: PaxosOrder
    private let trail: AuditTrail

    package init(_ subject: BlameSubject, in reader: any KeyValueReader) throws {
        try self.init(subject, in: reader, order: PaxosOrder(reader: reader))
    }

    /// - Parameter order: the commit order and times of the versions.
    package init(_ subject: BlameSubject, in reader: any KeyValueReader, order: PaxosOrder) throws {
        (self.subject, self.reader) = (subject, reader)
        versions = try BlameVersions(subject, reader)
        self.order = order
        trail = try AuditTrail(reader)
    }

    /// The last change of each field, newest first; empty if no version contains the subject.
    package func changes() throws -> [BlamedChange] {
        var search = ChangeSearch(wanted: subject.part)
        let numbers = try versions.versions()
        for version in numbers.reversed() where !search.isDone {
            // An unreadable version must not prevent reporting the others.
            guard let touch = try? versions.touch(version) else { continue }
            search.goBack(to: version, touch)
        }
        if let oldest = numbers.first, !search.isDone { search.end(at: oldest, try versions.base(oldest)) }
        return search.found.filter(isWorthReporting).map(attributed).sorted {
            ($0.version, $1.part) > ($1.version, $0.part)
        }
    }

    /// Hides the settings of a new pool that have their default values.
    private func isWorthReporting(_ found: ChangeSearch.Found) -> Bool {
        guard subject.kind == .pool, subject.part == nil, found.old == nil || !found.isChange else {
            return true
        }
        return found.new.map { !PoolSetting(name: found.part, value: $0).isDefault } ?? true
    }

    private func attributed(_ found: ChangeSearch.Found) -> BlamedChange {
        let position = order.position(of: subject.service, found.version)
        let estimate = position > 0 ? order.time(at: position) : nil
        var change = BlamedChange(
            part: found.part, old: found.old, isOldKnown: found.isOldKnown, new: found.new,
            service: subject.service, version: found.version,
            time: found.time ?? estimate, isTimeEstimated: found.time == nil, verdict: nil)
        if found.isChange { change.verdict = verdict(on: change) }
        return change
    }

    private func verdict(on change: BlamedChange) -> BlamedChange.Verdict {
        guard let time = change.time, let begin = trail.begin, begin <= time else { return .notInLog }
        // A command is finished once its change is committed. An estimated time may be off by some seconds;
        // then the commit order shows which entries are later.
        let (before, after): (UInt32, UInt32) = change.isTimeEstimated ? (60, 60) : (0, 30)
        let position = order.position(of: subject.service, change.version)
        let near = trail.commands(
            from: UTime(seconds: time.seconds &- min(before, time.seconds), nanoseconds: time.nanoseconds),
            to: UTime(seconds: time.seconds &+ after, nanoseconds: time.nanoseconds)
        ).filter { command in
            let line = order.position(of: StorePrefix.log, command.version)
            return line == 0 || position == 0 || line > position
        }
        let matcher = CommandMatcher(subject, change)
        let nearest =
            change.isTimeEstimated ? near : near.sorted { $0.distance(to: time) < $1.distance(to: time) }
        if let command = nearest.first(where: { matcher.names($0) }) { return .command(command) }
        let all = nearest.filter {
            matcher.mayConcern($0) && $0.distance(to: time) <= (change.isTimeEstimated ? 60 : 5)
        }
        // The responsible command is in the first log version that was committed after the change.
        let possible = all.filter { $0.version == all.map(\.version).min() }
        if let closest = possible.first {
            // If all candidates have the same key and host, the closest one is enough.
            let senders = Set(possible.map(\.sender))
            return .oneOf(senders.count == 1 ? [closest] : possible)
        }
        return .nobody(near: Array(nearest.filter { $0.distance(to: time) <= 10 }.prefix(5)))
    }
}

/// Walks backwards through the versions, and finds where each field got its current value.
private struct ChangeSearch {
    struct Found {
        let part: String
        let old: String?
        let new: String?
        let version: UInt64
        let time: UTime?
        let isChange: Bool
        var isOldKnown = true
    }

    private struct Seen {
        let value: String?
        let version: UInt64
        let time: UTime?
    }

    let wanted: String?
    private(set) var found: [Found] = []
    private var done: Set<String> = []
    private var seen: [String: Seen] = [:]
    /// The earliest full state so far. A field that it lacks was removed by then.
    private var fullState: Seen?
    /// The earliest full state for each field that some full states do not record.
    private var fullStateOfUnrecorded: [String: Seen?] = [:]

    init(wanted: String?) { self.wanted = wanted }

    var isDone: Bool { wanted.map(done.contains) ?? false }

    mutating func goBack(to version: UInt64, _ touch: BlameTouch) {
        var parts = Set(touch.values.keys).union(touch.gone)
        if touch.isFullState { parts.formUnion(seen.keys) }
        parts.subtract(touch.unrecorded)
        for part in parts where !done.contains(part) && (wanted == nil || wanted == part) {
            let present = Seen(value: touch.values[part], version: version, time: touch.time)
            if touch.isChange {
                add(part, old: nil, present, isOldKnown: false)
            } else if let before = touch.before {
                add(part, old: before[part], seen[part] ?? present)
            } else if let later = seen[part] ?? fullStateAfter(part) {
                if later.value != present.value {
                    add(part, old: present.value, later)
                } else {
                    seen[part] = present
                }
            } else {
                seen[part] = present
            }
        }
        guard touch.isFullState else { return }
        for part in touch.unrecorded where fullStateOfUnrecorded[part] == nil {
            fullStateOfUnrecorded[part] = .some(fullState)
        }
        fullState = Seen(value: nil, version: version, time: touch.time)
    }

    private func fullStateAfter(_ part: String) -> Seen? {
        if let known = fullStateOfUnrecorded[part] { return known }
        return fullState
    }

    private mutating func add(_ part: String, old: String?, _ seen: Seen, isOldKnown: Bool = true) {
        done.insert(part)
        found.append(
            Found(
                part: part, old: old, new: seen.value, version: seen.version, time: seen.time, isChange: true,
                isOldKnown: isOldKnown))
    }

    /// - Parameter base: the values in the oldest version.
    mutating func end(at oldest: UInt64, _ base: BlameTouch) {
        goBack(to: oldest, base)
        for (part, last) in seen where !done.contains(part) {
            found.append(
                Found(
                    part: part, old: last.value, new: last.value, version: oldest, time: last.time,
                    isChange: false))
        }
    }
}
