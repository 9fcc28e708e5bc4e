import NIOCore

/// `entity_addrvec_t`: all addresses of one program, one for each protocol.
///
/// Encoded as marker 2 and a vector of addresses. For readers before Nautilus it is a single address, in
/// either encoding of ``EntityAddress``.
public struct EntityAddressVector: Hashable, Sendable {
    public var addresses: [EntityAddress]

    public init(_ addresses: [EntityAddress] = []) { self.addresses = addresses }

    /// The msgr v1 address, or nil.
    public var legacy: EntityAddress? { addresses.first { $0.rawKind == EntityAddress.Kind.legacy.rawValue } }

    /// The address to give to peers that support only one address.
    public var legacyOrFront: EntityAddress { legacy ?? addresses.first ?? EntityAddress() }

    /// The msgr v2 address, or nil.
    public var msgr2: EntityAddress? { addresses.first { $0.rawKind == EntityAddress.Kind.msgr2.rawValue } }

    /// The first address, or a blank one.
    public var front: EntityAddress { addresses.first ?? EntityAddress() }
}

extension EntityAddressVector: CephCodable {
    public init(from decoder: inout CephDecoder) throws {
        let marker = try decoder.decode("marker", as: UInt8.self)
        guard marker == 2 else {
            addresses = [try EntityAddress(marker: marker, from: &decoder)]
            return
        }
        addresses = try decoder.decode("addrs")
    }

    public func encode(into encoder: inout CephEncoder) {
        let features = encoder.features
        guard features.contains(.msgAddr2) else { return encoder.encode(legacy ?? EntityAddress()) }
        // An osdmap has four vectors for each OSD, so each is written in one append.
        encoder.buffer.append(upTo: 5 + addresses.count * EntityAddress.largestEncodedSize) { bytes in
            bytes.append(2)
            bytes.append(littleEndian: UInt32(addresses.count))
            for address in addresses { address.write(to: &bytes, features: features) }
        }
    }
}

extension EntityAddressVector: CephOrdered {
    public static func precedes(_ left: EntityAddressVector, _ right: EntityAddressVector) -> Bool {
        left.addresses.lexicographicallyPrecedes(right.addresses, by: EntityAddress.precedes)
    }
}

extension EntityAddressVector: PlainText {
    /// As Ceph prints it: `[v2:127.0.0.1:6700/0,v1:127.0.0.1:6701/0]`, one address without brackets, `-` for
    /// none.
    public func write(to text: inout [UInt8]) {
        guard let first = addresses.first else { return text.append(UInt8(ascii: "-")) }
        guard addresses.count > 1 else { return first.write(to: &text) }
        for (index, address) in addresses.enumerated() {
            text.append(UInt8(ascii: index == 0 ? "[" : ","))
            address.write(to: &text)
        }
        text.append(UInt8(ascii: "]"))
    }

    /// Parses an entire string: the output of ``write(to:)`` or any other format that Ceph accepts (see
    /// ``AddressReader``).
    public init?(_ text: some StringProtocol, defaultKind: EntityAddress.Kind = .any) {
        var reader = AddressReader(text)
        guard let vector = reader.vector(orElse: defaultKind), reader.isAtEnd else { return nil }
        self = vector
    }
}
