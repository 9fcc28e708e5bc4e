import CephEncoding

/// Parses integers in command arguments as strict_strtoll() does (src/common/strtol.cc): decimal digits with
/// optional leading spaces and sign, and no trailing text.
public enum StrictInteger {
    /// A parse error, with Ceph's error text.
    public struct Malformed: Error, Equatable, CustomStringConvertible {
        public let description: String
    }

    /// - Throws: ``Malformed`` if the text is not a number or does not fit in 64 bits.
    public static func parse(_ text: some StringProtocol) throws(Malformed) -> Int64 {
        let blanks: Set<UInt8> = [0x20, 0x09, 0x0a, 0x0b, 0x0c, 0x0d]
        var digits = text.utf8.drop { blanks.contains($0) }
        let isNegative = digits.first == UInt8(ascii: "-")
        if isNegative || digits.first == UInt8(ascii: "+") { digits = digits.dropFirst() }
        guard !digits.isEmpty, digits.allSatisfy({ (0x30...0x39).contains($0) }) else {
            throw Malformed(description: "Expected option value to be integer, got '\(text)'")
        }
        var number: Int64 = 0
        for digit in digits {
            let value = Int64(digit - 0x30)
            let (product, overflow) = number.multipliedReportingOverflow(by: 10)
            let (next, carry) =
                isNegative
                ? product.subtractingReportingOverflow(value) : product.addingReportingOverflow(value)
            guard !overflow, !carry else { throw outOfRange(text) }
            number = next
        }
        return number
    }

    /// Parses a 32-bit integer, as strict_strtol() does.
    public static func parse32(_ text: some StringProtocol) throws(Malformed) -> Int32 {
        guard let number = Int32(exactly: try parse(text)) else { throw outOfRange(text) }
        return number
    }

    private static func outOfRange(_ text: some StringProtocol) -> Malformed {
        Malformed(description: "The option value '\(text)' seems to be invalid")
    }
}
