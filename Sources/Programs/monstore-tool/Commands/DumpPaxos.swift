import ArgumentParser
import CephCommon
import CephEncoding
import MonitorStore
import SystemSupport

/// `dump-paxos`: prints the transactions in the Paxos log.
struct DumpPaxos: StoreCommand {
    static let configuration = CommandConfiguration(
        commandName: "dump-paxos", abstract: "Prints the transactions in the Paxos log.",
        discussion: """
            Starts at the oldest version in the log, or at --start, and stops at the first missing version. With a \
            prefix or a key, shows only the operations on it, and only the versions that have some.

            monstore-tool PATH dump-paxos --last 3 --operations    the latest changes
            monstore-tool PATH dump-paxos -s 25 -e 25 --decode     one version, decoded
            monstore-tool PATH dump-paxos osdmap --last 1          the last osdmap commit
            monstore-tool PATH dump-paxos osdmap/12 --operations   the commit of epoch 12

            'get PREFIX/KEY --decode' shows a key that an operation names. 'history' describes the changes in words, \
            with their Paxos versions.
            """)

    @OptionGroup var operand: StoreOrBackup
    @OptionGroup var selection: KeySelectionArguments
    @Option(name: .shortAndLong, help: "first version (default: first_committed)") var start: UInt64?
    @Option(name: .shortAndLong, help: "last version") var end: UInt64 = .max
    @Option(help: ArgumentHelp("show only the newest COUNT versions, up to --end", valueName: "count"))
    var last: UInt64?
    @Flag(help: "show each value as a decoded record") var decode = false
    @Flag(help: "show one line per operation, with the commit's time if it has one") var operations = false
    @OptionGroup var format: FormatOption

    func validate() throws {
        guard last != 0, last == nil || start == nil else {
            throw ValidationError("--last takes a number from 1, and cannot be combined with --start")
        }
        guard !operations || !decode else {
            throw ValidationError("--operations shows no values, so it cannot be combined with --decode")
        }
        if let start, start > end {
            throw ValidationError(
                "'start' version (value: \(start))  is greater than 'end' version (value: \(end))")
        }
    }

    func run() throws {
        let reader = try store.openForReading()
        let selection = try selection.resolved(in: reader, settings)
        let log = try PaxosLogExcerpt(reader, selection, start: start, end: end, last: last)
        var output = Output()
        let count = try format.style.map { try write(log, $0, to: &output) } ?? write(log, to: &output)
        try output.finish()
        if let missing = log.missingVersion {
            try selection.reportEmpty(missing)
        } else if count == 0 {
            try selection.reportEmpty(log.emptiness)
        }
    }

    /// - Returns: the number of versions written.
    private func write(_ log: PaxosLogExcerpt, to output: inout Output) throws -> Int {
        guard !operations else {
            try output.line(OperationRow.heading)
            return try log.forEach { version, transaction in
                for row in OperationRow.rows(of: transaction, version: version, log.selection) {
                    try output.line(row.line)
                }
            }
        }
        let count = try log.forEach { version, transaction in
            try output.write("\n--- \(version) ---\n")
            var formatter = decode ? CephFormatter.strict(.jsonPretty) : CephFormatter(.jsonPretty)
            formatter.dump("transaction", ShownTransaction(transaction, log.selection, isDecoded: decode))
            try output.write(formatter.drain())
        }
        // Ceph's tool prints the number of the next version here.
        try output.line("dumped \(count) paxos versions")
        return count
    }

    private func write(_ log: PaxosLogExcerpt, _ style: CephFormatter.Style, to output: inout Output) throws
        -> Int
    {
        var count = 0
        var formatter = CephFormatter.strict(style)
        try formatter.array(operations ? "operations" : "paxos") { list in
            count = try log.forEach { version, transaction in
                if operations {
                    for row in OperationRow.rows(of: transaction, version: version, log.selection) {
                        list.dump("operation", row)
                    }
                } else {
                    list.object("transaction") {
                        $0.int("version", version)
                        ShownTransaction(transaction, log.selection, isDecoded: decode).dump(to: &$0)
                    }
                }
                try output.write(list.drain())
            }
        }
        try output.write(formatter.drain())
        if style != .jsonPretty { try output.line("") }
        return count
    }
}

/// The selected operations of a transaction. Their numbers and the totals are those of the whole transaction.
struct ShownTransaction: CephDumpable {
    private let transaction: StoreTransaction
    private let selection: KeySelection
    private let isDecoded: Bool

    /// - Parameter isDecoded: whether to show the values as decoded records.
    init(_ transaction: StoreTransaction, _ selection: KeySelection, isDecoded: Bool) {
        self.transaction = transaction
        self.selection = selection
        self.isDecoded = isDecoded
    }

    func dump(to formatter: inout CephFormatter) {
        formatter.array("ops") { list in
            for (number, operation) in transaction.operations.enumerated() where selection.includes(operation)
            {
                list.object("op") { item in
                    item.int("op_num", number)
                    operation.dump(to: &item)
                    // A transaction inside a transaction is not decoded, because corrupt data could nest without end.
                    if isDecoded, case .put(let key, let value) = operation, !DecodedValue.isPaxosVersion(key)
                    {
                        DecodedValue.dump(value, of: key, to: &item)
                    }
                }
            }
        }
        formatter.int("num_keys", transaction.keyCount)
        formatter.int("num_bytes", transaction.byteCount)
    }
}
