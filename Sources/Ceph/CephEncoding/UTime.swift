#if canImport(Glibc)
    import Glibc
#endif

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

    /// The calendar date in UTC. Sound: `gmtime_r` fills a local value, of which only the numbers are read.
    private var date: (year: Int32, month: Int32, day: Int32, hour: Int32, minute: Int32, second: Int32) {
        var time = time_t(seconds)
        var date = unsafe tm()
        unsafe gmtime_r(&time, &date)
        return unsafe (
            date.tm_year + 1900, date.tm_mon + 1, date.tm_mday, date.tm_hour, date.tm_min, date.tm_sec
        )
    }

    private func writeDate(to text: inout [UInt8]) {
        let date = date
        text.append(decimal: UInt(date.year), width: 4)
        func put(_ mark: Unicode.Scalar, _ number: Int32) {
            text.append(UInt8(ascii: mark))
            text.append(decimal: UInt32(number), width: 2)
        }
        put("-", date.month)
        put("-", date.day)
        put("T", date.hour)
        put(":", date.minute)
        put(":", date.second)
    }
}
