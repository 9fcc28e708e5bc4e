/// Writes any bytes in each language that the programs produce. Every function works on `cephBytes`, so
/// no combining mark can hide a delimiter.
package enum Escape {
    // MARK: For people

    /// Text for a terminal: control characters other than newline and tab, and invalid UTF-8, become `\x1b`.
    package static func terminal(_ text: String) -> String {
        visible(text) { $0 == "\n" || $0 == "\t" ? String($0) : nil }
    }

    /// Like ``terminal(_:)``, with newline and tab as `\n` and `\t`.
    package static func line(_ text: String) -> String {
        visible(text) { $0 == "\n" ? #"\n"# : $0 == "\t" ? #"\t"# : nil }
    }

    /// One line of a log file, in which tabs are kept.
    package static func logLine(_ text: String) -> String { visible(text) { $0 == "\t" ? "\t" : nil } }

    /// Valid Unicode, for formats that escape control characters themselves. Other bytes become `\xff`.
    package static func unicode(_ text: String) -> String { visible(text) { String($0) } }

    /// One line of HTML text, or an attribute's value.
    package static func html(_ text: String) -> String {
        replacing(in: line(text)) {
            switch $0 {
            case "&": "&amp;"
            case "<": "&lt;"
            case ">": "&gt;"
            case "\"": "&quot;"
            case "'": "&#39;"
            default: nil
            }
        }
    }

    /// The name of an XML element. XML has no escapes for names, so other bytes become `_`.
    package static func xmlName(_ text: String) -> String {
        let name = text.cephBytes.map { Character(Unicode.Scalar($0)) }.map {
            $0.isASCII && ($0.isLetter || $0.isNumber || $0 == "." || $0 == "-") ? $0 : "_"
        }
        return (name.first.map { $0.isLetter || $0 == "_" } ?? false ? "" : "_") + String(name)
    }

    /// The value of a Prometheus label, without its quotes.
    package static func prometheusLabel(_ text: String) -> String {
        replacing(in: terminal(text)) { $0 == "\n" ? #"\n"# : $0 == "\\" || $0 == "\"" ? "\\\($0)" : nil }
    }

    /// Whether a terminal shows the text as it is, and returns the same bytes when it is pasted.
    package static func isPasteable(_ text: String) -> Bool {
        visible(text) { $0 == "\n" ? "\n" : nil }.utf8.elementsEqual(text.cephBytes)
    }

    // MARK: For programs

    /// One word of a POSIX shell that has exactly the text's bytes, unless one is zero. The word is safe to
    /// print, because `printf` produces the bytes that a terminal would interpret.
    package static func shellWord(_ text: String) -> String {
        let plain = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789/.-_+,:@%=".utf8
        if !text.isEmpty, text.utf8.allSatisfy(plain.contains) { return text }
        var word = "'"
        var hidden: [UInt8] = []
        func writeHidden() {
            guard !hidden.isEmpty else { return }
            word +=
                #"'"$(printf '"# + hidden.map { "\\" + digits($0, radix: 8, count: 3) }.joined() + #"')"'"#
            hidden = []
        }
        forEachScalar(of: text) { scalar, bytes in
            guard let scalar, scalar == "\n" || !isControl(scalar) else {
                hidden += bytes
                return
            }
            writeHidden()
            word += scalar == "'" ? #"'\''"# : String(scalar)
        }
        writeHidden()
        return String(cephText: word + "'")
    }

    /// A JSON string, with its quotes, from which Ceph's parser reads exactly the text's bytes.
    package static func json(_ text: String) -> String { "\"\(jsonContents(text))\"" }

    /// The part of ``json(_:)`` between the quotes.
    package static func jsonContents(_ text: String) -> String {
        replacing(in: text) {
            switch $0 {
            case "\"", "\\": "\\\($0)"
            case "\n": #"\n"#
            case "\t": #"\t"#
            case "\0"..<" ", "\u{7f}": #"\u00"# + digits(UInt8(ascii: $0), radix: 16, count: 2)
            default: nil
            }
        }
    }

    /// A JSON document inside an HTML `<script>` element, which a `<` could otherwise close.
    package static func script(json: [UInt8]) -> [UInt8] {
        replacing(in: json) { $0 == "<" ? #"\u003c"# : nil }
    }

    /// A section name or a quoted value of a keyring or `ceph.conf`, without its delimiters.
    package static func keyring(_ text: String, endingAt delimiter: Unicode.Scalar) -> String {
        replacing(in: text) { [delimiter, "\\", ";", "#"].contains($0) ? "\\\($0)" : nil }
    }

    // MARK: Scanning

    /// Shows invalid bytes and control characters in hexadecimal, unless `control` returns a replacement.
    /// The result has the same bytes in `utf8` and in `cephBytes`.
    private static func visible(_ text: String, control: (Unicode.Scalar) -> String?) -> String {
        guard text.utf8.contains(where: { $0 < 0x20 || $0 >= 0x7f }) else { return text }
        var result = ""
        forEachScalar(of: text) { scalar, bytes in
            if let scalar, let shown = isControl(scalar) ? control(scalar) : String(scalar) {
                result += shown
            } else {
                for byte in bytes { result += #"\x"# + digits(byte, radix: 16, count: 2) }
            }
        }
        return result
    }

    /// Control characters, line separators, the marks that reverse text, and the non-characters that XML forbids.
    private static func isControl(_ scalar: Unicode.Scalar) -> Bool {
        switch scalar.value {
        case 0..<0x20, 0x7f..<0xa0, 0x2028...0x202e, 0x2066...0x2069, 0xfffe, 0xffff: true
        default: false
        }
    }

    /// Calls `body` with each scalar and its bytes. The scalar is nil for a byte that is not valid UTF-8.
    private static func forEachScalar(of text: String, _ body: (Unicode.Scalar?, [UInt8]) -> Void) {
        let bytes = text.cephBytes
        var index = 0
        while index < bytes.count {
            let length = bytes.span.scalarLength(at: index)
            let piece = Array(bytes[index..<index + max(length, 1)])
            body(length == 0 ? nil : String(decoding: piece, as: UTF8.self).unicodeScalars.first, piece)
            index += piece.count
        }
    }

    private static func replacing(in text: String, ascii replacement: (Unicode.Scalar) -> String?) -> String {
        String(decoding: replacing(in: Array(text.utf8), ascii: replacement), as: UTF8.self)
    }

    private static func replacing(in bytes: [UInt8], ascii replacement: (Unicode.Scalar) -> String?)
        -> [UInt8]
    {
        var result: [UInt8] = []
        result.reserveCapacity(bytes.count)
        for byte in bytes {
            if byte < 0x80, let text = replacement(Unicode.Scalar(byte)) {
                result += text.utf8
            } else {
                result.append(byte)
            }
        }
        return result
    }

    private static func digits(_ byte: UInt8, radix: Int, count: Int) -> String {
        String(("00" + String(byte, radix: radix)).suffix(count))
    }
}

extension String {
    /// The text as ``Escape/line(_:)`` shows it.
    package var onOneLine: String { Escape.line(self) }
}
