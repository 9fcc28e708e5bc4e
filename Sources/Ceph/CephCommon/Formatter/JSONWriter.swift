import CephEncoding
import Glibc
import NIOCore

/// Writes JSON with Ceph's white space: either none, or four spaces per level and a final newline.
///
/// Replies in large clusters have a hundred thousand fields, so each field is written directly into the
/// output buffer.
struct JSONWriter {
    private struct Section {
        let isArray: Bool
        var isEmpty = true
    }

    /// A write cursor without bounds checks; the caller must have reserved enough memory.
    private struct Pen {
        var place: UnsafeMutablePointer<UInt8>

        @inline(__always)
        mutating func put(_ character: Unicode.Scalar) { put(UInt8(ascii: character)) }

        @inline(__always)
        mutating func put(_ byte: UInt8) {
            place.pointee = byte
            place += 1
        }

        @inline(__always)
        mutating func put(_ bytes: UnsafeBufferPointer<UInt8>) {
            guard let start = bytes.baseAddress else { return }
            place.update(from: start, count: bytes.count)
            place += bytes.count
        }

        @inline(__always)
        mutating func put(decimal number: UInt64) {
            var (rest, digits) = (number, 1)
            while rest >= 10 { (rest, digits) = (rest / 10, digits + 1) }
            rest = number
            for index in (0..<digits).reversed() {
                place[index] = UInt8(ascii: "0") + UInt8(truncatingIfNeeded: rest % 10)
                rest /= 10
            }
            place += digits
        }
    }

    var output = ByteBuffer()
    private let pretty: Bool
    private var sections: [Section] = []

    /// - Parameter isInObject: whether to write only members of a top-level object that another writer opens
    ///   and closes.
    init(pretty: Bool, isInObject: Bool = false) {
        self.pretty = pretty
        if isInObject { sections = [Section(isArray: false)] }
    }

    /// A writer for further members of the current section, whose output is passed to ``join(members:)``.
    var part: JSONWriter {
        var part = JSONWriter(pretty: pretty)
        part.sections = sections
        if let last = part.sections.indices.last { part.sections[last].isEmpty = true }
        return part
    }

    mutating func open(_ name: String, isArray: Bool) {
        write(name, room: 1) { $0.put(isArray ? "[" : "{") }
        sections.append(Section(isArray: isArray))
    }

    mutating func close() {
        guard let section = sections.popLast() else { return }
        if pretty, !section.isEmpty { newline() }
        output.writeInteger(UInt8(ascii: section.isArray ? "]" : "}"))
        if pretty, sections.isEmpty { output.writeInteger(UInt8(ascii: "\n")) }
    }

    /// Appends the output of a ``part``, or of a writer created with `isInObject`.
    mutating func join(members: ByteBuffer) {
        guard members.readableBytes > 0, let section = sections.last else { return }
        if !section.isEmpty { output.writeInteger(UInt8(ascii: ",")) }
        sections[sections.count - 1].isEmpty = false
        output.writeImmutableBuffer(members)
    }

    mutating func number(_ name: String, _ number: UInt64) {
        write(name, room: 20) { $0.put(decimal: number) }
    }

    mutating func value(_ name: String, _ bytes: [UInt8], isQuoted: Bool) {
        bytes.withUnsafeBufferPointer { value(name, $0, isQuoted: isQuoted) }
    }

    mutating func value(_ name: String, _ text: String, isQuoted: Bool) {
        if !Self.withBytes(of: text, { value(name, $0, isQuoted: isQuoted) }) {
            value(name, text.cephBytes, isQuoted: isQuoted)
        }
    }

    private mutating func value(_ name: String, _ bytes: UnsafeBufferPointer<UInt8>, isQuoted: Bool) {
        let isPlain = !isQuoted || !bytes.contains(where: Self.isEscaped)
        write(name, room: 2 + bytes.count * (isPlain ? 1 : 6)) { pen in
            if isQuoted { pen.put("\"") }
            if isPlain { pen.put(bytes) } else { for byte in bytes { Self.escape(byte, &pen) } }
            if isQuoted { pen.put("\"") }
        }
    }

    /// Calls `body` with the string's UTF-8 and returns true, unless the string may contain an escape for a
    /// byte that is not valid UTF-8. Such escapes are four-byte characters starting with 0xF4.
    @inline(__always)
    private static func withBytes(of text: String, _ body: (UnsafeBufferPointer<UInt8>) -> Void) -> Bool {
        var text = text
        return text.withUTF8 { utf8 in
            if let start = utf8.baseAddress, memchr(start, 0xF4, utf8.count) != nil { return false }
            body(utf8)
            return true
        }
    }

    /// Writes the comma, line break, name and value. `room` is an upper bound on the value's size in bytes.
    @inline(__always)
    private mutating func write(_ name: String, room: Int, _ value: (inout Pen) -> Void) {
        guard sections.last?.isArray == false else { return write(nil, room: room, value) }
        if !Self.withBytes(of: name, { write($0, room: room, value) }) {
            name.cephBytes.withUnsafeBufferPointer { write($0, room: room, value) }
        }
    }

    /// - Parameter name: nil in an array, and for the outermost value.
    @inline(__always)
    private mutating func write(
        _ name: UnsafeBufferPointer<UInt8>?, room: Int, _ value: (inout Pen) -> Void
    ) {
        let isFirst = sections.last?.isEmpty ?? true
        let blanks = pretty && !sections.isEmpty ? 4 * sections.count : nil
        if isFirst, !sections.isEmpty { sections[sections.count - 1].isEmpty = false }
        let most = room + (name?.count ?? 0) + (blanks ?? 0) + 6
        output.writeWithUnsafeMutableBytes(minimumWritableBytes: most) { memory in
            guard let start = memory.bindMemory(to: UInt8.self).baseAddress else { return 0 }
            var pen = Pen(place: start)
            if !isFirst { pen.put(",") }
            if let blanks {
                pen.put("\n")
                for _ in 0..<blanks { pen.put(" ") }
            }
            if let name {
                // Ceph escapes values but not names.
                pen.put("\"")
                pen.put(name)
                pen.put("\"")
                pen.put(":")
                if blanks != nil { pen.put(" ") }
            }
            value(&pen)
            return pen.place - start
        }
    }

    private mutating func newline() {
        output.writeInteger(UInt8(ascii: "\n"))
        output.writeRepeatingByte(UInt8(ascii: " "), count: 4 * sections.count)
    }

    // MARK: Escapes

    /// Ceph escapes the quote, the backslash and control characters (src/common/escape.cc).
    private static func isEscaped(_ byte: UInt8) -> Bool {
        byte < 0x20 || byte == 0x7f || byte == UInt8(ascii: "\"") || byte == UInt8(ascii: "\\")
    }

    private static func escape(_ byte: UInt8, _ pen: inout Pen) {
        guard isEscaped(byte) else { return pen.put(byte) }
        pen.put("\\")
        switch byte {
        case UInt8(ascii: "\""), UInt8(ascii: "\\"): pen.put(byte)
        case UInt8(ascii: "\t"): pen.put("t")
        case UInt8(ascii: "\n"): pen.put("n")
        default:
            let digits = Array("0123456789abcdef".utf8)
            pen.put("u")
            pen.put("0")
            pen.put("0")
            pen.put(digits[Int(byte >> 4)])
            pen.put(digits[Int(byte & 15)])
        }
    }
}
