#if canImport(Glibc)
    import Glibc
#endif

/// Parses addresses from the start of a string, in every format that Ceph accepts (`entity_addr_t::parse`,
/// `entity_addrvec_t::parse`): `10.0.0.1`, `v1:10.0.0.1:6789/0`, `fd00::1`, `[fd00::1]:3300`, `-`. An IPv6
/// address needs brackets only before a port.
public struct AddressReader {
    private let bytes: [UInt8]
    public private(set) var position = 0

    private let isOption: Bool

    /// - Parameter isOption: whether to parse as leniently as Ceph parses option values, which clusters may
    ///   have stored. Ports and nonces are then converted as by C's `atoi`, and `[10.0.0.1]:5` is a list that
    ///   ends at its closing bracket.
    public init(_ text: some StringProtocol, isOption: Bool = false) {
        bytes = Array(text.utf8)
        self.isOption = isOption
    }

    public var isAtEnd: Bool { position >= bytes.count }

    public mutating func skip(_ text: String) -> Bool {
        guard bytes[position...].starts(with: text.utf8) else { return false }
        position += text.utf8.count
        return true
    }

    private mutating func take(while condition: (UInt8) -> Bool) -> String {
        let start = position
        while position < bytes.count, condition(bytes[position]) { position += 1 }
        return String(decoding: bytes[start..<position], as: UTF8.self)
    }

    /// - Parameter kind: the protocol to assume if the address has no prefix.
    public mutating func address(orElse kind: EntityAddress.Kind) -> EntityAddress? {
        if skip("-") { return EntityAddress(kind: .none) }
        var kind = kind
        for (prefix, meant) in [("v1:", EntityAddress.Kind.legacy), ("v2:", .msgr2), ("any:", .any)]
        where skip(prefix) {
            kind = meant
            break
        }
        guard let socket = socket() else { return nil }
        var nonce: UInt32 = 0
        if skip("/") {
            guard let number = isOption ? UInt32(bitPattern: wrapped()) : number() else { return nil }
            nonce = number
        }
        return EntityAddress(kind: kind, nonce: nonce, socket: socket)
    }

    /// Parses a bracketed list or a single address. Brackets around an IPv6 address do not start a list.
    public mutating func vector(orElse kind: EntityAddress.Kind) -> EntityAddressVector? {
        var copy = self
        let isList = isOption && bytes[position...].first == UInt8(ascii: "[")
        if let first = copy.address(orElse: kind), !isList || first.socket.family == SocketAddress.ipv6 {
            self = copy
            return EntityAddressVector([first])
        }
        guard skip("[") else { return nil }
        var found: [EntityAddress] = []
        repeat {
            guard let address = address(orElse: kind) else { return nil }
            found.append(address)
        } while skip(",")
        return skip("]") ? EntityAddressVector(found) : nil
    }

    /// Parses a host and an optional port.
    mutating func socket() -> SocketAddress? {
        let isBracketed = skip("[")
        guard let (family, host) = host() else { return nil }
        if isBracketed, !skip("]") { return nil }
        var port: UInt16 = 0
        if skip(":") {
            guard let number: UInt16 = isOption ? wrappedPort() : number() else { return nil }
            port = number
        }
        let isIPv6 = family == SocketAddress.ipv6
        return SocketAddress(
            family: family,
            bytes: [UInt8(port >> 8), UInt8(port & 0xff)] + [UInt8](repeating: 0, count: isIPv6 ? 4 : 0)
                + host
                + [UInt8](repeating: 0, count: isIPv6 ? 4 : 8))
    }

    /// Parses a decimal number. Returns 0 if there are no digits, as C does, and nil on overflow.
    private mutating func number<T: FixedWidthInteger>() -> T? {
        let digits = take { (0x30...0x39).contains($0) }
        return digits.isEmpty ? 0 : T(digits)
    }

    private mutating func wrapped() -> Int32 {
        let rest = String(decoding: bytes[position...], as: UTF8.self)
        // Only digits are consumed: a signed number yields its value, but parsing resumes at the sign.
        _ = take { (0x30...0x39).contains($0) }
        // Sound: Swift passes a string to C with its terminator.
        return Int32(truncatingIfNeeded: unsafe strtol(rest, nil, 10))
    }

    private mutating func wrappedPort() -> UInt16? {
        let number = wrapped()
        return number > UInt16.max ? nil : UInt16(truncatingIfNeeded: number)
    }

    /// Parses a numeric IPv4 address or, failing that, an IPv6 address. Host names are not accepted.
    private mutating func host() -> (family: UInt16, bytes: [UInt8])? {
        var reader = self
        let short = reader.take { (0x30...0x39).contains($0) || $0 == UInt8(ascii: ".") }
        if let bytes = Self.hostBytes(of: short, isIPv6: false) {
            self = reader
            return (SocketAddress.ipv4, bytes)
        }
        reader = self
        let long = reader.take { $0 == UInt8(ascii: ":") || Character(Unicode.Scalar($0)).isHexDigit }
        guard let bytes = Self.hostBytes(of: long, isIPv6: true) else { return nil }
        self = reader
        return (SocketAddress.ipv6, bytes)
    }

    /// Sound: the output has the size of the family's addresses.
    private static func hostBytes(of text: String, isIPv6: Bool) -> [UInt8]? {
        var bytes = [UInt8](repeating: 0, count: isIPv6 ? 16 : 4)
        return unsafe inet_pton(isIPv6 ? AF_INET6 : AF_INET, text, &bytes) == 1 ? bytes : nil
    }
}
