import ByteText

/// A hex dump in the format of Ceph's `bufferlist::hexdump`: sixteen bytes per row, and a star for repeated
/// rows of zeros (src/common/buffer.cc).
enum HexDump {
    /// The columns of a row with a line break before it: `\n00000010  61 62 … 63  |ab…c|`.
    private enum Column {
        static let offset = 1
        static let hex = 11
        static let text = 62
    }

    /// A row with sixteen bytes.
    private typealias Row = InlineArray<79, UInt8>

    static func write(_ bytes: UnsafeRawBufferPointer, to output: inout Output) throws {
        var zerosShown = false
        var starShown = false
        for offset in stride(from: 0, to: bytes.count, by: 16) {
            let row = UnsafeRawBufferPointer(rebasing: bytes[offset..<min(offset + 16, bytes.count)])
            let isZeros = row.count == 16 && row.loadUnaligned(as: UInt128.self) == 0
            if isZeros && zerosShown {
                if !starShown { try output.write("\n*") }
                starShown = true
            } else {
                zerosShown = isZeros
                starShown = false
                try write(row: row, at: offset, to: &output)
            }
        }
        try output.write(
            "\n\(String(zeroPadded: UInt32(truncatingIfNeeded: bytes.count), width: 8, radix: 16))\n")
    }

    /// Formats the row on the stack, because a store has tens of millions of rows.
    private static func write(row: UnsafeRawBufferPointer, at offset: Int, to output: inout Output) throws {
        var line = Row(repeating: UInt8(ascii: " "))
        line[0] = UInt8(ascii: "\n")
        for digit in 0..<8 { line[Column.offset + digit] = hexDigit(offset >> (28 - 4 * digit)) }
        for (index, byte) in row.enumerated() {
            // An extra space separates the halves.
            let column = Column.hex + 3 * index + index / 8
            line[column] = hexDigit(byte >> 4)
            line[column + 1] = hexDigit(byte)
            line[Column.text + index] = (0x20..<0x7f).contains(byte) ? byte : UInt8(ascii: ".")
        }
        line[Column.text - 1] = UInt8(ascii: "|")
        line[Column.text + row.count] = UInt8(ascii: "|")
        let shown = (offset == 0 ? Column.offset : 0)...(Column.text + row.count)
        try withUnsafeBytes(of: &line) { try output.write(UnsafeRawBufferPointer(rebasing: $0[shown])) }
    }

    /// The digit for the lowest four bits.
    private static func hexDigit(_ number: some BinaryInteger) -> UInt8 {
        let value = UInt8(truncatingIfNeeded: number) & 15
        return value &+ (value < 10 ? UInt8(ascii: "0") : UInt8(ascii: "a") - 10)
    }
}
