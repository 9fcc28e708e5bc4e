import CephEncoding

/// Arithmetic that never traps, because options and messages may hold any number.
extension UTime {
    /// Nanoseconds since 1970.
    package var nanosecondCount: Int64 { Int64(seconds) * 1_000_000_000 + Int64(nanoseconds) }

    /// Creates a timestamp from nanoseconds since 1970, clamped to what 32 bits of seconds can hold.
    package init(nanosecondCount count: Int64) {
        let bounded = min(max(count, 0), Int64(UInt32.max) * 1_000_000_000 + 999_999_999)
        self.init(
            seconds: UInt32(bounded / 1_000_000_000), nanoseconds: UInt32(bounded % 1_000_000_000))
    }

    /// Returns the timestamp moved by `duration`, which may be negative.
    package func advanced(by duration: Duration) -> UTime {
        let (seconds, attoseconds) = duration.components
        let span =
            min(max(seconds, -8_000_000_000), 8_000_000_000) * 1_000_000_000 + attoseconds / 1_000_000_000
        let (sum, overflows) = nanosecondCount.addingReportingOverflow(span)
        return UTime(nanosecondCount: overflows ? .max : sum)
    }

    /// The time elapsed since `other`; negative if `other` is later.
    package func since(_ other: UTime) -> Duration {
        .nanoseconds(nanosecondCount - other.nanosecondCount)
    }
}
