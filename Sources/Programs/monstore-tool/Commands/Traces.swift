import ArgumentParser
import CephCommon
import CephEncoding
import FoundationEssentials
import MonitorStore
import StoreEditing
import SystemSupport

/// `dump-trace`
struct DumpTrace: StoreCommand {
    static let configuration = CommandConfiguration(
        commandName: "dump-trace", abstract: "Prints the transactions in a trace file.")

    @OptionGroup var operand: StoreDirectory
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
        var formatter = CephFormatter.strict(format.style ?? .jsonPretty)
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
struct ReplayTrace: StoreWritingCommand {
    static let configuration = CommandConfiguration(
        commandName: "replay-trace", abstract: "Applies the transactions of a trace file.",
        discussion: "To undo a command that was killed, replay the file undo-N.trace.part that it left.")

    @OptionGroup var operand: StoreDirectory
    @Argument(help: "the trace file") var file: String
    @Option(name: .shortAndLong, help: "number of times to replay the trace") var numReplays: Int = 1
    @OptionGroup var undo: UndoOption

    func run() throws {
        let database = try store.openForWriting()
        try undo.record(in: store.directory) { log in
            var total = 0
            for _ in 0..<max(0, numReplays) {
                var trace = try TraceReader.replaying(file) { Terminal.note($0) }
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
