import CephCommon
import CephEncoding
import MonitorStore
import StoreGrowth

/// One prefix's share of a store.
struct PrefixSummary: CephDumpable {
    let usage: StoreUsage.Prefix
    private let firstCommitted: UInt64?
    private let lastCommitted: UInt64?

    init(_ usage: StoreUsage.Prefix, in reader: any KeyValueReader) {
        self.usage = usage
        firstCommitted = try? reader.version(.firstCommitted(usage.name))
        lastCommitted = try? reader.version(.lastCommitted(usage.name))
    }

    func dump(to formatter: inout CephFormatter) {
        formatter.string("prefix", usage.name)
        formatter.int("keys", usage.keys)
        formatter.int("bytes", usage.bytes)
        if let firstCommitted { formatter.int("first_committed", firstCommitted) }
        if let lastCommitted { formatter.int("last_committed", lastCommitted) }
        formatter.object("largest") {
            $0.string("key", usage.largestKey)
            $0.int("bytes", usage.largestBytes)
        }
    }

    static let headings = ["PREFIX", "KEYS", "BYTES", "SHARE", "", "VERSIONS", "LARGEST", "VALUE"]
    static let alignment: [TextTable.Alignment] = [
        .left, .right, .right, .right, .left, .left, .right, .left,
    ]

    func row(total: UInt64) -> [String] {
        let share = total == 0 ? 0 : Double(usage.bytes) / Double(total)
        let versions =
            switch (firstCommitted, lastCommitted) {
            case (let first?, let last?): "\(first)…\(last)"
            case (nil, let last?): "…\(last)"
            default: ""
            }
        return [
            URLEscape.escape(usage.name), "\(usage.keys)", CephUnits.bytes(usage.bytes),
            CephNumber.fixed(share * 100, precision: 1) + "%", Self.bar(share, width: 20), versions,
            CephUnits.bytes(usage.largestBytes), URLEscape.escape(usage.largestKey),
        ]
    }

    /// A fraction as a bar, with a precision of an eighth of a character.
    private static func bar(_ share: Double, width: Int) -> String {
        let eighths = Int((share * Double(width) * 8).rounded())
        let partial = ["", "▏", "▎", "▍", "▌", "▋", "▊", "▉"][eighths % 8]
        let drawn = String(repeating: "█", count: eighths / 8) + partial
        return drawn.isEmpty && share > 0 ? "▏" : drawn
    }
}
