// Deadlines and ages. Results are clamped and never trap, because options and messages may hold any number.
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

    /// The time since 1970, or the duration, in fractional seconds.
    package var inSeconds: Double { Double(seconds) + Double(nanoseconds) / 1e9 }

    /// Converts fractional seconds. Negative values and NaN become zero.
    package init(span seconds: Double) {
        self = UTime.zero.adding(seconds)
    }

    /// Returns the timestamp moved by fractional seconds, which may be negative. NaN gives zero.
    package func adding(_ seconds: Double) -> UTime {
        guard !seconds.isNaN else { return .zero }
        let bounded = min(max(seconds, -8e9), 8e9)
        let whole = bounded.rounded(.towardZero)
        return advanced(by: .seconds(Int64(whole)) + .nanoseconds(Int64((bounded - whole) * 1e9)))
    }

    /// The seconds elapsed since `other`; negative if `other` is later.
    package func seconds(since other: UTime) -> Double {
        // Dividing two `Duration`s rounds their attoseconds, so that even whole seconds would be inexact.
        Double(nanosecondCount - other.nanosecondCount) / 1e9
    }
}

// The operators of `utime_t`, which wrap on overflow. Use them only for results that Ceph encodes or prints.
extension UTime {
    private static let second: UInt32 = 1_000_000_000

    /// This time or duration minus `other`.
    package func minus(_ other: UTime) -> UTime {
        var result = UTime(seconds: seconds &- other.seconds, nanoseconds: nanoseconds)
        if nanoseconds < other.nanoseconds {
            result.seconds &-= 1
            result.nanoseconds &+= Self.second
        }
        result.nanoseconds &-= other.nanoseconds
        return result
    }

    /// This time or duration plus `other`.
    package func plus(_ other: UTime) -> UTime {
        let nanoseconds = UInt64(nanoseconds) + UInt64(other.nanoseconds)
        let carry = UInt32(truncatingIfNeeded: nanoseconds / UInt64(Self.second))
        return UTime(
            seconds: seconds &+ other.seconds &+ carry, nanoseconds: UInt32(nanoseconds % UInt64(Self.second))
        )
    }
}
