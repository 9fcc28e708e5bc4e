import CephEncoding
import CephMessages
import CephTypes

/// Caches the messages for the newest epoch, so that each is built once for thousands of subscribers.
struct OSDMapNews {
    /// The inputs of the messages. The cache is valid while they are unchanged.
    struct Source: Equatable {
        var fsid = CephUUID.zero
        var firstEpoch: UInt64 = 0
        var epoch: UInt32 = 0
        var features = CephFeatures()
    }

    var source = Source()
    /// The message for subscribers that lack only this epoch.
    var increment: MOSDMap?
    /// The message for subscribers that have no map yet.
    var full: MOSDMap?

    /// Discards the cached messages when the source changes.
    mutating func replace(with source: Source = Source()) {
        for message in [increment, full] { message?.forms?.retire() }
        self = OSDMapNews(source: source)
    }
}

extension OSDMapService {
    func news(
        _ part: WritableKeyPath<OSDMapNews, MOSDMap?>, _ build: () throws -> MOSDMap
    ) throws -> MOSDMap {
        let source = OSDMapNews.Source(
            fsid: monitor.monmap.fsid, firstEpoch: firstCommitted, epoch: map.epoch,
            features: monitor.quorumConnectionFeatures)
        if news.source != source { news.replace(with: source) }
        if let message = news[keyPath: part] { return message }
        var message = try build()
        message.forms = OSDMapForms()
        news[keyPath: part] = message
        return message
    }
}
