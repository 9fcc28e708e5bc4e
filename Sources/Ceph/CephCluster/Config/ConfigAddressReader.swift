import CephEncoding

/// Parses addresses in option values. The protocol defaults to `v2`.
enum ConfigAddressReader {
    /// Parses one address. 16.2 ignores trailing text, and later releases refuse it.
    static func address(_ text: String, at release: CephRelease) -> EntityAddress? {
        var reader = AddressReader(text, isOption: true)
        let address = reader.address(orElse: .msgr2)
        return reader.isAtEnd || release < .quincy ? address : nil
    }

    /// Parses an address vector, and ignores trailing text. Without brackets, only the first address is used.
    static func addresses(_ text: String) -> EntityAddressVector? {
        var reader = AddressReader(text, isOption: true)
        return reader.vector(orElse: .msgr2)
    }
}
