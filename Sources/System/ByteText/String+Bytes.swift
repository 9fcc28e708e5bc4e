// Ceph's names and Unix's paths are bytes. A Swift `String` holds only Unicode, equates different spellings of
// a character, and joins a combining mark with the delimiter before it. Text from outside therefore enters
// through `String(cephBytes:)`, which keeps only the text for which none of this matters. Every other byte
// becomes one of 128 private-use scalars at the very end of Unicode, and `cephBytes` maps it back.
//
// As a result, `==`, hashing, `split` and `replacing` act on bytes in every caller. The exception is CR LF,
// which remains one `Character`.

private let escapeBase: UInt32 = 0x10FF00

extension String {
    /// Creates a string that equals another such string only if their bytes are equal.
    ///
    /// Ordinary text in any script is kept. Invalid UTF-8, text that is not in Unicode's composed form (NFC),
    /// and marks that would combine with an ASCII character are escaped as private-use scalars. Print
    /// ``cephBytes`` to get the original.
    public init(cephBytes bytes: Span<UInt8>) {
        // Most strings are ASCII. The validation notices that, so they are scanned only once.
        if let text = try? UTF8Span(validating: bytes), text.isKnownASCII {
            self.init(copying: text)
        } else {
            self = String.escaping(bytes)
        }
    }

    /// Creates a string from an array of bytes, as `init(cephBytes:)` does from a span.
    public init(cephBytes bytes: [UInt8]) {
        self.init(cephBytes: bytes.span)
    }

    /// Converts text that did not come from `String(cephBytes:)`, such as a library caller's, for comparison.
    package init(cephText text: String) {
        self = text.utf8.allSatisfy { $0 < 0x80 } ? text : String(cephBytes: text.cephBytes)
    }

    /// Decides for each run of non-ASCII scalars separately, so that splitting or joining at ASCII
    /// characters gives the same string as converting the resulting bytes.
    private static func escaping(_ bytes: Span<UInt8>) -> String {
        // Build the UTF-8 first and convert it once; appending scalars to a string copies it each time.
        var text: [UInt8] = []
        text.reserveCapacity(bytes.count + bytes.count / 4)
        var start = 0
        while start < bytes.count {
            var end = start
            while end < bytes.count, case let length = bytes.scalarLength(at: end), length > 1 {
                end += length
            }
            let run = bytes.extracting(start..<Swift.max(end, start + 1))
            if bytes[start] < 0x80 || end > start && behavesAsBytes(run) {
                text.append(copying: run)
            } else {
                // These four bytes are the UTF-8 of the scalar `escapeBase + byte`.
                for index in run.indices {
                    let byte = run[index]
                    text += [0xF4, 0x8F, 0xBC | byte >> 6, 0x80 | byte & 0x3F]
                }
            }
            start += run.count
        }
        return String(decoding: text, as: UTF8.self)
    }

    /// Whether a run of scalars is in composed form, and joins no ASCII character on either side.
    private static func behavesAsBytes(_ run: Span<UInt8>) -> Bool {
        guard let valid = try? UTF8Span(validating: run) else { return false }
        let text = String(copying: valid)
        // Normalizing takes quadratic time in a sequence of marks. No real text has over 30 (UAX #15).
        var marks = 0
        for properties in text.unicodeScalars.lazy.map(\.properties) {
            marks = properties.canonicalCombiningClass == .notReordered ? 0 : marks + 1
            if marks > 30 || properties.isFullCompositionExclusion { return false }
        }
        let framed = "a\(text)a"
        // Only Foundation, whose tables the programs do not link, has a public API for normalization.
        return framed.first == "a" && framed.last == "a" && text._nfcCodeUnits.elementsEqual(text.utf8)
    }

    /// The bytes that this string has on disk and on the wire.
    public var cephBytes: [UInt8] {
        let text = utf8Span
        if text.isPlain { return Array(copying: text.span) }
        var bytes: [UInt8] = []
        for scalar in unicodeScalars {
            if scalar.value >= escapeBase, scalar.value <= escapeBase + 0xFF {
                bytes.append(UInt8(scalar.value - escapeBase))
            } else {
                bytes.append(contentsOf: UTF8.encode(scalar) ?? UTF8.encodedReplacementCharacter)
            }
        }
        return bytes
    }

    /// The number of bytes in ``cephBytes``.
    public var cephByteCount: Int {
        let text = utf8Span
        return text.isPlain ? text.count : cephBytes.count
    }

    /// The bytes with a terminating zero, for a C function.
    package var cephCString: [CChar] { cephBytes.map(CChar.init(truncatingIfNeeded:)) + [0] }

    /// Whether the bytes start with those of `prefix`, which may end inside a character.
    package func hasBytePrefix(_ prefix: String) -> Bool { cephBytes.starts(with: prefix.cephBytes) }

    /// The string's first `count` bytes.
    package func bytePrefix(_ count: Int) -> String { String(cephBytes: Array(cephBytes.prefix(count))) }

    /// The lines of the text, which end at each LF, also after a CR. Empty lines are omitted.
    package var byteLines: [String] { cephBytes.split(separator: 0x0a).map { String(cephBytes: Array($0)) } }
}

extension UTF8Span {
    /// Whether the text certainly contains no escaped bytes, and so can be encoded as it is. A string records
    /// whether it is ASCII, so most are not scanned.
    @inlinable
    package var isPlain: Bool { isKnownASCII || !span.contains(byte: 0xF4) }
}

extension Character {
    /// Whether C's `isspace` accepts the character. Ceph does not split at Unicode's other spaces.
    package var isCephSpace: Bool { isWhitespace && utf8.allSatisfy { $0 < 0x80 } }
}
