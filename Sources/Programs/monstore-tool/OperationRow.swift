import CephCommon
import CephEncoding
import CephTypes
import MonitorStore
import NIOCore
import StoreContents
import StoreHistory

/// One operation of a Paxos version, without its value.
struct OperationRow {
    static let heading = line(["VERSION", "TIME (UTC)", "OP", "PREFIX", "KEY", "RECORD", "BYTES"])

    private let version: UInt64
    /// The latest timestamp in the commit's values.
    private let time: UTime?
    private let operation: StoreTransaction.Operation

    static func rows(of transaction: StoreTransaction, version: UInt64, _ selection: KeySelection) -> [Self] {
        let time = PaxosOrder.latestStamp(in: transaction)
        return transaction.operations.filter(selection.includes).map {
            OperationRow(version: version, time: time, operation: $0)
        }
    }

    /// The columns have fixed widths, so that a long log can be streamed.
    var line: String { Self.line(["\(version)", time?.toTheSecond ?? "-"] + cells) }

    private var record: String? {
        guard case .put(let key, _) = operation else { return nil }
        return StoredValues.type(prefix: key.prefix, key: key.key)?.cephTypeName
    }

    private var cells: [String] {
        switch operation {
        case .put(let key, let value): ["put", key.prefix, key.key, record ?? "-", "\(value.readableBytes)"]
        case .erase(let key): ["erase", key.prefix, key.key, "-", "-"]
        case .eraseRange(let prefix, let from, let to): ["erase", prefix, "\(from)..\(to)", "-", "-"]
        case .compact(let prefix, let from, let to): ["compact", prefix, "\(from)..\(to)", "-", "-"]
        }
    }

    private static func line(_ cells: [String]) -> String {
        zip(cells.map(\.onOneLine), [7, 19, 7, 15, 16, 19, 0]).map {
            $0.leftAligned($1)
        }
        .joined(separator: " ")
    }
}

extension OperationRow: CephDumpable {
    /// Writes the fields of an operation in `dump-paxos -f json`, and adds the version, the time and the record type.
    func dump(to formatter: inout CephFormatter) {
        formatter.int("version", version)
        if let time { formatter.stream("time", time) } else { formatter.null("time") }
        operation.dump(to: &formatter)
        if let record { formatter.string("record", record) }
    }
}
