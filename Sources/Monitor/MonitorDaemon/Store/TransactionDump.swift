import CephCluster
import CephCommon
import CephEncoding
import MonitorStore
import NIOCore

/// Appends every store transaction to a file (`mon_debug_dump_transactions`), as a trace or as a JSON array.
final class TransactionDump {
    private let file: TextLogFile
    private let isJSON: Bool
    private var separator = ""

    /// Fails if the option is off.
    init?(_ options: MonitorOptions) throws {
        guard options.bool(.mon_debug_dump_transactions) else { return nil }
        // Transactions contain the cluster's keys.
        file = try TextLogFile(options.string(.mon_debug_dump_location), mode: 0o600)
        isJSON = options.bool(.mon_debug_dump_json)
        if isJSON { file.write("[\n".utf8) }
    }

    deinit { if isJSON { file.write("]\n".utf8) } }

    func append(_ transaction: StoreTransaction) {
        guard isJSON else { return file.write(CephEncoder.encode(transaction).readableBytesView) }
        var formatter = CephFormatter(.json)
        formatter.object("transaction") { transaction.dump(to: &$0) }
        file.write("\(separator)\(formatter.text)\n".utf8)
        separator = ","
    }
}
