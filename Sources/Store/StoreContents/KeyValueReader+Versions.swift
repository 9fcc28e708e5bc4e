import NIOCore
import StoreModel

extension KeyValueReader {
    /// The versions of which a service has values, in order. They come from the keys, because
    /// `first_committed` and `last_committed` may be corrupt.
    package func storedVersions(of prefix: String) throws -> [UInt64] {
        var versions: [UInt64] = []
        let start = StoreKey.range(of: prefix).from
        try forEachKey(beginningWith: start) { combined in
            let key = combined[start.count...]
            if let first = key.first, (UInt8(ascii: "0")...UInt8(ascii: "9")).contains(first),
                let version = UInt64(String(decoding: key, as: UTF8.self))
            {
                versions.append(version)
            }
        }
        return versions.sorted()
    }

    /// A version's value.
    package func value(of prefix: String, _ version: UInt64) throws -> ByteBuffer {
        guard let value = try value(of: StoreKey(prefix, "\(version)")) else {
            throw MapVersionError("\(prefix)/\(version) is not in the store")
        }
        return value
    }
}
