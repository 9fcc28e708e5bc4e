import CephCluster
import CephCommon
import CephEncoding
import NIOCore
import StoreModel

/// The checksums of consecutive keys of a store, computed as Ceph's monitor computes them.
struct ScrubPart {
    /// A prefix and a key.
    typealias Position = Pair<String, String>

    /// Prefixes that a sync copies, but whose contents may differ between intact stores.
    static let unscrubbed: Set<String> = [
        StorePrefix.paxos, StorePrefix.monitorStore, StorePrefix.pgMap, StorePrefix.pgMapMeta,
        StorePrefix.pgStats, StorePrefix.osdStats,
    ]

    private(set) var result = ScrubResult()
    /// The last key that was read.
    private(set) var end: Position
    /// Whether the store has fewer keys than were requested.
    let isLast: Bool

    /// Whether the next part can start at ``end``. Ceph's monitors take a key with an empty name for the start of the store.
    var canBeContinued: Bool { isLast || !end.second.isEmpty }

    /// Reads up to `count` keys after `start`; all remaining keys if `count` is not positive.
    init(after start: Position, count: Int32, prefixes: Set<String>, from cursor: any StoreCursor) throws {
        end = start
        var left = count > 0 ? Int(count) : Int.max
        let isFirst = start.first.isEmpty || start.second.isEmpty
        try isFirst ? cursor.seekToFirst() : cursor.seek(StoreKey(start.first, start.second).combined + [0])
        while cursor.isValid, left > 0 {
            let key = StoreKey(combined: cursor.rawKey)
            guard prefixes.contains(key.prefix) else {
                try cursor.seek(StoreKey.range(of: key.prefix).to)
                continue
            }
            result.prefixKeys[key.prefix] = (result.prefixKeys[key.prefix] ?? 0) + 1
            result.prefixCRC[key.prefix] = CRC32C.checksum(
                ByteBuffer(bytes: cursor.rawValue), seed: result.prefixCRC[key.prefix] ?? 0)
            end = Position(key.prefix, key.key)
            left -= 1
            try cursor.next()
        }
        isLast = left > 0
    }
}
