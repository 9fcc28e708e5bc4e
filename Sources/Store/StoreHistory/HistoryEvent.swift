import CephCommon
import CephEncoding
import CephPlacement

/// The changes of one version of a service, or one line of the cluster log.
package struct HistoryEvent: Sendable, Hashable {
    /// The time of the change; nil if it cannot be estimated.
    package internal(set) var time: UTime?
    /// Whether the time is not the version's own, but that of values committed near it.
    package internal(set) var isEstimated: Bool
    /// `osdmap`
    package let service: String
    package let version: UInt64
    /// One sentence for each change, without line breaks.
    package private(set) var changes: [String]
    /// The Paxos version that committed ``version``; nil if the log no longer has it.
    package internal(set) var paxosVersion: UInt64?

    init(
        time: UTime?, isEstimated: Bool = false, service: String, version: UInt64, changes: [String]
    ) {
        self.time = time
        self.isEstimated = isEstimated
        self.service = service
        self.version = version
        self.changes = changes.map(\.onOneLine)
    }

    /// The same event with other sentences.
    func with(changes: [String]) -> HistoryEvent {
        var event = self
        event.changes = changes.map(\.onOneLine)
        return event
    }

    /// Maps have epochs, everything else has versions.
    private static let epochs: Set<String> = [
        StorePrefix.osdMap, StorePrefix.monMap, StorePrefix.mdsMap, StorePrefix.mgr, StorePrefix.gateways,
    ]

    /// `2026-11-21T07:50:03.123456+0000`, with a `~` in front where it is estimated.
    package var timeText: String {
        (isEstimated ? "~" : "") + (time?.description ?? "unknown time")
    }
}

extension HistoryEvent: CustomStringConvertible {
    package var description: String {
        let letter = Self.epochs.contains(service) ? "e" : "v"
        let commit = paxosVersion.map { "paxos \($0)  " } ?? ""
        return "\(timeText)  \(commit)\(service) \(letter)\(version): \(changes.joined(separator: "; "))"
    }
}

extension HistoryEvent {
    /// The event as a line of an archive: its fields, with tabs between them. No field has a tab or a line break.
    package var line: String {
        let time = time.map { "\($0)" } ?? ""
        let marks = (isEstimated ? "~" : "") + (paxosVersion.map(String.init) ?? "")
        return ([time, marks, service, "\(version)"] + changes).joined(separator: "\t")
    }

    /// - Returns: nil for a line in another format.
    package init?(line: String) {
        let fields = line.split(separator: "\t", omittingEmptySubsequences: false).map(String.init)
        guard fields.count >= 4, let version = UInt64(fields[3]) else { return nil }
        self.init(
            time: TypedTime(fields[0])?.start, isEstimated: fields[1].hasPrefix("~"), service: fields[2],
            version: version, changes: Array(fields[4...]))
        paxosVersion = UInt64(fields[1].trimmingPrefix("~"))
    }
}

extension HistoryEvent: CephDumpable {
    package func dump(to formatter: inout CephFormatter) {
        if let time { formatter.stream("time", time) } else { formatter.null("time") }
        formatter.bool("estimated", isEstimated)
        formatter.string("service", service)
        formatter.int("version", version)
        if let paxosVersion {
            formatter.int("paxos_version", paxosVersion)
        } else {
            formatter.null("paxos_version")
        }
        formatter.strings("changes", each: "change", changes)
    }
}

/// A version's changes in its service's history, before they are merged with those of other services.
struct HistoryMoment {
    /// The time, if the version contains one.
    var time: UTime?
    /// A lower limit for the time, which is probably close.
    var hint: UTime?
    /// Whether ``time`` may be long before the commit.
    var mayBeEarly = false
    /// Returns the changes. Describing them is most of a history's work, so it is left out for events that nobody wants.
    let describe: () -> [String]

    init(time: UTime? = nil, hint: UTime? = nil, describe: @escaping () -> [String]) {
        self.time = time
        self.hint = hint
        self.describe = describe
    }

    init(time: UTime? = nil, _ changes: [String]) { self.init(time: time) { changes } }
}

/// Describes the changes of a service's versions, one after the other. It keeps only the state before the
/// next one.
protocol ServiceHistory {
    var service: String { get }
    /// The existing versions, in order.
    func versions() throws -> [UInt64]
    /// Prepares for the version after a known one.
    /// - Returns: false if that version can only be described after replaying all earlier ones.
    mutating func begin(after known: UInt64) -> Bool
    /// Moves on to a version.
    /// - Throws: an error if it cannot be read. The next version can still be requested.
    mutating func moments(of version: UInt64) throws -> [HistoryMoment]
}

extension ServiceHistory {
    mutating func begin(after known: UInt64) -> Bool { false }
}

/// Collects sentences.
struct ChangeList {
    private(set) var lines: [String] = []

    var isEmpty: Bool { lines.isEmpty }

    mutating func add(_ line: String) { lines.append(line) }
    mutating func add(_ more: [String]) { lines.append(contentsOf: more) }

    /// `name old → new`, if they differ.
    mutating func compare<T: Equatable>(_ name: String, _ old: T, _ new: T) {
        if old != new { add("\(name) \(Self.shown(old)) → \(Self.shown(new))") }
    }

    /// Compares the fields of two values by their names.
    mutating func compare(
        _ prefix: String, fields old: [(String, String)], _ new: [(String, String)]
    ) {
        for ((name, before), (_, after)) in zip(old, new) { compare("\(prefix)\(name)", before, after) }
    }

    private static func shown(_ value: some Any) -> String {
        let text = "\(value)"
        return text.isEmpty ? "none" : text
    }
}

/// The differences of two maps: added, removed and changed values.
struct MapComparison<Key: CephOrdered, Value> {
    var added: [(key: Key, value: Value)] = []
    var removed: [(key: Key, value: Value)] = []
    var changed: [(key: Key, old: Value, new: Value)] = []

    init(_ old: CephMap<Key, Value>, _ new: CephMap<Key, Value>) where Key: Equatable, Value: Equatable {
        // Most maps share their storage with the previous version, so this takes no time.
        guard old != new else { return }
        // Both are sorted, so one walk over them is enough.
        var left = old.elements[...]
        var right = new.elements[...]
        while true {
            switch (left.first, right.first) {
            case (nil, nil): return
            case (let before?, let after?) where !Self.differ(before.key, after.key):
                if before.value != after.value { changed.append((after.key, before.value, after.value)) }
                left.removeFirst()
                right.removeFirst()
            case (let before?, let after) where after.map { Key.precedes(before.key, $0.key) } ?? true:
                removed.append(before)
                left.removeFirst()
            default:
                if let after = right.popFirst() { added.append(after) }
            }
        }
    }

    private static func differ(_ left: Key, _ right: Key) -> Bool {
        Key.precedes(left, right) || Key.precedes(right, left)
    }

    var isEmpty: Bool { added.isEmpty && removed.isEmpty && changed.isEmpty }
}

extension Sequence where Element: Hashable & CephOrdered {
    /// The added and the removed elements.
    func changes(since old: some Sequence<Element>) -> (added: [Element], removed: [Element]) {
        let before = Set(old)
        let after = Set(self)
        return (filter { !before.contains($0) }, old.filter { !after.contains($0) })
    }
}

/// `1 OSD`, `3 OSDs`
package func counted(_ count: Int, _ noun: String) -> String { "\(count) \(noun)\(count == 1 ? "" : "s")" }

/// A 16.16 fixed point weight as Ceph prints it.
package func weightText(_ weight: UInt32) -> String { CephNumber.general(OSDWeight.float(weight)) }
