import ArgumentParser
import CephEncoding

/// A prefix or key as ceph-kvstore-tool takes and shows them: `%2b` for a byte outside of letters, digits
/// and `-_.~/` (src/common/url_escape.cc).
enum URLEscape {
    static func escape(_ bytes: some Sequence<UInt8>, into output: inout Output) throws {
        for byte in bytes {
            if isPlain(byte) {
                output.write(byte: byte)
            } else {
                output.write(byte: UInt8(ascii: "%"))
                output.write(byte: digits[Int(byte >> 4)])
                output.write(byte: digits[Int(byte & 15)])
            }
        }
    }

    static func escape(_ text: String) -> String {
        text.cephBytes.map { byte in
            isPlain(byte)
                ? String(Unicode.Scalar(byte))
                : "%" + String(Unicode.Scalar(digits[Int(byte >> 4)]))
                    + String(Unicode.Scalar(digits[Int(byte & 15)]))
        }.joined()
    }

    static func unescape(_ text: String) throws -> String {
        var bytes: [UInt8] = []
        var rest = Substring(text)
        while let character = rest.first {
            guard character == "%" else {
                bytes.append(contentsOf: String(character).cephBytes)
                rest = rest.dropFirst()
                continue
            }
            let pair = rest.dropFirst().prefix(2)
            guard pair.count == 2, pair.allSatisfy(\.isHexDigit), let byte = UInt8(pair, radix: 16) else {
                throw ValidationError("'\(text)': a % must be followed by two hexadecimal digits")
            }
            bytes.append(byte)
            rest = rest.dropFirst(3)
        }
        return String(cephBytes: bytes)
    }

    private static let digits = Array("0123456789abcdef".utf8)

    private static func isPlain(_ byte: UInt8) -> Bool {
        switch byte {
        case UInt8(ascii: "a")...UInt8(ascii: "z"), UInt8(ascii: "A")...UInt8(ascii: "Z"),
            UInt8(ascii: "0")...UInt8(ascii: "9"), UInt8(ascii: "-"), UInt8(ascii: "_"), UInt8(ascii: "."),
            UInt8(ascii: "~"), UInt8(ascii: "/"):
            true
        default: false
        }
    }
}
