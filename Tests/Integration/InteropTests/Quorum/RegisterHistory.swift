/// A history of register operations, with a linearizability check.
///
/// No value is written twice, so a fast check is exact. Each value has a zone between the earliest end and
/// the latest start of its operations, and the zones must not conflict (Gibbons and Korach, "Testing shared
/// memories").
struct RegisterHistory: Sendable {
    enum Action: Hashable, Sendable {
        case read, write
        /// Compare-and-set: writes only if the register has this value.
        case replace(String)
    }

    enum Outcome: Hashable, Sendable {
        case done
        /// The operation had no effect, and never will.
        case refused
        /// The operation may have taken effect, or may do so later.
        case unknown
    }

    struct Operation: Hashable, Sendable {
        var register: String
        var action: Action
        var value: String
        var began: Double
        var ended: Double
        var outcome: Outcome
        /// The client's name, for failure reports.
        var client: String

        init(
            _ action: Action, _ register: String, _ value: String, _ span: ClosedRange<Double>,
            _ outcome: Outcome = .done, by client: String = ""
        ) {
            (self.action, self.register, self.value) = (action, register, value)
            (began, ended) = (span.lowerBound, span.upperBound)
            (self.outcome, self.client) = (outcome, client)
        }

        fileprivate var mayHaveWritten: Bool { action != .read && outcome != .refused }
        fileprivate var hasRead: Bool { action == .read && outcome == .done }
        /// The latest time at which the operation can have taken effect.
        fileprivate var deadline: Double { outcome == .done ? ended : .infinity }
    }

    var operations: [Operation] = []

    init(_ operations: [Operation] = []) { self.operations = operations }

    /// Descriptions of the linearizability violations; empty if there are none.
    var violations: [String] {
        Dictionary(grouping: operations, by: \.register).sorted { $0.key < $1.key }
            .flatMap { _, operations in
                let isChain = operations.contains { if case .replace = $0.action { true } else { false } }
                return isChain ? Self.breaks(inChain: operations) : Self.overlaps(operations)
            }
    }

    private static func sentence(_ text: String, _ operations: [Operation]) -> String {
        "\(text): " + operations.map { "\($0)" }.joined(separator: "; ")
    }

    /// Groups operations by value, and reports reads that are invalid on their own.
    private static func sorted(
        _ operations: [Operation]
    ) -> (writes: [String: Operation], reads: [String: [Operation]], wrong: [String]) {
        let writes = Dictionary(operations.filter(\.mayHaveWritten).map { ($0.value, $0) }) { first, _ in
            first
        }
        let reads = Dictionary(grouping: operations.filter(\.hasRead), by: \.value)
        let refused = Set(operations.filter { $0.action != .read && $0.outcome == .refused }.map(\.value))
        let wrong = reads.compactMap { value, all -> String? in
            guard let write = writes[value] else {
                let why = refused.contains(value) ? "was refused" : "never was"
                return sentence("a value was read whose write \(why)", Array(all.prefix(1)))
            }
            return all.first { $0.ended < write.began }.map {
                sentence("a value was read before it was written", [$0, write])
            }
        }
        return (writes, reads, wrong)
    }

    // MARK: Plain registers

    /// The interval between the earliest end and the latest start of a value's operations, in either order.
    private struct Zone {
        let first: Operation
        let last: Operation
        /// Whether the register must have held the value throughout the zone.
        var isSolid: Bool { first.deadline < last.began }
        var start: Double { min(first.deadline, last.began) }
        var end: Double { max(first.deadline, last.began) }
    }

    private static func overlaps(_ operations: [Operation]) -> [String] {
        let (writes, reads, found) = sorted(operations)
        var wrong = found
        let zones = writes.compactMap { value, write -> Zone? in
            // An unacknowledged write that was never read may not have happened.
            guard write.outcome == .done || reads[value] != nil else { return nil }
            let all = [write] + (reads[value] ?? [])
            guard let first = all.min(by: { $0.deadline < $1.deadline }),
                let last = all.max(by: { $0.began < $1.began })
            else { return nil }
            return Zone(first: first, last: last)
        }
        let solid = zones.filter(\.isSolid).sorted { $0.start < $1.start }
        var farthest: [Zone] = []
        for zone in solid {
            if let top = farthest.last, zone.start < top.end {
                wrong.append(
                    sentence(
                        "two values were each there before and after the other",
                        [top.first, zone.first, top.last, zone.last]))
            }
            farthest.append(farthest.last.map { $0.end > zone.end ? $0 : zone } ?? zone)
        }
        for zone in zones where !zone.isSolid {
            let earlier = solid.prefix { $0.start < zone.start }.count
            guard earlier > 0, farthest[earlier - 1].end > zone.end else { continue }
            let around = farthest[earlier - 1]
            wrong.append(
                sentence(
                    "stale: another value was there before and after all that was done with this one",
                    [around.first, zone.first, zone.last, around.last]))
        }
        return wrong
    }

    // MARK: Compare-and-set registers

    /// Each value replaced exactly one other, so their order is known. Only a valid time for each remains to
    /// be found.
    private static func breaks(inChain operations: [Operation]) -> [String] {
        let (writes, reads, found) = sorted(operations)
        guard found.isEmpty else { return found }
        var wrong: [String] = []
        var next: [String: Operation] = [:]
        var open = Array(reads.keys) + writes.values.filter { $0.outcome == .done }.map(\.value)
        var seen: Set<String> = []
        while let value = open.popLast() {
            guard seen.insert(value).inserted, let write = writes[value],
                case .replace(let old) = write.action
            else { continue }
            if let other = next.updateValue(write, forKey: old) {
                return [sentence("two have replaced the same value", [other, write])]
            }
            open.append(old)
        }
        let firsts = seen.compactMap { writes[$0] }.filter { $0.action == .write }
        guard firsts.count == 1, var write = firsts.first else {
            return [sentence("the values do not follow from one", Array(firsts.prefix(2)))]
        }
        var (time, count) = (write.began, 1)
        var latest = write
        while true {
            for read in (reads[write.value] ?? []).sorted(by: { $0.began < $1.began }) {
                if read.began > time { (time, latest) = (read.began, read) }
                if read.ended < time { wrong.append(sentence("stale", [latest, read])) }
            }
            guard let following = next[write.value] else { break }
            write = following
            count += 1
            if write.began > time { (time, latest) = (write.began, write) }
            if write.deadline < time { wrong.append(sentence("replaced too late", [latest, write])) }
        }
        if count != seen.count { wrong.append("the values of \(write.register) do not follow from one") }
        return wrong
    }
}

extension RegisterHistory.Operation: CustomStringConvertible {
    /// `write of v7 to k0 at 1.234–1.250 (client 3 of a): done`
    var description: String {
        func text(_ time: Double) -> String { "\((time * 10_000).rounded() / 10_000)" }
        let what =
            switch action {
            case .read: "read of \(value) from"
            case .write: "write of \(value) to"
            case .replace(let old): "replacement of \(old) by \(value) in"
            }
        return "\(what) \(register) at \(text(began))–\(text(ended)) (\(client)): \(outcome)"
    }
}
