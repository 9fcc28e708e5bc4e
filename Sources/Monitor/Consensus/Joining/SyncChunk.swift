import CephCommon
import CephEncoding
import NIOCore
import StoreModel

/// The keys that one message of a store sync carries.
struct SyncChunk: Sendable {
    private(set) var transaction = StoreTransaction()
    /// The last key that was copied from the store's snapshot.
    private(set) var lastKey: StoreKey?
    private var bytesLeft: Int
    private var keysLeft: Int

    init(bytes: Int, keys: Int) {
        bytesLeft = bytes
        keysLeft = keys
    }

    var hasRoom: Bool { bytesLeft > 0 && keysLeft > 0 }

    mutating func add(version key: StoreKey, _ value: ByteBuffer) {
        transaction.put(key, value)
        bytesLeft -= value.readableBytes
        keysLeft -= 1
    }

    /// Fills the chunk with the next keys of a snapshot whose last Paxos version is `committed`.
    mutating func addKeys(from cursor: any StoreCursor, in prefixes: Set<String>, committed: UInt64) throws {
        while cursor.isValid, hasRoom {
            let key = StoreKey(combined: cursor.rawKey)
            if prefixes.contains(key.prefix), !Self.isUncommitted(key, committed) {
                transaction.put(key, ByteBuffer(bytes: cursor.rawValue))
                lastKey = key
                bytesLeft -= cursor.rawKey.count + cursor.rawValue.count
                keysLeft -= 1
            }
            try cursor.next()
        }
    }

    /// Whether a key belongs to a value that is accepted but not committed, and so may still be replaced.
    private static func isUncommitted(_ key: StoreKey, _ committed: UInt64) -> Bool {
        guard key.prefix == StorePrefix.paxos else { return false }
        if let version = UInt64(key.key) { return version > committed }
        return key.key.hasPrefix("pending_")
    }
}
