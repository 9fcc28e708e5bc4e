import ArgumentParser
import ByteText
import CephCommon
import CephEncoding
import CephTypes
import FoundationEssentials
import SystemSupport

/// Buffered output to stdout or to a file.
struct Output: ~Copyable {
    private let file: OpenFile
    private var buffer: [UInt8] = []
    private static let limit = 256 << 10

    /// Standard output.
    init() {
        self.init(OpenFile(.output))
    }

    /// Writes to a new file that only its owner can read; nil or `-` is standard output.
    init(path: String?) throws {
        guard let path, path != "-" else {
            self.init()
            return
        }
        self.init(try OpenFile(overwriting: path, mode: 0o600))
    }

    private init(_ file: consuming OpenFile) {
        self.file = file
        buffer.reserveCapacity(Self.limit + 4096)
    }

    /// Writes exactly the text's bytes, for data and for output that imitates Ceph's.
    mutating func write(_ text: String) throws {
        buffer.append(text: text)
        if buffer.count >= Self.limit { try flush() }
    }

    /// Writes a line for people, with control characters escaped.
    mutating func line(_ text: String) throws {
        buffer.append(contentsOf: Escape.terminal(text).utf8)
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
        try Terminal.write(buffer, to: file)
        buffer.removeAll(keepingCapacity: true)
    }

    /// Flushes the buffer and closes the file.
    consuming func finish() throws {
        try flush()
        try file.close()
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
    /// - Parameter imitatesCeph: whether to keep Ceph's bytes even where they are not valid in the format.
    static func write(
        _ style: CephFormatter.Style, to output: inout Output, imitatesCeph: Bool = false,
        _ body: (inout CephFormatter) throws -> Void
    ) throws {
        var formatter = imitatesCeph ? CephFormatter(style) : .strict(style)
        try body(&formatter)
        try output.write(formatter.drain())
        if style != .jsonPretty { try output.line("") }
    }
}

extension Output {
    mutating func table(_ rows: [[String]], alignment: [TextTable.Alignment] = []) throws {
        for text in TextTable.lines(rows, alignment: alignment) { try line(text) }
    }
}
