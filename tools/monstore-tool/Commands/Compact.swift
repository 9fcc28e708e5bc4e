import ArgumentParser
import CephTypes
import Dispatch
import FoundationEssentials
import MonitorStore
import SystemSupport

/// `compact`
struct Compact: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "compact",
        abstract: "Reclaims the space of overwritten and deleted values. No key or value changes.")

    @OptionGroup var store: StoreArgument
    @OptionGroup var format: FormatOption

    func run() throws {
        let directory = try store.directory
        try SizeReport.around("compact", store, format) { path in
            if directory.engine == .rocksdb, try CompactedCopy(directory: directory).replaceOriginal() {
                return
            }
            try directory.engine.compact(path, options: StoreSettings.shared.options)
        }
    }
}

/// `compact-prefix`
struct CompactPrefix: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "compact-prefix", abstract: "Compacts the keys with one prefix.")

    @OptionGroup var store: StoreArgument
    @Argument(help: "the key prefix, such as osdmap") var prefix: String
    @OptionGroup var format: FormatOption

    func run() throws {
        let prefix = try URLEscape.unescape(prefix)
        try SizeReport.around("compact-prefix", store, format) { _ in
            try store.openForWriting().compact(prefix: prefix)
        }
    }
}

/// `compact-range`
struct CompactRange: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "compact-range", abstract: "Compacts the keys of a prefix from START to END.")

    @OptionGroup var store: StoreArgument
    @Argument(help: "the key prefix, such as osdmap") var prefix: String
    @Argument(help: "the first key") var start: String
    @Argument(help: "the last key") var end: String
    @OptionGroup var format: FormatOption

    func run() throws {
        let prefix = try URLEscape.unescape(prefix)
        let from = StoreKey(prefix, try URLEscape.unescape(start)).combined
        let to = StoreKey(prefix, try URLEscape.unescape(end)).combined
        try SizeReport.around("compact-range", store, format) { _ in
            try store.openForWriting().compact(from: from, to: to)
        }
    }
}

/// The effect of a command on the size on disk.
struct SizeReport {
    let command: String
    let before: UInt64
    let after: UInt64
    let seconds: Double
    let path: String

    /// Runs `body` with the path of the database, which `body` must open itself. Shows progress on a
    /// terminal, and prints the sizes at the end.
    static func around(
        _ command: String, _ store: StoreArgument, _ format: FormatOption,
        _ body: (String) throws -> Void
    ) throws {
        let path = try store.directory.database
        let before = try store.sizeOnDisk()
        try store.releaseReserve(for: before + before / 8 + (128 << 20))
        let began = ContinuousClock.now
        do {
            let progress = ProgressTicker(command: command, path: path)
            defer { progress.stop() }
            try body(path)
        }
        let taken = ContinuousClock.now - began
        let report = SizeReport(
            command: command, before: before, after: try store.sizeOnDisk(), seconds: taken / .seconds(1),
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

/// Shows the size of the database, including any copy in progress, on a terminal twice a second.
final class ProgressTicker: @unchecked Sendable {
    private let timer: DispatchSourceTimer?

    init(command: String, path: String) {
        guard Terminal.showsProgress else {
            timer = nil
            return
        }
        let timer = DispatchSource.makeTimerSource(queue: .global())
        let began = ContinuousClock.now
        timer.schedule(deadline: .now() + 0.5, repeating: 0.5)
        timer.setEventHandler {
            let size = [path, StoreExchange.unfinishedCopy(of: path)].reduce(0) {
                $0 + ((try? StoreArgument.size(of: $1)) ?? 0)
            }
            let seconds = (ContinuousClock.now - began) / .seconds(1)
            Terminal.progress("\(command): \(Int(seconds)) s, \(CephUnits.bytes(size)) on disk")
        }
        timer.resume()
        self.timer = timer
    }

    func stop() {
        timer?.cancel()
        if timer != nil { Terminal.endProgress() }
    }
}
