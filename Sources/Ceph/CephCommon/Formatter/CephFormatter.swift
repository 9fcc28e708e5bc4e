import ByteText
import CephEncoding
import NIOCore

/// Writes values as Ceph's `Formatter` does: same names, nesting, order, number formats and white space.
///
/// A value that can be written adopts ``CephDumpable`` and names its fields in Ceph's order.
public struct CephFormatter {
    public enum Style: String, CaseIterable, Sendable {
        case json
        case jsonPretty = "json-pretty"
        case xml
        case xmlPretty = "xml-pretty"
        /// A table with one row of cells under their names, drawn with `+`, `-` and `|`.
        case table
        /// A sequence of `key::name="value"` pairs.
        case tableKeyValue = "table-kv"
    }

    /// The JSON writer; nil for other styles. Long replies are nearly always JSON, so it bypasses the backend
    /// protocol.
    private(set) var json: JSONWriter?
    /// The backend for XML and tables; nil for JSON.
    private var backend: (any FormatterBackend)?
    /// The text of the value that is being written.
    private var scratch: [UInt8] = []
    /// A cache of formatted floats, by bit pattern.
    private var floats: [UInt64: String] = [:]
    /// The release whose field names and order the output follows.
    public let release: CephRelease
    /// Whether the output must be valid even where Ceph's is not. See ``strict(_:release:)``.
    private(set) var isStrict = false

    public init(_ style: Style = .json, release: CephRelease = .pacific) {
        self.release = release
        switch style {
        case .json: json = JSONWriter(pretty: false)
        case .jsonPretty: json = JSONWriter(pretty: true)
        case .xml: backend = XMLBackend(pretty: false)
        case .xmlPretty: backend = XMLBackend(pretty: true)
        case .table: backend = TableBackend(keyValue: false)
        case .tableKeyValue: backend = TableBackend(keyValue: true)
        }
    }

    /// A formatter for output that does not imitate Ceph's, and so is always valid JSON or XML. Ceph escapes
    /// neither field names nor invalid UTF-8, and writes `nan` as a number.
    package static func strict(_ style: Style = .json, release: CephRelease = .pacific) -> CephFormatter {
        var formatter = CephFormatter(style, release: release)
        formatter.isStrict = true
        return formatter
    }

    init(json: JSONWriter, release: CephRelease, isStrict: Bool = false) {
        self.json = json
        self.release = release
        self.isStrict = isStrict
    }

    init(backend: any FormatterBackend, release: CephRelease = .pacific) {
        self.backend = backend
        self.release = release
    }

    /// The output written so far.
    public var output: ByteBuffer { json?.output ?? ByteBuffer(bytes: backend?.output ?? []) }
    public var text: String { String(cephBytes: output.byteArray) }

    /// Returns and clears the output written so far, so that long output need not be kept in memory.
    public mutating func drain() -> [UInt8] {
        defer { json?.output.clear() }
        return json?.output.byteArray ?? backend?.drain() ?? []
    }

    /// Formats one value as a complete document.
    public static func format(
        _ value: some CephDumpable, as style: Style, named name: String = "", release: CephRelease = .pacific
    ) -> String {
        var formatter = CephFormatter(style, release: release)
        formatter.dump(name, value)
        return formatter.text
    }

    /// Inserts members that were rendered separately. Has no effect on styles other than JSON.
    public mutating func join(members: ByteBuffer) { json?.join(members: members) }

    // MARK: Sections

    /// Writes `"name": { … }`. Inside an array, JSON omits the name and XML keeps it.
    public mutating func object(_ name: String, _ body: (inout CephFormatter) throws -> Void) rethrows {
        open(name, isArray: false)
        try body(&self)
        close()
    }

    /// Writes `"name": [ … ]`.
    public mutating func array(_ name: String, _ body: (inout CephFormatter) throws -> Void) rethrows {
        open(name, isArray: true)
        try body(&self)
        close()
    }

    private mutating func open(_ name: String, isArray: Bool) {
        let name = fieldName(name)
        json?.open(name, isArray: isArray)
        backend?.open(name, isArray: isArray)
    }

    private mutating func close() {
        json?.close()
        backend?.close()
    }

    /// Writes an object section with the value's fields.
    public mutating func dump(_ name: String, _ value: some CephDumpable) {
        object(name) { value.dump(to: &$0) }
    }

    /// Writes an array of object sections.
    @inlinable public mutating func dump(
        _ name: String, each element: String, _ values: some Sequence<some CephDumpable>
    ) {
        array(name) { for value in values { $0.dump(element, value) } }
    }

    /// Writes fields that are shown since a release: `formatter.since(.reef) { $0.int("flags", flags) }`.
    public mutating func since(
        _ first: CephRelease, _ body: (inout CephFormatter) throws -> Void
    ) rethrows {
        if release >= first { try body(&self) }
    }

    // MARK: Values

    /// `dump_int`, `dump_unsigned`.
    @inlinable public mutating func int(_ name: String, _ value: some BinaryInteger) {
        // Inlinable, because a generic conversion across modules costs more than writing the number.
        guard let number = UInt64(exactly: value) else { return unquoted(name, String(value)) }
        unsigned(name, number)
    }

    @usableFromInline mutating func unsigned(_ name: String, _ number: UInt64) {
        guard json == nil else {
            let name = fieldName(name)
            json?.number(name, number)
            return
        }
        write(name, .number) { $0.append(decimal: number) }
    }

    /// `dump_float`: up to 17 significant digits, as an ostream of that precision prints a double.
    public mutating func float(_ name: String, _ value: Double) {
        // Most weights and ratios are integers.
        if value.sign == .plus, value < 100_000, value == value.rounded() {
            int(name, UInt64(value))
        } else if isStrict, !value.isFinite {
            null(name)
        } else {
            write(name, .number, general(value))
        }
    }

    /// Formats a float through the cache. Thousands of disks share few weights, and formatting one is slow.
    private mutating func general(_ value: Double) -> String {
        if let known = floats[value.bitPattern] { return known }
        let text = CephNumber.general(value, precision: 17)
        if floats.count < 1000 { floats[value.bitPattern] = text }
        return text
    }

    /// `dump_string`.
    public mutating func string(_ name: String, _ value: String) { write(name, .string, value) }

    /// `dump_string` for a value that writes its own bytes, which avoids creating a `String`.
    public mutating func string(_ name: String, _ body: (inout [UInt8]) -> Void) {
        write(name, .string, body)
    }

    /// Writes a value's description, like Ceph's `dump_stream(name) << value`. The result differs from
    /// `string` in XML, where the name is not sanitized, and in tables.
    public mutating func stream(_ name: String, _ value: some CustomStringConvertible) {
        write(name, .stream, value.description)
    }

    public mutating func stream(_ name: String, _ value: some PlainText) {
        write(name, .stream) { value.write(to: &$0) }
    }

    /// `dump_bool`.
    public mutating func bool(_ name: String, _ value: Bool) {
        write(name, .number, value ? "true" : "false")
    }

    /// `dump_null`.
    public mutating func null(_ name: String) { write(name, .number, "null") }

    /// `dump_format_unquoted`: a number that is already formatted, such as with `%.2f`.
    public mutating func unquoted(_ name: String, _ text: String) { write(name, .number, text) }

    private mutating func write(_ name: String, _ kind: FormatterValueKind, _ value: String) {
        guard json == nil || isStrict else {
            json?.value(name, value, isQuoted: kind != .number)
            return
        }
        write(name, kind) { $0.append(text: value) }
    }

    private mutating func write(
        _ name: String, _ kind: FormatterValueKind, _ body: (inout [UInt8]) -> Void
    ) {
        scratch.removeAll(keepingCapacity: true)
        body(&scratch)
        if isStrict, scratch.contains(where: { $0 >= 0x7f || $0 < 0x20 }) {
            // XML cannot hold control characters, not even as entities.
            scratch = Array((json == nil ? Escape.terminal : Escape.unicode)(String(cephBytes: scratch)).utf8)
        }
        let name = fieldName(name)
        json?.value(name, scratch, isQuoted: kind != .number)
        backend?.value(name, scratch, kind)
    }

    @inline(__always)
    private func fieldName(_ name: String) -> String {
        guard isStrict else { return name }
        return json == nil ? Escape.xmlName(name) : Escape.jsonContents(Escape.unicode(name))
    }

    /// An array of integers.
    @inlinable public mutating func ints(
        _ name: String, each element: String, _ values: some Sequence<some BinaryInteger>
    ) {
        array(name) { for value in values { $0.int(element, value) } }
    }

    /// An array of strings.
    public mutating func strings(_ name: String, each element: String, _ values: some Sequence<String>) {
        array(name) { for value in values { $0.string(element, value) } }
    }
}

/// A value that Ceph's tools can dump, with Ceph's field names and order.
public protocol CephDumpable {
    func dump(to formatter: inout CephFormatter)
}

/// One output format of ``CephFormatter``.
protocol FormatterBackend {
    var output: [UInt8] { get set }
    mutating func open(_ name: String, isArray: Bool)
    mutating func close()
    mutating func value(_ name: String, _ bytes: [UInt8], _ kind: FormatterValueKind)
    /// Returns and clears the part of the output that is complete.
    mutating func drain() -> [UInt8]
}

/// How a value was dumped.
enum FormatterValueKind {
    /// A number or boolean, which is written unquoted.
    case number
    /// `dump_string`: quoted or escaped.
    case string
    /// `dump_stream`: a string that Ceph's backends write only when the next value arrives
    /// (src/common/Formatter.cc).
    case stream
}

extension FormatterBackend {
    mutating func drain() -> [UInt8] {
        defer { output.removeAll(keepingCapacity: true) }
        return output
    }
}
