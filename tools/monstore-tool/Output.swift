import ArgumentParser
import CephTypes
import FoundationEssentials
import Glibc

/// Buffered output to stdout or to a file.
struct Output: ~Copyable {
    private let descriptor: Int32
    private let path: String
    private let isFile: Bool
    private var buffer: [UInt8] = []
    private static let limit = 256 << 10

    /// Standard output.
    init() {
        self.init(descriptor: 1, path: "standard output", isFile: false)
    }

    /// Writes to a new file; nil or `-` is standard output.
    init(path: String?) throws {
        guard let path, path != "-" else {
            self.init()
            return
        }
        let file = open(path, O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC, 0o644)
        guard file >= 0 else { throw ToolError.file(path) }
        self.init(descriptor: file, path: path, isFile: true)
    }

    private init(descriptor: Int32, path: String, isFile: Bool) {
        self.descriptor = descriptor
        self.path = path
        self.isFile = isFile
        buffer.reserveCapacity(Self.limit + 4096)
    }

    mutating func write(_ text: String) throws {
        buffer.append(contentsOf: text.utf8)
        if buffer.count >= Self.limit { try flush() }
    }

    mutating func line(_ text: String) throws {
        buffer.append(contentsOf: text.utf8)
        buffer.append(UInt8(ascii: "\n"))
        if buffer.count >= Self.limit { try flush() }
    }

    mutating func write(_ bytes: some Sequence<UInt8>) throws {
        buffer.append(contentsOf: bytes)
        if buffer.count >= Self.limit { try flush() }
    }

    mutating func write(byte: UInt8) {
        buffer.append(byte)
    }

    mutating func flush() throws {
        var done = 0
        while done < buffer.count {
            let count = buffer.withUnsafeBytes {
                Glibc.write(descriptor, $0.baseAddress.map { $0 + done }, $0.count - done)
            }
            if count < 0 {
                if errno == EINTR { continue }
                throw ToolError.file(path)
            }
            done += count
        }
        buffer.removeAll(keepingCapacity: true)
    }

    /// Flushes the buffer and closes the file.
    consuming func finish() throws {
        try flush()
        if isFile, close(descriptor) != 0 { throw ToolError.file(path) }
    }
}

/// The `--format` option, shared by all commands that print data.
struct FormatOption: ParsableArguments {
    enum Format: String, ExpressibleByArgument, CaseIterable {
        case plain
        case json
        case jsonPretty = "json-pretty"
        case xml
        case xmlPretty = "xml-pretty"

        /// The formatter style, or nil for plain text.
        var style: CephFormatter.Style? { CephFormatter.Style(rawValue: rawValue) }
    }

    @Option(name: .shortAndLong, help: "the output format")
    var format: Format = .plain

    var style: CephFormatter.Style? { format.style }

    /// Writes one document in the chosen format. JSON always ends with a line break.
    static func write(
        _ style: CephFormatter.Style, to output: inout Output, _ body: (inout CephFormatter) throws -> Void
    ) throws {
        var formatter = CephFormatter(style)
        try body(&formatter)
        try output.write(formatter.drain())
        if style != .jsonPretty { try output.line("") }
    }
}

/// Writes progress, hints and warnings to stderr, separately from a command's output.
enum Terminal {
    static let isInteractive = isatty(2) == 1
    /// Whether both stdin and stderr are terminals.
    static var canPrompt: Bool { isatty(0) == 1 && isInteractive }
    /// Whether `--quiet` suppresses progress and hints. Set once, before a command runs.
    nonisolated(unsafe) static var isQuiet = false

    static func note(_ text: String) { write(text + "\n") }

    /// Prints a hint, only on a terminal.
    static func hint(_ text: String) { if isInteractive, !isQuiet { note(text) } }

    /// Writes to stderr and ignores errors. `FileHandle` would abort if stderr is closed or its disk is full.
    static func write(_ text: String) {
        let bytes = Array(text.utf8)
        var done = 0
        while done < bytes.count {
            let count = bytes.withUnsafeBytes {
                Glibc.write(2, $0.baseAddress.map { $0 + done }, $0.count - done)
            }
            if count < 0 && errno == EINTR { continue }
            guard count > 0 else { return }
            done += count
        }
    }

    /// Asks for confirmation on a terminal. Returns true if stdin or stderr is not a terminal.
    static func confirms(_ prompt: String) throws -> Bool {
        guard canPrompt else { return true }
        write("\(prompt) [y/N] ")
        return ["y", "yes"].contains((readLine() ?? "").lowercased())
    }

    /// Overwrites the current line. Does nothing if stderr is not a terminal.
    static func progress(_ text: String) {
        guard isInteractive, !isQuiet else { return }
        write("\r\u{1B}[K\(text)")
    }

    static func endProgress() {
        guard isInteractive, !isQuiet else { return }
        write("\r\u{1B}[K")
    }
}
