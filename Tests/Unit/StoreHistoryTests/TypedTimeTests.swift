import CephEncoding
import Testing

@testable import StoreHistory

@Suite struct TypedTimeTests {
    @Test(arguments: [
        ("2026-11-21T09:30:00", "2026-11-21T09:30:00.000000+0000"),
        ("2026-11-21T09:30:00Z", "2026-11-21T09:30:00.000000+0000"),
        ("2026-11-21T09:30:00+0100", "2026-11-21T08:30:00.000000+0000"),
        ("2026-11-21 09:30:00.5 +01:00", "2026-11-21T08:30:00.500000+0000"),
        ("2026-11-21T00:10:00.049554+0530", "2026-11-20T18:40:00.049554+0000"),
        ("2026-12-31T20:00:00-05", "2027-01-01T01:00:00.000000+0000"),
        ("2024-02-29", "2024-02-29T00:00:00.000000+0000"), ("2026-03", "2026-03-01T00:00:00.000000+0000"),
        ("1795247245.25", "2026-11-21T07:47:25.250000+0000"),
    ])
    func `A time is parsed with its UTC offset`(_ text: String, _ moment: String) {
        #expect(TypedTime(text)?.start.description == moment)
    }

    @Test(arguments: [
        "2026-02-29", "2026-13-01", "2026-00-01", "2026-11-31", "2026-11-21T24:00", "2026-11-21T09:60",
        "2026-11-21T09:30:00+01000", "2026-11-21T09:30:00+", "2026-11-21T09:30:00 CET", "26-11-21", "1969",
        "",
    ])
    func `An invalid time is rejected`(_ text: String) {
        #expect(TypedTime(text) == nil)
    }

    @Test(arguments: [
        ("2026", "2027-01-01T00:00:00.000000+0000"), ("2026-12", "2027-01-01T00:00:00.000000+0000"),
        ("2026-02-28", "2026-03-01T00:00:00.000000+0000"),
        ("2026-11-21T23", "2026-11-22T00:00:00.000000+0000"),
        ("2026-11-21T09:30", "2026-11-21T09:31:00.000000+0000"),
        ("2026-11-21T09:30:59+0000", "2026-11-21T09:31:00.000000+0000"),
        ("2026-11-21T09:30:59.999", "2026-11-21T09:31:00.000000+0000"),
    ])
    func `A time covers the span of its least significant field`(_ text: String, _ end: String) {
        #expect(TypedTime(text)?.end.description == end)
    }

    @Test(
        arguments: [
            ("90s", 90), ("1h30m", 5400), ("5min", 300), ("1 hour", 3600), ("2 days 1 h", 176_400),
            ("1w", 604_800), ("1H30M", 5400), ("6M", nil), ("1y6M", nil),
        ] as [(String, UInt32?)])
    func `A duration is parsed with its units`(_ text: String, _ seconds: UInt32?) {
        #expect(TypedSpan.seconds(text) == seconds)
    }
}
