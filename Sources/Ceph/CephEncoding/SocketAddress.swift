import ByteText
import NIOCore

#if canImport(Glibc)
    import Glibc
#endif

/// The bytes of a C `sockaddr`, kept as received so that they are written back unchanged.
///
/// Encoded as a u32 length (including the family), a u16 family and the rest of the `sockaddr`. At most 26
/// bytes follow the family (`sockaddr_in6`). They are stored inline in four words, so an address needs no
/// allocation.
public struct SocketAddress: Hashable, Sendable {
    public static let ipv4: UInt16 = 2
    public static let ipv6: UInt16 = 10

    /// `AF_INET`, `AF_INET6`, or 0 for none.
    public private(set) var family: UInt16
    /// The number of bytes after the family.
    private var length: UInt8
    /// False for a zero-length address, which Ceph can write and which has no family field.
    private var hasFamily = true
    private var word0: UInt64 = 0
    private var word1: UInt64 = 0
    private var word2: UInt64 = 0
    private var word3: UInt16 = 0

    private static let capacity = 26

    /// Creates an empty address, which Ceph encodes with the length of a `sockaddr_in6`.
    public init() {
        family = 0
        length = UInt8(Self.capacity)
    }

    /// - Parameter bytes: the bytes after the family in a C `sockaddr`; at most 26.
    init?(family: UInt16, bytes: some Collection<UInt8>) {
        guard bytes.count <= Self.capacity else { return nil }
        self.family = family
        length = UInt8(bytes.count)
        for (index, byte) in bytes.enumerated() { self[index] = byte }
    }

    /// Creates an address from the raw bytes after the family, copying a word at a time.
    @inline(__always)
    init?(family: UInt16, raw bytes: Span<UInt8>) {
        guard bytes.count <= Self.capacity else { return nil }
        self.family = family
        length = UInt8(bytes.count)
        word0 = Self.word(of: bytes, at: 0)
        word1 = Self.word(of: bytes, at: 8)
        word2 = Self.word(of: bytes, at: 16)
        word3 = UInt16(truncatingIfNeeded: Self.word(of: bytes, at: 24))
    }

    /// The little-endian word at `offset`, with zeros for any bytes beyond the end.
    @inline(__always)
    private static func word(of bytes: Span<UInt8>, at offset: Int) -> UInt64 {
        let available = bytes.count - offset
        if available >= 8 { return bytes.littleEndian(at: offset) }
        if available <= 0 { return 0 }
        if bytes.count >= 8 {
            return bytes.littleEndian(at: bytes.count - 8, as: UInt64.self) &>> UInt64(64 - 8 * available)
        }
        var word: UInt64 = 0
        for index in 0..<available { word |= UInt64(bytes[offset + index]) &<< UInt64(8 * index) }
        return word
    }

    /// The size of the encoded address, without its length field.
    var wireSize: Int { hasFamily ? Int(length) + 2 : 0 }

    /// The most bytes that ``write(to:)`` needs.
    static let largestWireSize = 2 + capacity

    /// Writes the ``wireSize`` bytes of the family and the rest. `output` needs ``largestWireSize`` free bytes.
    @inline(__always)
    func write(to output: inout OutputRawSpan) {
        output.append(littleEndian: family)
        output.append(littleEndian: word0)
        output.append(littleEndian: word1)
        output.append(littleEndian: word2)
        output.append(littleEndian: word3)
        output.removeLast(Self.largestWireSize - wireSize)
    }

    public static func ipv4(_ a: UInt8, _ b: UInt8, _ c: UInt8, _ d: UInt8, port: UInt16) -> SocketAddress {
        var address = SocketAddress()
        address.family = ipv4
        address.length = 14
        for (index, byte) in [UInt8(port >> 8), UInt8(port & 0xff), a, b, c, d].enumerated() {
            address[index] = byte
        }
        return address
    }

    private subscript(index: Int) -> UInt8 {
        get {
            let shift = UInt64(index % 8) * 8
            switch index / 8 {
            case 0: return UInt8(truncatingIfNeeded: word0 >> shift)
            case 1: return UInt8(truncatingIfNeeded: word1 >> shift)
            case 2: return UInt8(truncatingIfNeeded: word2 >> shift)
            default: return UInt8(truncatingIfNeeded: word3 >> UInt16(shift))
            }
        }
        set {
            let shift = UInt64(index % 8) * 8
            let clear = ~(UInt64(0xff) << shift)
            let bits = UInt64(newValue) << shift
            switch index / 8 {
            case 0: word0 = word0 & clear | bits
            case 1: word1 = word1 & clear | bits
            case 2: word2 = word2 & clear | bits
            default: word3 = UInt16(truncatingIfNeeded: UInt64(word3) & clear | bits)
            }
        }
    }

    /// The bytes after the family.
    public var bytes: [UInt8] { (0..<Int(length)).map { self[$0] } }

    public var port: UInt16 {
        get { UInt16(self[0]) << 8 | UInt16(self[1]) }
        set {
            self[0] = UInt8(newValue >> 8)
            self[1] = UInt8(newValue & 0xff)
        }
    }

    /// The address without port: 4 or 16 bytes in network order; empty for any other family.
    public var host: [UInt8] { hostPlace.map { self[$0] } }

    private var hostPlace: Range<Int> {
        switch family {
        case Self.ipv4: 2..<6
        case Self.ipv6: 6..<22
        default: 0..<0
        }
    }
}

extension SocketAddress: CephCodable {
    public init(from decoder: inout CephDecoder) throws {
        let total = Int(try decoder.decode("length", as: UInt32.self))
        guard total > 0 else {
            self.init()
            hasFamily = false
            length = 0
            return
        }
        guard total >= 2, total - 2 <= Self.capacity else {
            throw decoder.failure(
                "expected a socket address of 2 to \(Self.capacity + 2) bytes, found \(total)")
        }
        let family = try decoder.decode("family", as: UInt16.self)
        self = try decoder.withSpan(total - 2) { SocketAddress(family: family, raw: $0) } ?? SocketAddress()
    }

    public func encode(into encoder: inout CephEncoder) {
        encoder.buffer.append(upTo: 4 + Self.largestWireSize) { bytes in
            bytes.append(littleEndian: UInt32(wireSize))
            write(to: &bytes)
        }
    }

    /// Reads a `sockaddr_storage` with its family in network order.
    init(storageFrom decoder: inout CephDecoder) throws {
        let family = try decoder.integer(UInt16.self).byteSwapped
        let size = family == Self.ipv4 ? 14 : Self.capacity
        self =
            try decoder.withSpan(126) { SocketAddress(family: family, raw: $0.extracting(first: size)) }
            ?? SocketAddress()
    }

    func encode(storageInto encoder: inout CephEncoder) {
        encoder.integer(family.byteSwapped)
        encoder.raw(bytes)
        encoder.zeros(126 - Int(length))
    }
}

extension SocketAddress: PlainText {
    /// Appends `127.0.0.1:6789` or `[::1]:3300`. As in Ceph, an empty address is `:` and an unknown family is
    /// `(unrecognized address family 7)`.
    public func write(to text: inout [UInt8]) {
        switch family {
        case 0: break
        case Self.ipv4:
            for index in 2..<6 {
                if index > 2 { text.append(UInt8(ascii: ".")) }
                text.append(decimal: self[index])
            }
        case Self.ipv6: text.append(text: hostDescription)
        default: return text.append(text: "(unrecognized address family \(family))")
        }
        text.append(UInt8(ascii: ":"))
        if family != 0 { text.append(decimal: port) }
    }

    /// The address without port: `127.0.0.1`, `[::1]`.
    public var hostDescription: String {
        guard family == Self.ipv4 || family == Self.ipv6 else { return "" }
        if family == Self.ipv4 { return "\(self[2]).\(self[3]).\(self[4]).\(self[5])" }
        var text = [CChar](repeating: 0, count: 64)
        // Sound: `host` has the 16 bytes of an IPv6 address, and the size of the output is passed along.
        guard unsafe inet_ntop(Int32(family), host, &text, socklen_t(text.count)) != nil else { return "" }
        let name = String(decoding: text.prefix { $0 != 0 }.lazy.map(UInt8.init(bitPattern:)), as: UTF8.self)
        return family == Self.ipv6 ? "[\(name)]" : name
    }

    /// Reads `127.0.0.1:6789`, `[::1]:3300` or `::1`; without a port it is 0. Names are not looked up.
    public init?(_ text: some StringProtocol) {
        var reader = AddressReader(text)
        guard let socket = reader.socket(), reader.isAtEnd else { return nil }
        self = socket
    }

    /// Whether the address has no host: `0.0.0.0`, `::`, or an empty address.
    public var isBlank: Bool { hostPlace.allSatisfy { self[$0] == 0 } }
}
