import CephEncoding
import CephTypes
import MonitorStore
import StoreAnalysis

/// A transaction as one line per operation. The columns have fixed widths, so that a long log can be streamed.
enum OperationLines {
    static let heading = line(["VERSION", "TIME (UTC)", "OP", "PREFIX", "KEY", "RECORD", "BYTES"])

    static func lines(of transaction: StoreTransaction, version: UInt64) -> [String] {
        let time = PaxosOrder.latestStamp(in: transaction)?.toTheSecond ?? "-"
        return transaction.operations.map { line(["\(version)", time] + cells($0)) }
    }

    private static func cells(_ operation: StoreTransaction.Operation) -> [String] {
        switch operation {
        case .put(let key, let value):
            let record = StoredValues.type(prefix: key.prefix, key: key.key)?.cephTypeName
            return ["put", key.prefix, key.key, record ?? "-", "\(value.readableBytes)"]
        case .erase(let key): return ["erase", key.prefix, key.key, "-", "-"]
        case .eraseRange(let prefix, let from, let to): return ["erase", prefix, "\(from)..\(to)", "-", "-"]
        case .compact(let prefix, let from, let to): return ["compact", prefix, "\(from)..\(to)", "-", "-"]
        }
    }

    private static func line(_ cells: [String]) -> String {
        zip(cells.map(\.onOneLine), [7, 19, 7, 15, 16, 19, 0]).map {
            $0 + String(repeating: " ", count: max(0, $1 - $0.count))
        }
        .joined(separator: " ")
    }
}
