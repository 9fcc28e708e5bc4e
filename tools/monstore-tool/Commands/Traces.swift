import ArgumentParser
import CephEncoding
import CephTypes
import FoundationEssentials
import MonitorStore
import NIOCore
import SystemSupport

/// A file of encoded transactions, one after the other, as a monitor writes it
/// (`mon_debug_dump_transactions`).
struct TraceReader: ~Copyable {
    private let file: OpenFile
    private let path: String
    private let size: Int
    private var offset = 0

    init(path: String) throws {
        let status = try FileStatus(of: path)
        guard status.isRegularFile else {
            throw ToolError(status: 74, description: "cannot read \(path): not a regular file")
        }
        file = try OpenFile(reading: path)
        self.path = path
        size = status.size
    }

    /// The next transaction, or nil at the end of the file.
    mutating func next() throws -> StoreTransaction? {
        guard offset < size else { return nil }
        // The envelope: version, compat, length.
        let head = try read(6, at: offset)
        let length = Int(head.getInteger(at: 2, endianness: .little, as: UInt32.self) ?? 0)
        guard length <= size - offset - 6 else {
            throw ToolError.corrupt(
                "\(path) is truncated: the transaction at byte \(offset) needs \(length) bytes")
        }
        let bytes = try read(6 + length, at: offset)
        if TraceChecksum.isWrong(in: bytes) {
            throw ToolError.corrupt(
                "\(path) is corrupt: the transaction at byte \(offset) has a wrong checksum; "
                    + "restore its keys from a backup or from another monitor")
        }
        defer { offset += 6 + length }
        return try CephDecoder.decode(
            StoreTransaction.self, from: bytes, named: "\(path), transaction at byte \(offset)")
    }

    private func read(_ count: Int, at offset: Int) throws -> ByteBuffer {
        guard count <= size - offset else {
            throw ToolError.corrupt("\(path): short read at byte \(offset)")
        }
        return try file.readBuffer(count, at: offset)
    }
}

/// `dump-trace`
struct DumpTrace: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "dump-trace", abstract: "Prints the transactions in a trace file.")

    @OptionGroup var store: StoreArgument
    @Argument(help: "the trace file") var file: String
    @Option(name: .shortAndLong, help: "first transaction") var start: UInt64 = 0
    @Option(name: .shortAndLong, help: "stop before this transaction") var end: UInt64 = .max
    @OptionGroup var format: FormatOption

    func validate() throws {
        if start > end {
            throw ValidationError(
                "'start' version (value: \(start))  is greater than 'stop' version (value: \(end))")
        }
    }

    func run() throws {
        _ = try store.directory
        var trace = try TraceReader(path: file)
        var output = Output()
        var number: UInt64 = 0
        var formatter = CephFormatter(format.style ?? .jsonPretty)
        try formatter.array("transactions") { list in
            if format.style == nil { _ = list.drain() }
            while number < end, let transaction = try trace.next() {
                if number >= start, format.style == nil {
                    try output.write(CephFormatter.format(transaction, as: .jsonPretty))
                    try output.line("")
                } else if number >= start {
                    list.dump("transaction", transaction)
                    try output.write(list.drain())
                }
                number += 1
            }
        }
        if let style = format.style {
            try output.write(formatter.drain())
            if style != .jsonPretty { try output.line("") }
        }
        try output.finish()
        Terminal.note("Read up to transaction \(number)")
    }
}

/// `replay-trace`
struct ReplayTrace: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "replay-trace", abstract: "Applies the transactions of a trace file.")

    @OptionGroup var store: StoreArgument
    @Argument(help: "the trace file") var file: String
    @Option(name: .shortAndLong, help: "number of times to replay the trace") var numReplays: Int = 1
    @OptionGroup var undo: UndoOption

    func run() throws {
        let database = try store.openForWriting()
        try undo.record(in: store.directory) { log in
            var total = 0
            for _ in 0..<max(0, numReplays) {
                var trace = try TraceReader(path: file)
                var number = 0
                while let transaction = try trace.next() {
                    Terminal.note("Replaying trans num \(total)")
                    try log.apply(transaction, to: database)
                    number += 1
                    total += 1
                }
                Terminal.note("Read up to transaction \(number)")
            }
        }
    }
}
