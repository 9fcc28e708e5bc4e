import CephCluster
import CephCommon
import CephEncoding
import NIOCore

/// `entity_inst_t`: a name and an address, as old messages have them.
package typealias EntityInstance = Pair<EntityName, EntityAddress>

extension Pair where First == EntityName, Second == EntityAddress {
    package init() { self.init(EntityName(EntityType(rawValue: 0), 0), EntityAddress()) }
}

extension CephDecoder {
    /// Rejects versions older than `oldest`, which no supported peer sends and Ceph itself would misread.
    func require(_ version: UInt16, atLeast oldest: UInt16) throws {
        guard version >= oldest else {
            throw failure("version \(version) is too old; the oldest supported version is \(oldest)")
        }
    }

    /// Decodes a message's operation code. An unknown code is a decoding error.
    mutating func operation<T: RawRepresentable>() throws -> T
    where T.RawValue: FixedWidthInteger & CephDecodable {
        let number = try decode("op", as: T.RawValue.self)
        guard let operation = T(rawValue: number) else {
            throw failure("expected an operation of \(T.self), found \(number)").within("op")
        }
        return operation
    }
}

extension CephEncoder {
    /// Appends a monmap that was encoded with all features, re-encoding it for a peer that lacks the features
    /// in `enough`. Bytes that do not decode as a monmap are appended unchanged.
    mutating func monMap(_ bytes: ByteBuffer, unless enough: CephFeatures = [.monEnc, .msgAddr2]) {
        guard bytes.readableBytes > 0, !features.contains(enough), let map = try? MonMap.decode(from: bytes)
        else {
            encode(bytes)
            return
        }
        encode(map.encoded(features: features))
    }

    /// Appends a record in at least its 16.2 encoding. The 14.2 encodings exist only for 14.2 stores;
    /// messages use the 16.2 encoding even for a 14.2 peer.
    /// - Parameter release: the sender's release; nil for the newest release that the peer can decode.
    mutating func record(_ value: some CephEncodable, of release: CephRelease? = nil) {
        let (given, givenLevel) = (features, level)
        if given.areNautilus { features.formUnion(.serverOctopus) }
        level = max(release ?? level, .pacific)
        encode(value)
        (features, level) = (given, givenLevel)
    }
}

extension CephEncoder {
    /// Appends an address vector, or only its msgr v1 address for a peer older than Nautilus.
    mutating func addresses(_ addresses: EntityAddressVector) {
        guard features.contains(.serverNautilus) else {
            encode(addresses.legacy ?? EntityAddress())
            return
        }
        encode(addresses)
    }
}
