import CephCluster
import CephCommon
import CephEncoding
import StoreContents
import StoreHistory
import StoreModel

/// A change to one field of a subject, and the command that made it.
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
    /// The Paxos version that committed ``version``; nil if the log no longer has it.
    var paxosVersion: UInt64?
    /// The section of an option, such as `osd`, unless the subject names it.
    var section: String?

    /// Whether a client's command made the change, as opposed to a daemon.
    var isByClient: Bool {
        switch verdict {
        case .command(let command): command.entity.hasPrefix("client.")
        case .oneOf(let commands): commands.contains { $0.entity.hasPrefix("client.") }
        default: false
        }
    }
}

/// Finds who changed a subject, by matching the versions that changed it with the commands in the audit log.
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

    /// The last changes of each field, newest first, and the number of changes that are left out.
    ///
    /// A daemon such as the autoscaler may make any number of changes, so the last change by a client is always included.
    /// - Parameter count: the number of changes for each field.
    package func changes(last count: Int) throws -> (shown: [BlamedChange], omitted: Int) {
        let all = try search().filter(isWorthReporting)
        let shown = Dictionary(grouping: all, by: \.part).values.flatMap { found in
            let newest = found.prefix(count).map(attributed)
            guard !newest.contains(where: \.isByClient) else { return newest }
            let earlier = found.dropFirst(count).lazy.map(attributed).first(where: \.isByClient)
            return newest + [earlier].compactMap(\.self)
        }
        let sorted = shown.sorted {
            ($0.version, $1.section ?? "", $1.part) > ($1.version, $0.section ?? "", $0.part)
        }
        return (sorted, all.count - shown.count)
    }

    private func search() throws -> [ChangeSearch.Found] {
        // The fields of the configuration include their sections, and `BlameVersions` selects them.
        var search = ChangeSearch(wanted: subject.kind == .config ? nil : subject.part)
        let numbers = try versions.versions()
        for version in numbers.reversed() {
            // An unreadable version must not prevent reporting the others.
            guard let touch = try? versions.touch(version) else { continue }
            search.goBack(to: version, touch)
        }
        let oldest = numbers.first ?? 0
        search.end(at: oldest, try versions.base(oldest))
        return search.found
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
        let option = subject.kind == .config ? BlameSubject.option(atKey: found.part) : nil
        var change = BlamedChange(
            part: option?.name ?? found.part, old: found.old, isOldKnown: found.isOldKnown, new: found.new,
            service: subject.service, version: found.version,
            time: found.time ?? estimate, isTimeEstimated: found.time == nil, verdict: nil)
        change.paxosVersion = position > 0 && found.isChange ? position : nil
        change.section = option?.section == subject.name ? nil : option?.section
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
            from: time.advanced(by: .seconds(-Int64(before))),
            to: time.advanced(by: .seconds(after))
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
