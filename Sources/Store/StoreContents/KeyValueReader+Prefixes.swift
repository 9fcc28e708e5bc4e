import CephEncoding
import StoreModel

extension KeyValueReader {
    /// Returns the first hundred prefixes. It seeks past each one, because a store can be large.
    package func prefixes() throws -> [String] {
        let cursor = try makeCursor()
        var found: [String] = []
        try cursor.seekToFirst()
        while cursor.isValid, found.count < 100 {
            let prefix = Array(cursor.rawKey.prefix { $0 != 0 })
            found.append(String(cephBytes: prefix))
            try cursor.seek(prefix + [1])
        }
        return found
    }
}
