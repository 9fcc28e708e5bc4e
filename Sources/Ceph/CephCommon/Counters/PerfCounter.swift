import ByteText

/// One of a daemon's performance counters (src/common/perf_counters.h), as shown by `perf dump` and
/// `perf schema` and reported to the manager.
public struct PerfCounter: Sendable {
    public enum Value: Hashable, Sendable {
        /// A current value, which may go up or down.
        case gauge(UInt64)
        /// A count that only increases.
        case counter(UInt64)
        /// A total duration.
        case time(Duration)
        /// A number of samples and their sum.
        case sum(count: UInt64, sum: UInt64)
        /// A number of operations and their total duration.
        case average(count: UInt64, sum: Duration)
    }

    /// `unit_t`
    public enum Unit: String, Sendable {
        case bytes
        case none
    }

    /// The section that contains the counter, such as `leveldb` or `paxos`.
    public var group: String
    public var name: String
    public var description: String
    public var value: Value
    public var nick: String
    /// The counter's priority. By default, counters of priority 5 or more are reported to the manager
    /// (`mgr_stats_threshold`).
    public var priority: UInt8
    public var unit: Unit

    public init(
        _ group: String, _ name: String, _ description: String, _ value: Value, nick: String = "",
        priority: UInt8 = 5, unit: Unit = .none
    ) {
        self.group = group
        self.name = name
        self.description = description
        self.value = value
        self.nick = nick
        self.priority = priority
        self.unit = unit
    }
}

extension PerfCounter.Value {
    /// The `perfcounter_type_d` bits: 1 for a time or 2 for a number, plus 4 for an average or 8 for a
    /// monotonic counter.
    public var kind: UInt8 {
        switch self {
        case .time: 1
        case .gauge: 2
        case .average: 5
        case .sum: 6
        case .counter: 10
        }
    }

    /// The increase since an earlier value. A gauge is returned unchanged.
    public func since(_ earlier: Self) -> Self {
        switch (self, earlier) {
        case (.counter(let now), .counter(let then)): .counter(now.reduced(by: then))
        case (.time(let now), .time(let then)): .time(now - then)
        case (.sum(let count, let sum), .sum(let thenCount, let then)):
            .sum(count: count.reduced(by: thenCount), sum: sum.reduced(by: then))
        case (.average(let count, let sum), .average(let thenCount, let then)):
            .average(count: count.reduced(by: thenCount), sum: sum - then)
        default: self
        }
    }
}

extension UInt64 {
    fileprivate func reduced(by other: UInt64) -> UInt64 { self > other ? self - other : 0 }
}

extension PerfCounter {
    /// Writes the counter's entry in `perf dump`.
    public func dumpValue(to formatter: inout CephFormatter) {
        switch value {
        case .gauge(let value), .counter(let value): formatter.int(name, value)
        case .time(let time): formatter.unquoted(name, Self.text(time))
        case .sum(let count, let sum):
            formatter.object(name) { item in
                item.int("avgcount", count)
                item.int("sum", sum)
            }
        case .average(let count, let sum):
            formatter.object(name) { item in
                item.int("avgcount", count)
                item.unquoted("sum", Self.text(sum))
                item.unquoted("avgtime", Self.text(count == 0 ? .zero : sum / Double(count)))
            }
        }
    }

    /// Writes the counter's entry in `perf schema`.
    public func dumpSchema(to formatter: inout CephFormatter) {
        formatter.object(name) { item in
            item.int("type", value.kind)
            item.string("metric_type", value.metricType)
            item.string("value_type", value.valueType)
            item.string("description", description)
            item.string("nick", nick)
            item.int("priority", priority)
            item.string("units", unit.rawValue)
        }
    }

    /// Formats a duration in seconds with nine decimals.
    private static func text(_ time: Duration) -> String {
        let (seconds, attoseconds) = max(time, .zero).components
        return "\(seconds)." + String(zeroPadded: attoseconds / 1_000_000_000, width: 9)
    }
}

extension PerfCounter.Value {
    fileprivate var metricType: String {
        if case .counter = self { "counter" } else { "gauge" }
    }

    fileprivate var valueType: String {
        switch self {
        case .gauge, .counter: "integer"
        case .time: "real"
        case .sum: "integer-integer-pair"
        case .average: "real-integer-pair"
        }
    }
}
