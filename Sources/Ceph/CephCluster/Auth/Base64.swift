import FoundationEssentials

/// Base64 as Ceph reads and writes it (src/common/armor.c): the standard alphabet with padding, and optional
/// newlines between groups. No other characters are allowed.
public enum Base64 {
    public static func encode(_ bytes: some Collection<UInt8>) -> String { Data(bytes).base64EncodedString() }

    /// - Returns: nil if the text is not valid base64.
    public static func decode(_ text: some StringProtocol) -> [UInt8]? {
        let digits = text.utf8.filter { $0 != UInt8(ascii: "\n") }
        // Foundation tolerates some misplaced padding, which is invalid in a key.
        let padding = digits.drop { $0 != UInt8(ascii: "=") }
        guard digits.count.isMultiple(of: 4), padding.count <= 2,
            padding.allSatisfy({ $0 == UInt8(ascii: "=") })
        else { return nil }
        return Data(base64Encoded: Data(digits)).map { [UInt8]($0) }
    }
}
