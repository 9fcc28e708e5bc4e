import CephCluster
import CephCommon
import CephEncoding

/// Replaces the audit lines of each command in a history by one line. Other events pass unchanged, and in order.
///
/// A command leaves up to three lines: `dispatch` from the monitor that received it, `dispatch` from the leader, and `finished`.
/// Only swift-ceph-mon as the leader logs the client's address. The monitors' lines may be committed in any order, so events
/// are held back for a while.
package struct CommandMerger {
    /// The longest time between the lines of one command, in seconds.
    private static let window: Int64 = 60
    /// Bounds the search for a client that repeats one command very often.
    private static let mostCandidates = 64

    private final class Entry {
        let event: HistoryEvent
        /// Empty unless the event is an audit line.
        var lines: [LoggedCommand]

        init(_ event: HistoryEvent, _ lines: [LoggedCommand]) {
            self.event = event
            self.lines = lines
        }
    }

    private struct Request: Hashable {
        let entity: String
        let arguments: [LoggedCommand.Argument]

        init(_ line: LoggedCommand) {
            entity = line.entity
            arguments = line.arguments
        }
    }

    private var waiting: ArraySlice<Entry> = []
    /// The waiting commands, oldest first.
    private var open: [Request: [Entry]] = [:]

    package init() {}

    /// Takes the next event, and calls `emit` with the earlier ones that are complete.
    package mutating func add(_ event: HistoryEvent, emit: (HistoryEvent) throws -> Void) rethrows {
        while let first = waiting.first, Self.areFarApart(first.event, event) { try emit(takeFirst()) }
        guard let line = Self.auditLine(event) else { return waiting.append(Entry(event, [])) }
        let request = Request(line)
        let candidates = (open[request] ?? []).filter { line.complements($0.lines) }
        if let entry = candidates.min(by: { line.distance(to: $0.lines) < line.distance(to: $1.lines) }) {
            return entry.lines.append(line)
        }
        let entry = Entry(event, [line])
        waiting.append(entry)
        open[request] = (open[request] ?? []).suffix(Self.mostCandidates) + [entry]
    }

    /// Calls `emit` with all remaining events.
    package mutating func finish(emit: (HistoryEvent) throws -> Void) rethrows {
        while !waiting.isEmpty { try emit(takeFirst()) }
    }

    private mutating func takeFirst() -> HistoryEvent {
        let entry = waiting.removeFirst()
        guard let first = entry.lines.first else { return entry.event }
        let request = Request(first)
        open[request]?.removeAll { $0 === entry }
        if open[request]?.isEmpty == true { open[request] = nil }
        let sender = entry.lines.first { $0.address != nil } ?? first
        return entry.event.with(changes: [sender.line + Self.remark(on: entry)])
    }

    /// Only a command that commits a change is logged as finished. Reads are logged at the debug level.
    private static func remark(on entry: Entry) -> String {
        if entry.lines.contains(where: \.isFinished) { return "" }
        if let refusal = entry.lines.first(where: { $0.stage != "dispatch" }) { return " (\(refusal.stage))" }
        let isRead = entry.event.changes.first?.hasPrefix("\(ClogType.debug) ") == true
        return isRead ? "" : " (not logged as finished)"
    }

    private static func areFarApart(_ first: HistoryEvent, _ second: HistoryEvent) -> Bool {
        guard let start = first.time, let end = second.time else { return true }
        return abs(Int64(end.seconds) - Int64(start.seconds)) > window
    }

    private static func auditLine(_ event: HistoryEvent) -> LoggedCommand? {
        guard event.service == StorePrefix.log, let text = event.changes.first,
            text.drop(while: { $0 != " " }).hasPrefix(" \(LogChannel.audit) ")
        else { return nil }
        return LoggedCommand(message: text, time: event.time ?? .zero, version: event.version)
    }
}

extension LoggedCommand {
    /// Whether this line can belong to the same run of the command as the others.
    fileprivate func complements(_ others: [LoggedCommand]) -> Bool {
        guard isFinished || others.count(where: { !$0.isFinished }) < 2 else { return false }
        return others.allSatisfy { other in
            guard isFinished != other.isFinished else {
                return !isFinished && mayBeForwarded(with: other, among: others)
            }
            // A `finished` line with an address belongs to a command from that address.
            let finished = isFinished ? self : other
            return finished.address == nil || address == other.address
        }
    }

    /// Whether two lines that are not `finished` can be those of a peon and of the leader.
    private func mayBeForwarded(with other: LoggedCommand, among others: [LoggedCommand]) -> Bool {
        guard let address, let theirs = other.address else { return address != nil || other.address != nil }
        guard address == theirs, stage == "dispatch", other.stage == "dispatch" else { return false }
        // After a finished run, only the difference between two monitors' clocks can explain another line.
        return !others.contains(where: \.isFinished) || distance(to: other.time) < 1
    }

    fileprivate func distance(to others: [LoggedCommand]) -> Double {
        others.map { distance(to: $0.time) }.min() ?? .infinity
    }
}
