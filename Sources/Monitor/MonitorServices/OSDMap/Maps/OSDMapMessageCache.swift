import CephEncoding
import CephMessages

/// Caches the messages for the newest epoch, so that each is built once for thousands of subscribers.
struct OSDMapMessageCache {
    /// The inputs of the messages. The cache is valid while they are unchanged.
    struct Source: Equatable {
        var fsid = CephUUID.zero
        var firstEpoch: UInt64 = 0
        var epoch: UInt32 = 0
        var features = CephFeatures()
    }

    var source = Source()
    /// The message for subscribers that lack only this epoch.
    var incremental: MOSDMap?
    /// The message for subscribers that have no map yet.
    var full: MOSDMap?

    /// Discards the cached messages when the source changes.
    mutating func replace(with source: Source = Source()) {
        for message in [incremental, full] { message?.forms?.retire() }
        self = OSDMapMessageCache(source: source)
    }
}
