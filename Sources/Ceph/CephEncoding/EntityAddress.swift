import NIOCore

/// `entity_addr_t`: the address of a program, and a nonce that distinguishes its restarts.
///
/// The encoding (src/msg/msg_types.h) begins with a marker byte. Marker 1 introduces the current envelope
/// with type, nonce and a length-prefixed socket address. Marker 0 introduces the encoding from before
/// `MSG_ADDR2`, whose 128-byte `sockaddr_storage` has its family in network order.
public struct EntityAddress: Hashable, Sendable {
    /// The protocol at the address.
    public enum Kind: UInt32, Sendable {
        case none = 0
        case legacy = 1
        case msgr2 = 2
        case any = 3
        case cidr = 4
    }

    /// A ``Kind``, or a number from a newer Ceph.
    public var rawKind: UInt32
    public var nonce: UInt32
    public var socket: SocketAddress

    public init(kind: Kind = .none, nonce: UInt32 = 0, socket: SocketAddress = SocketAddress()) {
        rawKind = kind.rawValue
        self.nonce = nonce
        self.socket = socket
    }

    public var kind: Kind? { Kind(rawValue: rawKind) }

    public func with(kind: Kind) -> EntityAddress {
        var copy = self
        copy.rawKind = kind.rawValue
        return copy
    }
}

extension EntityAddress: CephCodable {
    public init(from decoder: inout CephDecoder) throws {
        let marker = try decoder.decode("marker", as: UInt8.self)
        try self.init(marker: marker, from: &decoder)
    }

    /// Decodes an address whose marker byte was already read, for example by ``EntityAddressVector``.
    init(marker: UInt8, from decoder: inout CephDecoder) throws {
        if marker == 1, let address = decoder.withUpcomingSpan(46, EntityAddress.current) {
            self = address
            return
        }
        switch marker {
        case 0: try self.init(legacyFrom: &decoder)
        case 1: self = try decoder.versioned(upTo: 1, EntityAddress.init(bodyFrom:_:))
        default: throw decoder.failure("expected an address (marker 0 or 1), found marker \(marker)")
        }
    }

    private init(legacyFrom decoder: inout CephDecoder) throws {
        try decoder.skip(3)
        nonce = try decoder.decode("nonce")
        socket = try decoder.field("sockaddr_storage") { try SocketAddress(storageFrom: &$0) }
        // A blank address has no protocol; any other address in the legacy encoding is msgr v1.
        rawKind = (socket.family == 0 ? Kind.none : .legacy).rawValue
    }

    /// Fast path for the current encoding, starting after the marker; returns nil for anything unusual. A map
    /// can contain tens of thousands of addresses.
    private static func current(_ bytes: Span<UInt8>) -> (value: EntityAddress, size: Int)? {
        func word(_ at: Int) -> UInt32 { bytes.littleEndian(at: at) }
        guard bytes.count >= 20, bytes[0] == 1, bytes[1] == 1 else { return nil }
        let size = 6 + Int(word(2))
        let socketSize = Int(word(14))
        guard size <= bytes.count, socketSize >= 2, size == 18 + socketSize else { return nil }
        let family = bytes.littleEndian(at: 18, as: UInt16.self)
        let rest = bytes.extracting(20..<size)
        guard let socket = SocketAddress(family: family, raw: rest) else { return nil }
        var address = EntityAddress(nonce: word(10), socket: socket)
        address.rawKind = word(6)
        return (address, size)
    }

    private init(bodyFrom version: UInt8, _ decoder: inout CephDecoder) throws {
        rawKind = try decoder.decode("type")
        nonce = try decoder.decode("nonce")
        socket = try decoder.decode("sockaddr")
    }

    public func encode(into encoder: inout CephEncoder) {
        guard encoder.features.contains(.msgAddr2) else {
            encoder.integer(UInt32(0))
            encoder.integer(nonce)
            socket.encode(storageInto: &encoder)
            return
        }
        let features = encoder.features
        encoder.buffer.append(upTo: Self.largestEncodedSize) { write(to: &$0, features: features) }
    }

    /// The free space that ``write(to:features:)`` needs.
    static let largestEncodedSize = 19 + SocketAddress.largestWireSize

    /// Writes the encoding for peers with `msgAddr2`: the marker, the envelope (version, compat, length) and the body.
    @inline(__always)
    func write(to bytes: inout OutputRawSpan, features: CephFeatures) {
        // The type `any`, which stands for both protocols, did not exist before Nautilus.
        let isOld = !features.contains(.serverNautilus) && rawKind == Kind.any.rawValue
        let socketSize = UInt32(socket.wireSize)
        bytes.append(1)
        bytes.append(littleEndian: UInt16(0x0101))
        bytes.append(littleEndian: 12 + socketSize)
        bytes.append(littleEndian: isOld ? Kind.legacy.rawValue : rawKind)
        bytes.append(littleEndian: nonce)
        bytes.append(littleEndian: socketSize)
        socket.write(to: &bytes)
    }
}

extension EntityAddress: CephOrdered {
    /// Orders addresses as `memcmp` orders the C++ struct: by type, nonce, then the socket address's bytes.
    public static func precedes(_ left: EntityAddress, _ right: EntityAddress) -> Bool {
        if left.rawKind != right.rawKind {
            return left.memoryKey(left.rawKind) < right.memoryKey(right.rawKind)
        }
        if left.nonce != right.nonce { return left.memoryKey(left.nonce) < right.memoryKey(right.nonce) }
        if left.socket.family != right.socket.family {
            return left.socket.family.byteSwapped < right.socket.family.byteSwapped
        }
        return left.socket.bytes.lexicographicallyPrecedes(right.socket.bytes)
    }

    /// Returns a number that sorts in the same order as the little-endian bytes of `number` under `memcmp`.
    private func memoryKey(_ number: UInt32) -> UInt32 { number.byteSwapped }
}

extension EntityAddress: PlainText {
    /// As Ceph prints it: `v2:127.0.0.1:6700/0`, `-` for a blank one; `any` addresses have no prefix.
    public func write(to text: inout [UInt8]) {
        switch kind {
        case .some(.none): return text.append(UInt8(ascii: "-"))
        case .legacy: text.append(text: "v1:")
        case .msgr2: text.append(text: "v2:")
        case .any: break
        case .cidr: text.append(text: "cidr:")
        case nil: text.append(text: "???:")
        }
        socket.write(to: &text)
        text.append(UInt8(ascii: "/"))
        text.append(decimal: nonce)
    }

    /// The address without its protocol, as printed before Nautilus: `127.0.0.1:6789/0`, or `:/0` if blank.
    public var addressAndNonce: String { "\(socket)/\(nonce)" }

    /// Parses an entire string as an address with optional protocol, port and nonce (see ``AddressReader``).
    /// `:` is the blank address.
    public init?(_ text: some StringProtocol, defaultKind: Kind = .any) {
        if text == ":" || text == ":/0" {
            self.init(kind: .none)
            return
        }
        var reader = AddressReader(text)
        guard let address = reader.address(orElse: defaultKind), reader.isAtEnd else { return nil }
        self = address
    }
}
