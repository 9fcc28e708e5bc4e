import CephCluster
import CephEncoding
import Glibc

/// A time as people type it, or copy it from a log: `2026-11-21`, `2026-11-21 07:50`, `2026-11-21T08:50:03.123+0100`.
/// Without an offset it is in UTC, like all times that the tools print.
package struct TypedTime: Hashable, Sendable {
    /// The start of the period that the text denotes.
    package let start: UTime
    /// The end of that period, excluded: a day later for `2026-11-21`, a second later for `07:50:03`.
    package let end: UTime

    /// - Returns: nil for a text in any other format, and for times that do not exist, such as 30 February.
    package init?(_ text: String) {
        var reader = Reader(rest: text.utf8[...])
        if let seconds = Self.secondsSince1970(text) {
            start = seconds
            end = UTime(seconds: seconds.seconds + 1, nanoseconds: 0)
            return
        }
        guard let year = reader.number(4), (1970...2105).contains(year) else { return nil }
        var parts = [year, 1, 1, 0, 0, 0]
        var count = 1
        for mark in ["-", "-", "T", ":", ":"] {
            guard reader.take(mark) || mark == "T" && reader.takeBlank() else { break }
            guard let number = reader.number(2) else { return nil }
            parts[count] = number
            count += 1
        }
        let fraction = count == 6 ? reader.fraction() : nil
        guard let offset = count > 3 ? reader.offset() : 0, reader.rest.isEmpty,
            let first = Self.seconds(parts), let last = Self.end(parts, count)
        else { return nil }
        guard let start = Self.time(first - offset, fraction?.nanoseconds ?? 0),
            let end = fraction.map({ Self.time(first - offset, $0.nanoseconds + $0.unit) })
                ?? Self.time(last - offset, 0)
        else { return nil }
        (self.start, self.end) = (start, end)
    }

    private static func secondsSince1970(_ text: String) -> UTime? {
        // Shorter numbers are years.
        guard text.utf8.count >= 9, text.utf8.allSatisfy({ (0x30...0x39).contains($0) || $0 == 0x2e }),
            let seconds = Double(text), seconds < 4.2e9
        else { return nil }
        return UTime(span: seconds)
    }

    private static func time(_ seconds: Int, _ nanoseconds: Int) -> UTime? {
        UInt32(exactly: seconds + nanoseconds / 1_000_000_000).map {
            UTime(seconds: $0, nanoseconds: UInt32(nanoseconds % 1_000_000_000))
        }
    }

    /// The end of the year, month, day, hour, minute or second that was typed last.
    private static func end(_ parts: [Int], _ count: Int) -> Int? {
        if count >= 3 { return seconds(parts).map { $0 + [86400, 3600, 60, 1][count - 3] } }
        var next = parts
        next[count - 1] += 1
        if next[1] > 12 { (next[0], next[1]) = (next[0] + 1, 1) }
        return seconds(next)
    }

    /// - Returns: nil for a day or an hour that does not exist.
    private static func seconds(_ parts: [Int]) -> Int? {
        let (year, month, day) = (parts[0], parts[1], parts[2])
        guard (1...12).contains(month), day >= 1, parts[3] < 24, parts[4] < 60, parts[5] <= 60 else {
            return nil
        }
        var date = tm()
        date.tm_year = Int32(year - 1900)
        date.tm_mon = Int32(month - 1)
        date.tm_mday = Int32(day)
        let midnight = timegm(&date)
        // `timegm` moves a day that does not exist into a later month.
        guard date.tm_mon == month - 1 else { return nil }
        return midnight + parts[3] * 3600 + parts[4] * 60 + parts[5]
    }

    private struct Reader {
        var rest: Substring.UTF8View

        mutating func take(_ mark: String) -> Bool {
            guard rest.starts(with: mark.utf8) else { return false }
            rest = rest.dropFirst(mark.utf8.count)
            return true
        }

        mutating func takeBlank() -> Bool { take(" ") || take("_") }

        mutating func number(_ count: Int) -> Int? {
            let digits = rest.prefix(count)
            guard digits.count == count, digits.allSatisfy({ (0x30...0x39).contains($0) }) else { return nil }
            rest = rest.dropFirst(count)
            return digits.reduce(0) { $0 * 10 + Int($1) - 0x30 }
        }

        /// `.049554`: nanoseconds, and how many the last digit stands for.
        mutating func fraction() -> (nanoseconds: Int, unit: Int)? {
            guard take(".") || take(",") else { return nil }
            var (value, unit) = (0, 1_000_000_000)
            while let digit = rest.first, (0x30...0x39).contains(digit) {
                rest.removeFirst()
                guard unit > 1 else { continue }
                unit /= 10
                value += (Int(digit) - 0x30) * unit
            }
            return (value, unit)
        }

        /// `Z`, `+0100`, `+01:00`, `-05`: seconds east of Greenwich.
        mutating func offset() -> Int? {
            _ = take(" ")
            if rest.isEmpty || take("Z") || take("UTC") { return 0 }
            let isWest = take("-")
            guard isWest || take("+"), let hours = number(2) else { return nil }
            _ = take(":")
            guard let minutes = rest.isEmpty ? 0 : number(2), hours <= 14, minutes < 60 else { return nil }
            return (isWest ? -1 : 1) * (hours * 3600 + minutes * 60)
        }
    }
}

/// A duration as people type it: `90s`, `1h30m`, `5min`, `1 hour`, `2 days`.
package enum TypedSpan {

    /// - Returns: nil for any other text, and where a number has no unit.
    package static func seconds(_ text: String) -> UInt32? {
        // Ceph's schedules write months as M. Only after hours does it clearly mean minutes.
        guard !text.contains(/^[^hH]*\d\s*M(?![A-Za-z])/) else { return nil }
        let text = text.lowercased().replacing(/(sec|min|hr)s/) { $0.1 }
        guard text.last(where: { $0 != " " })?.isLetter == true else { return nil }
        return (try? Timespan.seconds(text, wraps: false)).flatMap { UInt32(exactly: $0) }
    }
}
