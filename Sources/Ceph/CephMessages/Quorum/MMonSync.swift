import CephEncoding
import NIOCore

/// One step of a store synchronization, in which a monitor copies another monitor's store
/// (src/messages/MMonSync.h).
package struct MMonSync: CephMessage, Equatable {
    package static let type = MessageType.monSync
    package static let headVersion: UInt16 = 2
    package static let compatVersion: UInt16 = 2
    package static let access = MessageAccess.monitors

    package enum Op: UInt32, CustomStringConvertible, Sendable {
        /// From the requester: starts a sync of the entire store.
        case getCookieFull = 1
        /// From the requester: starts a sync of only the recent Paxos versions.
        case getCookieRecent = 2
        /// From the provider: the cookie with which to request chunks.
        case cookie = 3
        case getChunk = 4
        case chunk = 5
        case lastChunk = 6
        /// From the provider: the cookie is unknown, or the provider cannot serve the sync.
        case noCookie = 8

        package var description: String {
            switch self {
            case .getCookieFull: "get_cookie_full"
            case .getCookieRecent: "get_cookie_recent"
            case .cookie: "cookie"
            case .getChunk: "get_chunk"
            case .chunk: "chunk"
            case .lastChunk: "last_chunk"
            case .noCookie: "no_cookie"
            }
        }
    }

    package var op: Op
    /// The id of this sync, chosen by the provider.
    package var cookie: UInt64
    /// The Paxos version that the data copied so far corresponds to.
    package var lastCommitted: UInt64
    /// Prefix and key of the last key in ``chunk``.
    package var lastKey: Pair<String, String>
    /// An encoded store transaction that puts the keys.
    package var chunk: ByteBuffer
    /// No longer used.
    package var replyTo: EntityInstance

    package init(
        op: Op = .getCookieFull, cookie: UInt64 = 0, lastCommitted: UInt64 = 0,
        lastKey: Pair<String, String> = Pair("", ""), chunk: ByteBuffer = ByteBuffer(),
        replyTo: EntityInstance = EntityInstance()
    ) {
        self.op = op
        self.cookie = cookie
        self.lastCommitted = lastCommitted
        self.lastKey = lastKey
        self.chunk = chunk
        self.replyTo = replyTo
    }
}

extension MMonSync {
    package init(from decoder: inout CephDecoder, version: UInt16) throws {
        try decoder.require(version, atLeast: 2)
        op = try decoder.operation()
        cookie = try decoder.decode("cookie")
        lastCommitted = try decoder.decode("last_committed")
        lastKey = try decoder.decode("last_key")
        chunk = try decoder.decode("chunk_bl")
        replyTo = try decoder.decode("reply_to")
    }

    package func encodePayload(into encoder: inout CephEncoder) -> MessageVersion {
        encoder.integer(op.rawValue)
        encoder.integer(cookie)
        encoder.integer(lastCommitted)
        encoder.encode(lastKey)
        encoder.encode(chunk)
        encoder.encode(replyTo)
        return Self.current
    }
}

extension MMonSync: CustomStringConvertible {
    package var description: String {
        var text = "mon_sync(\(op)"
        if cookie != 0 { text += " cookie \(cookie)" }
        if lastCommitted > 0 { text += " lc \(lastCommitted)" }
        if chunk.readableBytes > 0 { text += " bl \(chunk.readableBytes) bytes" }
        if !lastKey.first.isEmpty || !lastKey.second.isEmpty {
            text += " last_key \(lastKey.first),\(lastKey.second)"
        }
        return text + ")"
    }
}
