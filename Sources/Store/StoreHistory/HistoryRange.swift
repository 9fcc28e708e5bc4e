import CephCluster
import CephEncoding
import StoreContents
import StoreModel

/// The start or end of a history: a ``TypedTime``, `yesterday 18:00`, or an age such as `1h30m`, counted back
/// from the store's newest change.
package struct HistoryTime: Sendable {
    private enum Form {
        case time(TypedTime)
        case age(seconds: UInt32)
    }
    private let form: Form

    /// - Returns: nil for any other text.
    package init?(_ text: String) {
        self.init(text, today: UTime(seconds: UTime.now.seconds))
    }

    /// - Parameter today: any time of the day that `today` means.
    init?(_ text: String, today: UTime) {
        if let time = TypedTime(Self.dated(text, today)) {
            form = .time(time)
        } else if let seconds = TypedSpan.seconds(text) {
            form = .age(seconds: seconds)
        } else {
            return nil
        }
    }

    /// Replaces `today` or `yesterday` with its date.
    private static func dated(_ text: String, _ today: UTime) -> String {
        for (name, age) in [("today", 0), ("yesterday", 86400)] as [(String, UInt32)]
        where text.lowercased().hasPrefix(name) {
            let day = UTime(seconds: today.seconds - min(age, today.seconds))
            return String(day.toTheSecond.prefix(10)) + text.dropFirst(name.count)
        }
        return text
    }

    /// The start of the period that the text denotes.
    /// - Parameter last: the time from which an age counts back.
    package func moment(beforeLast last: UTime?) -> UTime { bounds(beforeLast: last).start }

    /// The period that the text denotes; `end` is excluded.
    fileprivate func bounds(beforeLast last: UTime?) -> (start: UTime, end: UTime) {
        switch form {
        case .time(let time): return (time.start, time.end)
        case .age(let seconds):
            let last = last?.seconds ?? 0
            let start = last - min(seconds, last)
            return (UTime(seconds: start), UTime(seconds: start, nanoseconds: 1))
        }
    }
}

/// The time range of the events to show.
package struct HistoryRange: Sendable {
    package let since: UTime?
    package let end: UTime?

    package init(since: HistoryTime?, until: HistoryTime?, in reader: any KeyValueReader) {
        self.init(
            since: since, until: until,
            last: since == nil && until == nil ? nil : StoreProfile(reader).lastChange)
    }

    /// - Parameter last: the time from which ages count.
    package init(since: HistoryTime?, until: HistoryTime?, last: UTime?) {
        self.since = since?.bounds(beforeLast: last).start
        end = until?.bounds(beforeLast: last).end
    }

    /// Events without a time are older than all others.
    package func includes(_ event: HistoryEvent) -> Bool {
        guard let time = event.time else { return since == nil }
        return time >= since ?? .zero && end.map { time < $0 } ?? true
    }
}
