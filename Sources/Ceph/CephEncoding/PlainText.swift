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
        withUnsafeTemporaryAllocation(of: UInt8.self, capacity: 20) { digits in
            var rest = UInt64(truncatingIfNeeded: number)
            var place = 20
            while rest > 0 || place > 0 && 20 - place < width {
                place -= 1
                digits[place] = UInt8(ascii: "0") + UInt8(truncatingIfNeeded: rest % 10)
                rest /= 10
            }
            append(contentsOf: UnsafeBufferPointer(rebasing: digits[place...]))
        }
    }

    /// Appends the bytes that a string has on disk and on the wire.
    public mutating func append(text: String) {
        var text = text
        let isPlain = text.withUTF8 { utf8 in
            guard String.isPlain(utf8) else { return false }
            append(contentsOf: utf8)
            return true
        }
        if !isPlain { append(contentsOf: text.cephBytes) }
    }
}
