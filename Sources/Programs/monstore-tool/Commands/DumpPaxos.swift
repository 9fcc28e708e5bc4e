import ArgumentParser
import CephCommon
import CephEncoding
import MonitorStore
import SystemSupport

/// `dump-paxos`: prints the transactions in the Paxos log.
struct DumpPaxos: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "dump-paxos", abstract: "Prints the transactions in the Paxos log.",
        discussion: """
            Starts at the oldest version in the log, or at --start, and stops at the first missing \
            version. To see the latest changes at a glance: dump-paxos --last 3 --operations
            """)

    @OptionGroup var store: StoreArgument
    @Option(name: .shortAndLong, help: "first version (default: first_committed)") var start: UInt64?
    @Option(name: .shortAndLong, help: "last version") var end: UInt64 = .max
    @Option(help: ArgumentHelp("show only this many versions, up to --end or the newest", valueName: "count"))
    var last: UInt64?
    @Flag(help: "show each value as a decoded record") var decode = false
    @Flag(help: "show one line per operation, with the commit's time if it has one") var operations = false
    @OptionGroup var format: FormatOption

    func validate() throws {
        guard last != 0, last == nil || start == nil else {
            throw ValidationError("--last takes a number from 1, and cannot be combined with --start")
        }
        guard !operations || !decode && format.style == nil else {
            throw ValidationError("--operations cannot be combined with --decode or --format")
        }
        if let start, start > end {
            throw ValidationError(
                "'start' version (value: \(start))  is greater than 'end' version (value: \(end))")
        }
    }

    func run() throws {
        let reader = try store.openForReading()
        try noteMissingVersions(in: reader)
        var output = Output()
        if let style = format.style {
            try write(style, from: reader, to: &output)
        } else if operations {
            try output.line(OperationLines.heading)
            _ = try forEachVersion(of: reader) { version, transaction in
                for line in OperationLines.lines(of: transaction, version: version) { try output.line(line) }
            }
        } else {
            let next = try forEachVersion(of: reader) { version, transaction in
                try output.write("\n--- \(version) ---\n")
                var formatter = decode ? CephFormatter.strict(.jsonPretty) : CephFormatter(.jsonPretty)
                formatter.object("transaction") { dump(transaction, to: &$0) }
                try output.write(formatter.drain())
            }
            try output.line("dumped \(next) paxos versions")
        }
        try output.finish()
    }

    private func noteMissingVersions(in reader: any KeyValueReader) throws {
        guard let asked = start ?? (end == .max ? nil : end),
            let first = try reader.version(.firstCommitted(StorePrefix.paxos)),
            let newest = try reader.version(.lastCommitted(StorePrefix.paxos)),
            asked < first || start ?? 0 > newest
        else { return }
        Terminal.note(
            "version \(asked) \(asked < first ? "has been trimmed" : "is not committed"): the log has versions \(first) to "
                + "\(newest); try --start \(first)")
    }

    private func write(_ style: CephFormatter.Style, from reader: any KeyValueReader, to output: inout Output)
        throws
    {
        var formatter = CephFormatter.strict(style)
        try formatter.array("paxos") { list in
            _ = try forEachVersion(of: reader) { version, transaction in
                list.object("transaction") {
                    $0.int("version", version)
                    dump(transaction, to: &$0)
                }
                try output.write(list.drain())
            }
        }
        try output.write(formatter.drain())
        if style != .jsonPretty { try output.line("") }
    }

    private func dump(_ transaction: StoreTransaction, to formatter: inout CephFormatter) {
        if decode {
            DecodedTransaction(transaction).dump(to: &formatter)
        } else {
            transaction.dump(to: &formatter)
        }
    }

    /// - Returns: the version after the last one.
    private func forEachVersion(
        of reader: any KeyValueReader, _ body: (UInt64, StoreTransaction) throws -> Void
    ) throws -> UInt64 {
        var (version, end) = (try start ?? reader.version(.firstCommitted(StorePrefix.paxos)) ?? 0, end)
        if let last {
            end = min(end, try reader.version(.lastCommitted(StorePrefix.paxos)) ?? 0)
            version = max(version, 1, end - min(end, last - 1))
        }
        while version <= end {
            guard let value = try reader.value(of: StoreKey(StorePrefix.paxos, "\(version)")),
                value.readableBytes > 0
            else { break }
            let stored = try CephDecoder.decode(
                StoreTransaction.self, from: value, named: "paxos/\(version)")
            // Ceph appends the stored transaction to an empty one, and shows the counters of the result.
            var shown = StoreTransaction()
            shown.append(stored)
            try body(version, shown)
            guard version < .max else { break }
            version += 1
        }
        return version
    }
}

/// A transaction whose values are shown as decoded records.
struct DecodedTransaction: CephDumpable {
    private let transaction: StoreTransaction

    init(_ transaction: StoreTransaction) { self.transaction = transaction }

    func dump(to formatter: inout CephFormatter) {
        formatter.array("ops") { list in
            for (number, operation) in transaction.operations.enumerated() {
                list.object("op") { item in
                    item.int("op_num", number)
                    operation.dump(to: &item)
                    // A transaction inside a transaction is not decoded, because corrupt data could nest without end.
                    if case .put(let key, let value) = operation, !DecodedValue.isPaxosVersion(key) {
                        DecodedValue.dump(value, of: key, to: &item)
                    }
                }
            }
        }
        formatter.int("num_keys", transaction.keyCount)
        formatter.int("num_bytes", transaction.byteCount)
    }
}
