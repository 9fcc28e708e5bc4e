import CephEncoding
import CephTypes

/// A finished monitor command, parsed from its audit log entry:
/// `from='client.? 10.0.0.5:0/413' entity='client.admin' cmd='[{"prefix": "osd set", "key": "noout"}]': finished`.
public struct LoggedCommand: Hashable, Sendable {
    public let time: UTime
    /// The version of the log that has the line.
    let version: UInt64
    /// The connection: `client.? 10.0.0.5:0/413`.
    public let from: String
    /// The authenticated entity: `client.admin`.
    public let entity: String
    /// The arguments in the order in which they were sent, starting with `prefix`. Empty for commands whose
    /// text monitors never
    /// log, since it may have secrets: `config set` and `config-key set`.
    let arguments: [Argument]

    struct Argument: Hashable, Sendable {
        let name: String
        let values: [String]
        /// Whether it is an option without a value: `--force`.
        var isFlag = false
    }

    /// - Returns: nil for all other lines.
    package init?(_ entry: LogEntry, version: UInt64) {
        guard entry.channel == LogChannel.audit else { return nil }
        var rest = Substring(entry.message)
        guard let from = Self.quoted("from", &rest), let entity = Self.quoted("entity", &rest),
            entity != "admin socket"
        else { return nil }
        (time, self.version) = (entry.stamp, version)
        self.from = from
        self.entity = entity
        rest = rest.drop { $0 == " " }
        if rest.isEmpty {
            arguments = []
        } else {
            guard rest.hasPrefix("cmd='"), rest.hasSuffix("': finished") else { return nil }
            let text = rest.dropFirst(5).dropLast(11)
            guard let start = text.firstIndex(of: "{"), let read = LoggedJSON.arguments(text[start...]) else {
                return nil
            }
            // JSON members have no fixed order, and some clients sort them.
            arguments = read.filter { $0.name == "prefix" } + read.filter { $0.name != "prefix" }
        }
    }

    /// Consumes `name='…'`, and returns its value.
    private static func quoted(_ name: String, _ rest: inout Substring) -> String? {
        let opening = "\(name)='"
        guard let start = rest.firstRange(of: opening),
            let end = rest[start.upperBound...].firstIndex(of: "'")
        else { return nil }
        defer { rest = rest[rest.index(after: end)...] }
        return String(rest[start.upperBound..<end])
    }

    /// `10.0.0.5:0/413`; nil for a command that another monitor forwarded.
    package var address: String? {
        let text = from.drop { $0 != " " }.dropFirst()
        return text.isEmpty ? nil : String(text)
    }

    /// Key and host, without the connection's number.
    var sender: String { "\(entity) \(from.replacing(/:\d+\/\d+/, with: ""))" }

    /// Whether the log omits the command's text.
    public var isHidden: Bool { arguments.isEmpty }

    /// `osd pool set`
    public var prefix: String { self["prefix"]?.first ?? "" }

    package subscript(name: String) -> [String]? { arguments.first { $0.name == name }?.values }

    /// Whether one of its arguments is that text.
    package func mentions(_ text: String) -> Bool {
        arguments.contains { $0.name != "prefix" && $0.values.contains(text) }
    }

}

extension LoggedCommand: CephDumpable {
    public func dump(to formatter: inout CephFormatter) {
        formatter.stream("time", time)
        formatter.string("entity", entity)
        formatter.string("from", from)
        if isHidden { formatter.null("command") } else { formatter.string("command", text) }
    }
}

/// Reads a command's JSON and keeps the order of its members.
struct LoggedJSON {
    private var rest: Substring.UTF8View

    /// - Returns: nil for anything but an object of strings, numbers, booleans and lists of them.
    static func arguments(_ text: Substring) -> [LoggedCommand.Argument]? {
        var reader = LoggedJSON(rest: text.utf8)
        guard reader.take("{") else { return nil }
        var arguments: [LoggedCommand.Argument] = []
        while !reader.take("}") {
            guard arguments.isEmpty || reader.take(","), let name = reader.scalar(), reader.take(":")
            else { return nil }
            let isText = reader.isAtText
            guard let values = reader.values() else { return nil }
            arguments.append(.init(name: name, values: values, isFlag: !isText && values == ["true"]))
        }
        return arguments.isEmpty ? nil : arguments
    }

    private mutating func take(_ mark: Unicode.Scalar) -> Bool {
        rest = rest.drop { $0 == 0x20 || $0 == 0x0A || $0 == 0x09 || $0 == 0x0D }
        guard rest.first == UInt8(ascii: mark) else { return false }
        rest.removeFirst()
        return true
    }

    private var isAtText: Bool { rest.first { $0 != 0x20 } == UInt8(ascii: "\"") }

    private mutating func values() -> [String]? {
        guard take("[") else { return scalar().map { [$0] } }
        var values: [String] = []
        while !take("]") {
            guard values.isEmpty || take(","), let value = scalar() else { return nil }
            values.append(value)
        }
        return values
    }

    /// A string without its quotes, or a number or boolean as it is written.
    private mutating func scalar() -> String? {
        guard take("\"") else {
            let word = rest.prefix { ![0x2C, 0x5D, 0x7D, 0x20, 0x7B, 0x5B].contains($0) }
            rest = rest.dropFirst(word.count)
            return word.isEmpty ? nil : String(Substring(word))
        }
        var bytes: [UInt8] = []
        while let byte = rest.popFirst() {
            switch byte {
            case UInt8(ascii: "\""): return String(decoding: bytes, as: UTF8.self)
            case UInt8(ascii: "\\"): guard escaped(&bytes) else { return nil }
            default: bytes.append(byte)
            }
        }
        return nil
    }

    private mutating func escaped(_ bytes: inout [UInt8]) -> Bool {
        guard let mark = rest.popFirst() else { return false }
        switch mark {
        case UInt8(ascii: "n"): bytes.append(0x0A)
        case UInt8(ascii: "t"): bytes.append(0x09)
        case UInt8(ascii: "r"): bytes.append(0x0D)
        case UInt8(ascii: "b"): bytes.append(0x08)
        case UInt8(ascii: "f"): bytes.append(0x0C)
        case UInt8(ascii: "u"):
            guard var unit = codeUnit() else { return false }
            var units = [unit]
            // A surrogate pair encodes one character outside the Basic Multilingual Plane.
            if 0xD800..<0xDC00 ~= unit, rest.starts(with: "\\u".utf8) {
                rest = rest.dropFirst(2)
                guard let low = codeUnit() else { return false }
                unit = low
                units.append(unit)
            }
            bytes += String(decoding: units, as: UTF16.self).utf8
        default: bytes.append(mark)
        }
        return true
    }

    private mutating func codeUnit() -> UInt16? {
        let digits = rest.prefix(4)
        guard digits.count == 4, let unit = UInt16(String(Substring(digits)), radix: 16) else { return nil }
        rest = rest.dropFirst(4)
        return unit
    }
}
