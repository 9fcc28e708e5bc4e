import CephCommon

/// Parses durations: `90`, `1h 30m`, `2 weeks` (src/common/ceph_time.cc).
package enum Timespan {
    private static let units: [String: Int64] = {
        var units: [String: Int64] = [:]
        for (names, seconds) in [
            (["s", "sec", "second", "seconds"], 1), (["m", "min", "minute", "minutes"], 60),
            (["h", "hr", "hour", "hours"], 3600), (["d", "day", "days"], 86_400),
            (["w", "wk", "week", "weeks"], 604_800), (["mo", "month", "months"], 2_592_000),
            (["y", "yr", "year", "years"], 31_536_000),
        ] as [([String], Int64)] {
            for name in names { units[name] = seconds }
        }
        return units
    }()

    /// - Parameter wraps: whether the sum wraps on overflow, as in the values of Ceph's options.
    /// - Returns: the duration in seconds.
    package static func seconds(_ text: String, wraps: Bool = true) throws(ConfigValueError) -> Int64 {
        var scanner = CText(text)
        var sum: Int64 = 0
        while true {
            scanner.skipSpaces()
            if scanner.isAtEnd { return sum }
            let digits = scanner.take(while: CText.isDigit)
            guard !digits.isEmpty else { throw ConfigValueError("expected digit") }
            let number = String(decoding: digits, as: UTF8.self)
            let count = try ConfigValueError.checking(CephNumberText.integer(number))
            scanner.skipSpaces()
            let name = String(
                decoding: scanner.take { (0x41...0x5a).contains($0 & 0xdf) }, as: UTF8.self)
            guard !name.isEmpty || scanner.isAtEnd else {
                throw ConfigValueError("unexpected trailing '\(scanner.rest)'")
            }
            guard let unit = name.isEmpty ? 1 : units[name] else {
                throw ConfigValueError("unrecogized unit '\(name)'")
            }
            let exact = Int128(sum) + Int128(count) * Int128(unit)
            guard wraps || exact <= Int64.max else {
                throw ConfigValueError("The option value '\(count)' seems to be invalid")
            }
            sum = Int64(truncatingIfNeeded: exact)
        }
    }
}
