import CephEncoding
import CephTypes
import MonitorStore

/// The last change of one part of a thing, and who made it.
public struct BlamedChange: Hashable, Sendable {
    public enum Verdict: Hashable, Sendable {
        /// The command says that very thing, and was finished when it changed.
        case command(LoggedCommand)
        /// One of these: they could have done it, and do not say what they changed.
        case oneOf([LoggedCommand])
        /// No command fits. These were finished near that time.
        case nobody(near: [LoggedCommand])
        /// The log begins later, or the change's time is unknown.
        case logIsSilent
    }

    /// `size`
    public let part: String
    /// Nil if there was none, or if ``isOldKnown`` is false.
    public let old: String?
    public let isOldKnown: Bool
    public let new: String?
    public let service: String
    public let version: UInt64
    public let time: UTime?
    public let isTimeEstimated: Bool
    /// Nil for a part that has not changed since the oldest version that the store has, which is ``version``.
    public internal(set) var verdict: Verdict?
}

/// Finds who last changed a thing: from the versions in which it changed, and the commands that were finished at that time.
public struct Blame {
    private let subject: BlameSubject
    private let reader: any KeyValueReader
    private let versions: BlameVersions
    private let order: PaxosOrder
    private let trail: AuditTrail

    public init(_ subject: BlameSubject, in reader: any KeyValueReader) throws {
        try self.init(subject, in: reader, order: PaxosOrder(reader: reader))
    }

    /// - Parameter order: when which version was committed.
    package init(_ subject: BlameSubject, in reader: any KeyValueReader, order: PaxosOrder) throws {
        (self.subject, self.reader) = (subject, reader)
        versions = try BlameVersions(subject, reader)
        self.order = order
        trail = try AuditTrail(reader)
    }

    /// The last change of each part, the newest first. Nothing if no version knows the thing.
    public func changes() throws -> [BlamedChange] {
        var search = ChangeSearch(wanted: subject.part)
        let numbers = try versions.versions()
        for version in numbers.reversed() where !search.isDone {
            // A version that can't be read is no reason to tell nothing of the others.
            guard let touch = try? versions.touch(version) else { continue }
            search.goBack(to: version, touch)
        }
        if let oldest = numbers.first, !search.isDone { search.end(at: oldest, try versions.base(oldest)) }
        return search.found.filter(isWorthTelling).map(judged).sorted {
            ($0.version, $1.part) > ($1.version, $0.part)
        }
    }

    /// Of all the settings that a new pool has, those that somebody chose.
    private func isWorthTelling(_ found: ChangeSearch.Found) -> Bool {
        guard subject.kind == .pool, subject.part == nil, found.old == nil || !found.isChange else {
            return true
        }
        return found.new.map { !PoolSetting(name: found.part, value: $0).isDefault } ?? true
    }

    private func judged(_ found: ChangeSearch.Found) -> BlamedChange {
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
        guard let time = change.time, let begin = trail.begin, begin <= time else { return .logIsSilent }
        // A command is finished once its change is committed. An estimated time may be off by some seconds; then the order of
        // the commits tells which lines are later.
        let (before, after): (UInt32, UInt32) = change.isTimeEstimated ? (60, 60) : (0, 30)
        let position = order.position(of: subject.service, change.version)
        let near = trail.commands(
            from: UTime(seconds: time.seconds &- min(before, time.seconds), nanoseconds: time.nanoseconds),
            to: UTime(seconds: time.seconds &+ after, nanoseconds: time.nanoseconds)
        ).filter { command in
            let line = order.position(of: "logm", command.version)
            return line == 0 || position == 0 || line > position
        }
        let judge = CommandJudge(subject, change)
        let nearest =
            change.isTimeEstimated ? near : near.sorted { $0.distance(to: time) < $1.distance(to: time) }
        if let command = nearest.first(where: { judge.names($0) }) { return .command(command) }
        let all = nearest.filter {
            judge.mayConcern($0) && $0.distance(to: time) <= (change.isTimeEstimated ? 60 : 5)
        }
        // The line of the right one is among the first that were committed after the change.
        let possible = all.filter { $0.version == all.map(\.version).min() }
        if let closest = possible.first {
            // Several with one key from one host accuse nobody else.
            let senders = Set(possible.map(\.sender))
            return .oneOf(senders.count == 1 ? [closest] : possible)
        }
        return .nobody(near: Array(nearest.filter { $0.distance(to: time) <= 10 }.prefix(5)))
    }
}

/// Goes back through versions, and notes for each part where it last became what it is.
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
    /// The earliest whole state so far: what it lacks was gone by then.
    private var whole: Seen?
    /// The same for parts of which some whole states say nothing.
    private var wholeOfSilent: [String: Seen?] = [:]

    init(wanted: String?) { self.wanted = wanted }

    var isDone: Bool { wanted.map(done.contains) ?? false }

    mutating func goBack(to version: UInt64, _ touch: BlameTouch) {
        var parts = Set(touch.values.keys).union(touch.gone)
        if touch.isWhole { parts.formUnion(seen.keys) }
        parts.subtract(touch.silent)
        for part in parts where !done.contains(part) && (wanted == nil || wanted == part) {
            let present = Seen(value: touch.values[part], version: version, time: touch.time)
            if touch.isChange {
                add(part, old: nil, present, isOldKnown: false)
            } else if let before = touch.before {
                add(part, old: before[part], seen[part] ?? present)
            } else if let later = seen[part] ?? wholeAfter(part) {
                if later.value != present.value {
                    add(part, old: present.value, later)
                } else {
                    seen[part] = present
                }
            } else {
                seen[part] = present
            }
        }
        guard touch.isWhole else { return }
        for part in touch.silent where wholeOfSilent[part] == nil { wholeOfSilent[part] = .some(whole) }
        whole = Seen(value: nil, version: version, time: touch.time)
    }

    private func wholeAfter(_ part: String) -> Seen? {
        if let known = wholeOfSilent[part] { return known }
        return whole
    }

    private mutating func add(_ part: String, old: String?, _ seen: Seen, isOldKnown: Bool = true) {
        done.insert(part)
        found.append(
            Found(
                part: part, old: old, new: seen.value, version: seen.version, time: seen.time, isChange: true,
                isOldKnown: isOldKnown))
    }

    /// - Parameter base: what the oldest version has.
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
