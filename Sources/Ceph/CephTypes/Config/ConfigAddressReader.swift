import CephEncoding

/// Parses addresses in option values. The protocol defaults to `v2`, and trailing text is ignored.
enum ConfigAddressReader {
    static func address(_ text: String) -> EntityAddress? {
        var reader = AddressReader(text, isOption: true)
        return reader.address(orElse: .msgr2)
    }

    /// Parses an address vector. Without brackets, only the first address is used.
    static func addresses(_ text: String) -> EntityAddressVector? {
        var reader = AddressReader(text, isOption: true)
        return reader.vector(orElse: .msgr2)
    }
}
