import NIOCore

/// `uuid_d`: a UUID, encoded as its 16 bytes.
public struct CephUUID: Hashable, Sendable {
    /// The first and last eight bytes, most significant first.
    public let high: UInt64
    public let low: UInt64

    public init(high: UInt64, low: UInt64) {
        self.high = high
        self.low = low
    }

    /// Returns a random UUID (version 4 of RFC 4122).
    public static func random(using generator: inout some RandomNumberGenerator) -> CephUUID {
        let (high, low) = (generator.next() as UInt64, generator.next() as UInt64)
        return CephUUID(
            high: high & ~0xf000 | 0x4000, low: low & ~(0xc000 << 48) | 0x8000 << 48)
    }

    public static let zero = CephUUID(high: 0, low: 0)
    public var isZero: Bool { self == .zero }

    /// Reads `648d0fe0-c41a-420b-a7b6-a1e29c8e4cf9`; nil for anything else.
    public init?(_ text: some StringProtocol) {
        let groups = text.split(separator: "-", omittingEmptySubsequences: false)
        guard groups.map(\.utf8.count) == [8, 4, 4, 4, 12] else { return nil }
        let digits = groups.joined()
        guard digits.utf8.allSatisfy({ Character(Unicode.Scalar($0)).isHexDigit }),
            let high = UInt64(digits.prefix(16), radix: 16),
            let low = UInt64(digits.suffix(16), radix: 16)
        else { return nil }
        self.init(high: high, low: low)
    }
}

extension CephUUID: CephCodable {
    public init(from decoder: inout CephDecoder) throws {
        high = try decoder.integer(UInt64.self).byteSwapped
        low = try decoder.integer(UInt64.self).byteSwapped
    }

    public func encode(into encoder: inout CephEncoder) {
        encoder.integer(high.byteSwapped)
        encoder.integer(low.byteSwapped)
    }
}

extension CephUUID: CephOrdered, Comparable {
    public static func < (left: CephUUID, right: CephUUID) -> Bool {
        (left.high, left.low) < (right.high, right.low)
    }
}

extension CephUUID: PlainText {
    public func write(to text: inout [UInt8]) {
        text.append(addingCapacity: 36) { bytes in
            for index in 0..<32 {
                if index == 8 || index == 12 || index == 16 || index == 20 { bytes.append(UInt8(ascii: "-")) }
                let digit = UInt8((index < 16 ? high : low) >> UInt64(60 - index % 16 * 4) & 15)
                bytes.append(digit < 10 ? UInt8(ascii: "0") + digit : UInt8(ascii: "a") - 10 + digit)
            }
        }
    }
}
