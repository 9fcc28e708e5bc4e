import ArgumentParser
import CephCommon
import MonitorStore
import StoreCompaction
import SystemSupport
import ToolAdvice

/// `compact`
struct Compact: StoreWritingCommand {
    static let configuration = CommandConfiguration(
        commandName: "compact",
        abstract: "Drops overwritten and deleted values, and compresses the rest. No key or value changes.",
        discussion: """
            Needs free space for the compacted store, or less if the engine can work in steps. With --scratch it also works on a \
            disk without any free space. No data is lost if the command is killed; run it again to finish.
            """)

    @OptionGroup var operand: StoreDirectory
    @Option(
        help: ArgumentHelp(
            "a directory on another disk, used if the store's disk is too full", valueName: "dir"),
        completion: .directory)
    var scratch: String?
    @Flag(help: "accept a --scratch directory that a reboot may erase, such as /tmp") var yes = false
    @OptionGroup var format: FormatOption

    func validate() throws {
        guard let scratch, !FileSystem.isDirectory(scratch) else { return }
        throw ValidationError("--scratch \(scratch): not a directory")
    }

    func run() throws {
        let disk = scratch.map {
            ScratchDisk(path: $0) { [yes] question in yes || Confirmation.ask(question) == .given }
        }
        let compaction = try StoreCompaction(store.directory, scratch: disk, settings)
        do {
            try SizeReport.around("compact", store, format, compaction.run)
        } catch let error as ToolError where error.exitStatus == .inputOutput {
            compaction.noteAdvice()
            throw error
        } catch let error as StoreError
            where error.isUnreadableBlock && (try? store.directory)?.unfinishedMove == nil
        {
            let retry =
                error.provesCorruption
                ? "Run" : "Check the disk (dmesg), and try again. If the error lasts, run"
            throw StoreError(
                error.kind,
                "cannot compact: \(error). \(retry) \(RepairAdvice.newDirectory(for: store.path)) "
                    + "on a disk with free space; the repaired copy is compacted too")
        }
        compaction.noteResult()
        compaction.noteExpansion()
    }
}

/// `compact-prefix`
struct CompactPrefix: StoreWritingCommand {
    static let configuration = CommandConfiguration(
        commandName: "compact-prefix", abstract: "Compacts the keys with one prefix.")

    @OptionGroup var operand: StoreDirectory
    @Argument(help: "the key prefix, such as osdmap") var prefix: String
    @OptionGroup var format: FormatOption

    func run() throws {
        let prefix = try settings.unescaped(prefix)
        let range = StoreKey.range(of: prefix)
        try store.compact(from: range.from, to: range.to, as: "compact-prefix", format)
    }
}

/// `compact-range`
struct CompactRange: StoreWritingCommand {
    static let configuration = CommandConfiguration(
        commandName: "compact-range", abstract: "Compacts the keys of a prefix from START to END.")

    @OptionGroup var operand: StoreDirectory
    @Argument(help: "the key prefix, such as osdmap") var prefix: String
    @Argument(help: "the first key") var start: String
    @Argument(help: "the last key") var end: String
    @OptionGroup var format: FormatOption

    func run() throws {
        let prefix = try settings.unescaped(prefix)
        let from = StoreKey(prefix, try settings.unescaped(start)).combined
        let to = StoreKey(prefix, try settings.unescaped(end)).combined
        try store.compact(from: from, to: to, as: "compact-range", format)
    }
}

extension StoreArgument {
    fileprivate func compact(from: [UInt8]?, to: [UInt8]?, as command: String, _ format: FormatOption) throws
    {
        let directory = try directory
        try SizeReport.around(command, self, format) {
            try directory.compactByEngine(from: from, to: to, options: settings.options)
        }
        StoreCompaction(directory, scratch: nil, settings).noteExpansion()
    }
}

/// The effect of a command on the size on disk.
struct SizeReport {
    let command: String
    let before: UInt64
    let after: UInt64
    let seconds: Double
    let path: String

    /// Runs `body`, which must open the database itself. Shows progress on a
    /// terminal, and prints the sizes at the end.
    static func around(
        _ command: String, _ store: StoreArgument, _ format: FormatOption,
        _ body: () throws -> Void
    ) throws {
        let path = try store.directory.database
        let before = DatabaseDirectory.size(of: path)
        try store.releaseReserve(for: before + before / 8 + (128 << 20))
        let began = ContinuousClock.now
        Terminal.progress("\(command) of \(CephUnits.bytes(before))", whileIdle: true)
        try body()
        let taken = ContinuousClock.now - began
        let report = SizeReport(
            command: command, before: before, after: DatabaseDirectory.size(of: path),
            seconds: taken / .seconds(1),
            path: path)
        try report.write(format)
    }

    /// - Parameter heading: the line that Ceph's command prints, if it has one.
    func write(_ format: FormatOption, heading: String? = nil) throws {
        var output = Output()
        if let style = format.style {
            try FormatOption.write(style, to: &output) { formatter in
                formatter.object(command) {
                    $0.string("path", path)
                    $0.int("bytes_before", before)
                    $0.int("bytes_after", after)
                    $0.float("seconds", seconds)
                }
            }
        } else {
            if let heading { try output.line(heading) }
            try output.line("\(path): \(CephUnits.bytes(before)) before, \(CephUnits.bytes(after)) after")
        }
        try output.finish()
    }
}
