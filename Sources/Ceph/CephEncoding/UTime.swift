/// `utime_t`: seconds and nanoseconds since 1970, also used for durations. Encoded as two u32.
public struct UTime: Hashable, Comparable, CephOrdered, Sendable {
    public var seconds: UInt32
    public var nanoseconds: UInt32

    public init(seconds: UInt32 = 0, nanoseconds: UInt32 = 0) {
        self.seconds = seconds
        self.nanoseconds = nanoseconds
    }

    public static let zero = UTime()
    public var isZero: Bool { self == .zero }

    public static func < (left: UTime, right: UTime) -> Bool {
        (left.seconds, left.nanoseconds) < (right.seconds, right.nanoseconds)
    }
}

extension UTime: CephCodable {
    public init(from decoder: inout CephDecoder) throws {
        seconds = try decoder.integer()
        nanoseconds = try decoder.integer()
    }

    public func encode(into encoder: inout CephEncoder) {
        encoder.integer(seconds)
        encoder.integer(nanoseconds)
    }
}

extension UTime: PlainText {
    /// Appends the time as Ceph prints it, but always in UTC: `2021-04-01T12:00:00.123456+0000`. A value
    /// below ten years is a duration and is printed in seconds: `12.000345`.
    public func write(to text: inout [UInt8]) {
        // src/include/utime.h: less than ten years counts as relative.
        let isSpan = seconds < 60 * 60 * 24 * 365 * 10
        if isSpan { text.append(decimal: seconds) } else { writeDate(to: &text) }
        text.append(UInt8(ascii: "."))
        text.append(decimal: nanoseconds / 1000, width: 6)
        if !isSpan { text.append(text: "+0000") }
    }

    private func writeDate(to text: inout [UInt8]) {
        let (year, month, day) = UTime.civil(days: Int(seconds / 86400))
        let second = seconds % 86400
        text.append(decimal: UInt(year), width: 4)
        func put(_ mark: Unicode.Scalar, _ number: UInt32) {
            text.append(UInt8(ascii: mark))
            text.append(decimal: number, width: 2)
        }
        put("-", UInt32(month))
        put("-", UInt32(day))
        put("T", second / 3600)
        put(":", second / 60 % 60)
        put(":", second % 60)
    }

    /// Converts days since 1970 to a Gregorian date. The computation starts years in March, so that the leap
    /// day comes last.
    private static func civil(days: Int) -> (year: Int, month: Int, day: Int) {
        let shifted = days + 719_468
        let era = shifted / 146_097
        let dayOfEra = shifted % 146_097
        let yearOfEra = (dayOfEra - dayOfEra / 1460 + dayOfEra / 36524 - dayOfEra / 146_096) / 365
        let dayOfYear = dayOfEra - (365 * yearOfEra + yearOfEra / 4 - yearOfEra / 100)
        let monthFromMarch = (5 * dayOfYear + 2) / 153
        let month = monthFromMarch < 10 ? monthFromMarch + 3 : monthFromMarch - 9
        let day = dayOfYear - (153 * monthFromMarch + 2) / 5 + 1
        return (yearOfEra + era * 400 + (month <= 2 ? 1 : 0), month, day)
    }
}
