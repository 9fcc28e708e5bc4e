import ArgumentParser
import CephCommon
import CephEncoding
import MonitorStore

/// `histogram`
struct Histogram: StoreCommand {
    static let configuration = CommandConfiguration(
        commandName: "histogram", abstract: "Prints the distribution of key and value sizes.",
        discussion: """
            The output has the layout of ceph-kvstore-tool's, which repeats JSON keys. 'summary' shows the \
            size of each prefix more clearly.
            """)

    @OptionGroup var operand: StoreOrBackup
    @Argument(help: "count only the keys with this prefix") var prefix: String?

    func run() throws {
        let began = ContinuousClock.now
        let wanted = try prefix.map(settings.unescaped).flatMap { $0.isEmpty ? nil : $0 }
        var sizes = SizeDistribution()
        try store.openForReading().forEach(prefix: wanted) { prefix, key, value in
            sizes.add(String(cephBytes: prefix), keySize: prefix.count + key.count, valueSize: value.count)
            return true
        }
        var formatter = CephFormatter(.jsonPretty)
        formatter.object("rocksdb_key_value_stats") { sizes.dump(to: &$0) }
        var output = Output()
        try output.write(formatter.drain())
        let seconds = CephNumber.general((ContinuousClock.now - began) / .seconds(1))
        try output.line("\nbuild_size_histogram finished in \(seconds)s seconds")
        try output.finish()
    }
}

/// The sizes of keys and values, counted in ranges.
private struct SizeDistribution {
    private struct Tally {
        var count = 0
        var largest = 0
        var total = 0

        mutating func add(_ size: Int) {
            count += 1
            largest = max(largest, size)
            total += size
        }
    }

    /// The keys of one range of sizes, and their values by range.
    private struct Keys {
        var sizes = Tally()
        var values: CephMap<Int64, Tally> = [:]
    }

    private static let keyWidth = 32
    private static let valueWidth = 64

    private var allKeys = Tally()
    private var allValues = Tally()
    private var countsByFirstByte: CephMap<UInt8, Int> = [:]
    private var valueCounts: CephMap<Int64, Int> = [:]
    private var keysByPrefix: CephMap<String, CephMap<Int64, Keys>> = [:]

    mutating func add(_ prefix: String, keySize: Int, valueSize: Int) {
        let keyRange = Int64(keySize / Self.keyWidth)
        let valueRange = Int64(valueSize / Self.valueWidth)
        allKeys.add(keySize)
        allValues.add(valueSize)
        countsByFirstByte[prefix.cephBytes.first ?? 0, default: 0] += 1
        valueCounts[valueRange, default: 0] += 1
        keysByPrefix[prefix, default: [:]][keyRange, default: Keys()].sizes.add(keySize)
        keysByPrefix[prefix, default: [:]][keyRange, default: Keys()].values[valueRange, default: Tally()]
            .add(valueSize)
    }

    func dump(to formatter: inout CephFormatter) {
        for (byte, count) in countsByFirstByte {
            formatter.int("Records for prefix: \(Self.name(of: byte))", count)
        }
        formatter.int("max_key_size", allKeys.largest)
        formatter.int("max_value_size", allValues.largest)
        formatter.int("total_key_size", allKeys.total)
        formatter.int("total_value_size", allValues.total)
        formatter.object("rocksdb_value_distribution") {
            for (range, count) in valueCounts { $0.int(Self.name(of: range, width: Self.valueWidth), count) }
        }
        formatter.object("rocksdb_key_value_histogram") { histogram in
            for (prefix, ranges) in keysByPrefix {
                histogram.string("prefix", prefix)
                histogram.object("key_hist") { Self.dump(ranges, to: &$0) }
            }
        }
    }

    private static func dump(_ ranges: CephMap<Int64, Keys>, to formatter: inout CephFormatter) {
        for (range, keys) in ranges {
            formatter.int(name(of: range, width: keyWidth), keys.sizes.count)
            formatter.int("max_len", keys.sizes.largest)
            formatter.object("value_hist") { histogram in
                for (range, values) in keys.values {
                    histogram.int(name(of: range, width: valueWidth), values.count)
                    histogram.int("max_len", values.largest)
                }
            }
        }
    }

    private static func name(of range: Int64, width: Int) -> String {
        "[\(Int(range) * width),\(Int(range + 1) * width))"
    }

    private static func name(of byte: UInt8) -> String {
        guard (32...126).contains(byte) else { return "0x" + Hexadecimal.string([byte]).uppercased() }
        return "'\(String(Unicode.Scalar(byte)).replacing("'", with: "''"))'"
    }
}
