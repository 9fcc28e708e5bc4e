/// Arithmetic that never traps, because options and messages may hold any number.
extension Duration {
    /// Converts fractional seconds, as options hold them. Values are clamped to between zero and about a
    /// century; NaN and infinity become zero.
    package init(seconds: Double) {
        self = .nanoseconds(Int64((seconds.isFinite ? min(max(seconds, 0), 3e9) : 0) * 1e9))
    }

    /// Multiplies the duration, clamped as by ``init(seconds:)``. The `*` operator would trap on overflow.
    package func scaled(by factor: Double) -> Duration { Duration(seconds: inSeconds * factor) }

    /// The duration in nanoseconds, rounded down and limited to 64 bits.
    package var nanosecondCount: Int64 {
        let (seconds, attoseconds) = components
        let (whole, overflows) = seconds.multipliedReportingOverflow(by: 1_000_000_000)
        return overflows ? .max : whole &+ attoseconds / 1_000_000_000
    }

    /// The duration in fractional seconds.
    package var inSeconds: Double {
        Double(components.seconds) + Double(components.attoseconds) / 1e18
    }
}
