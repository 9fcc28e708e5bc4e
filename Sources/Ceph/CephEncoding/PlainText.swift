import ByteText

/// A value with an ASCII description that is printed very often, and so is appended to the output as bytes
/// without an intermediate string.
public protocol PlainText: CustomStringConvertible {
    /// Appends the text.
    func write(to text: inout [UInt8])
}

extension PlainText {
    public var description: String {
        var text: [UInt8] = []
        text.reserveCapacity(64)
        write(to: &text)
        return String(cephBytes: text)
    }
}

extension [UInt8] {
    /// Appends a number in decimal digits: at least `width` of them, up to 20.
    public mutating func append(decimal number: some UnsignedInteger & FixedWidthInteger, width: Int = 1) {
        var rest = UInt64(truncatingIfNeeded: number)
        append(addingCapacity: 20) { digits in
            while rest > 0 || digits.count < Swift.min(width, 20) {
                digits.append(UInt8(ascii: "0") + UInt8(truncatingIfNeeded: rest % 10))
                rest /= 10
            }
            // The division gave the last digit first.
            for index in 0..<digits.count / 2 { digits.swapAt(index, digits.count - 1 - index) }
        }
    }

    /// Appends the bytes that a string has on disk and on the wire.
    public mutating func append(text: String) {
        let utf8 = text.utf8Span
        if utf8.isPlain { append(copying: utf8.span) } else { append(contentsOf: text.cephBytes) }
    }
}
