import CephCluster
import CephEncoding
import CephMessages
import CephPlacement
import ConsensusTypes
import NIOCore

/// Sends OSD maps to subscribers, and in reply to requests.
final class OSDMapPublisher: OSDMapComponent {
    unowned let service: OSDMapService

    private var cache = OSDMapMessageCache()
    private lazy var memory = MemoryBudget(context.options)
    private lazy var incrementals = IncrementalCache(capacity: memory.incrementalCache)
    /// The size of the newest incremental in bytes.
    private var incrementalSize = 0
    /// The last epoch that was sent to a random OSD.
    private var sharedEpoch: UInt32 = 0
    private var isCatchUpScheduled = false

    init(service: OSDMapService) { self.service = service }

    /// Sends `osdmap` and `osd_pg_creates` subscribers their missing updates.
    func checkSubscriptions(of session: Session) {
        guard committed.epoch > 0 else { return }
        reportingErrors {
            try sendMaps(to: session)
            service.pgCreation.sendCreates(to: session)
        }
    }

    private func reportingErrors(_ body: () throws -> Void) {
        do {
            try body()
        } catch {
            environment.log(0, .mon, "osdmap: cannot send maps to subscribers: \(error)")
        }
    }

    /// Sends each new epoch to one random OSD that is up, because OSDs share new maps with each other
    /// (`share_map_with_random_osd`). The session's epoch is not updated, since the OSD may still request older maps.
    func shareWithRandomOSD() {
        guard committed.epoch > sharedEpoch else { return }
        sharedEpoch = committed.epoch
        let facts = service.facts
        let candidates = sessions.inOrder
            .filter { $0.name.type == .osd && facts.isUp(Int32(clamping: $0.name.number)) }
        var random = EnvironmentRandom(environment)
        guard let chosen = candidates.randomElement(using: &random) else { return }
        reportingErrors {
            let both = try buildMaps(from: committed.epoch &- 1, to: committed.epoch)
            // A large previous epoch fills the message by itself.
            let hasNewest =
                both.incrementalMaps.contains(committed.epoch) || both.maps.contains(committed.epoch)
            context.push(
                hasNewest ? both : try buildMaps(from: committed.epoch, to: committed.epoch), to: chosen)
        }
    }

    /// The estimated cost of publishing a map. Every OSD that is up and every subscribed client must process it, and
    /// sending the incremental takes about a nanosecond per byte at 10 Gbit/s.
    var cost: Duration {
        let osds = service.facts.up
        let clients = sessions.inOrder.count {
            $0.name.type != .osd && $0.subscriptions["osdmap"] != nil
        }
        return (VersionPace.costPerSubscriber + .nanoseconds(incrementalSize)) * (osds + clients)
    }

    private func sendMaps(to session: Session) throws {
        guard let subscription = session.subscriptions["osdmap"] else { return }
        if subscription.next > 0 { service.storeGuard.noteContact(session, with: subscription.next - 1) }
        guard subscription.next <= UInt64(committed.epoch) else {
            return service.storeGuard.notice(epoch: subscription.next - 1, of: session)
        }
        let first = UInt32(truncatingIfNeeded: subscription.next)
        if first == 0 {
            context.push(try buildLatestFullMap(), to: session)
        } else if subscription.isOneTime, session.features.contains(.incSubOSDMap) {
            // This subscriber asks again after each message, so further messages would arrive twice.
            pushMaps(to: session, from: first)
        } else if try !pushBatch(to: session, from: first) {
            session.subscriptions["osdmap"]?.next = UInt64(session.osdEpoch) + 1
            return scheduleCatchUp()
        }
        session.subscriptions["osdmap"] =
            subscription.isOneTime ? nil : Subscription(next: UInt64(committed.epoch) + 1, isOneTime: false)
    }

    /// Sends maps until `osd_map_message_max_bytes` are reached: the messenger closes a connection whose queue is too
    /// long.
    /// - Returns: whether the session was sent the newest epoch.
    private func pushBatch(to session: Session, from first: UInt32) throws -> Bool {
        var bytes = 0
        while let message = try nextMaps(for: session, from: first) {
            context.push(message, to: session)
            guard session.osdEpoch < committed.epoch else { break }
            bytes += (message.maps.values + message.incrementalMaps.values).reduce(0) {
                $0 + $1.readableBytes
            }
            if bytes >= settings.mapMessageMaxBytes { return false }
        }
        return true
    }

    /// Sends the next batch to all subscribers that still lack maps, after a pause in which they can read the last one.
    private func scheduleCatchUp() {
        guard !isCatchUpScheduled else { return }
        isCatchUpScheduled = true
        _ = context.scheduler.schedule(after: .milliseconds(500)) { [self] in
            isCatchUpScheduled = false
            guard context.quorum.state != .shutdown else { return }
            for session in sessions.inOrder { checkSubscriptions(of: session) }
        }
    }

    /// A message with the incrementals of these epochs, or with the full map if the first epoch has no incremental
    /// (`build_incremental`). The message ends early, after the map that reaches `limit` or `osd_map_message_max_bytes`.
    /// It is encoded again for peers that need older encodings.
    /// - Throws: ``MonitorStartError`` if an epoch is missing that should be there.
    private func buildMaps(from first: UInt32, to last: UInt32, limit: Int = .max) throws -> MOSDMap {
        // A message for a client has no small limit, so several epochs could take too much memory.
        guard first == last || limit < .max else {
            return try collectMaps(from: first, to: last, limit: limit)
        }
        return try cached(
            .epochs(
                first: first, last: last,
                limit: first == last ? .max : min(limit, settings.mapMessageMaxBytes))
        ) {
            try collectMaps(from: first, to: last, limit: limit)
        }
    }

    private func incremental(_ epoch: UInt32) throws -> ByteBuffer? {
        if let known = incrementals[epoch] { return known }
        guard let value = try service.value(UInt64(epoch)) else { return nil }
        incrementals.insert(value, at: epoch, firstStored: service.firstCommitted)
        return value
    }

    /// A socket holds its own copy of the message that it is sending, and thousands of OSDs may catch up at once. An OSD asks
    /// for the rest of a short message, so it gets maps only as fast as it stores them.
    private func messageLimit(for session: Session) -> Int {
        guard session.name.type == .osd else { return .max }
        return sessions.unsentBytes > memory.mapBacklog ? 16 << 10 : 512 << 10
    }

    private func collectMaps(from first: UInt32, to last: UInt32, limit: Int) throws -> MOSDMap {
        var message = emptyMapMessage()
        guard first <= last else { return message }
        var bytesLeft = min(settings.mapMessageMaxBytes, limit)
        for epoch in max(first, 1)...max(last, 1) {
            guard let incremental = try incremental(epoch) else {
                // Linux skips the full maps of a message in which an incremental applies, so the two never share one.
                if message.incrementalMaps.isEmpty { message.maps[epoch] = try fullMap(epoch) }
                break
            }
            message.incrementalMaps[epoch] = incremental
            bytesLeft -= incremental.readableBytes
            if bytesLeft <= 0 { break }
        }
        return message
    }

    private func fullMap(_ epoch: UInt32) throws -> ByteBuffer {
        guard let full = try service.history.fullMap(UInt64(epoch)) else {
            throw MonitorStartError("osdmap/full_\(epoch) is not in the store")
        }
        return full
    }

    /// A message with only the current full map (`build_latest_full`).
    func buildLatestFullMap() throws -> MOSDMap {
        try cached(.fullMap) {
            var message = emptyMapMessage()
            message.maps[committed.epoch] = try fullMap(committed.epoch)
            return message
        }
    }

    private func emptyMapMessage() -> MOSDMap {
        MOSDMap(
            fsid: context.monmap.fsid, encodeFeatures: context.quorum.terms.features,
            oldestMap: UInt32(truncatingIfNeeded: service.firstCommitted), newestMap: committed.epoch)
    }

    /// The next message for a session that lacks the maps from an epoch on, with at most `osd_map_message_max` epochs
    /// (`send_incremental`). Returns nil if the session was sent all of them.
    private func nextMaps(for session: Session, from epoch: UInt32) throws -> MOSDMap? {
        guard session.osdEpoch < committed.epoch, epoch <= committed.epoch else { return nil }
        let first = max(epoch, session.osdEpoch + 1)
        guard UInt64(first) >= service.firstCommitted else {
            var message = emptyMapMessage()
            message.maps[message.oldestMap] = try fullMap(message.oldestMap)
            session.osdEpoch = message.oldestMap
            return message
        }
        let more =
            first == committed.epoch ? 0 : min(committed.epoch - first, max(1, settings.mapMessageMax) - 1)
        let message = try buildMaps(from: first, to: first + more, limit: messageLimit(for: session))
        session.osdEpoch = first + UInt32(message.incrementalMaps.count + message.maps.count - 1)
        return message
    }

    /// Sends a session the first message of incrementals from an epoch on, after the full map that they need. The receiver
    /// asks for the rest.
    func pushMaps(to session: Session, from epoch: UInt32) {
        reportingErrors {
            while let message = try nextMaps(for: session, from: epoch) {
                context.push(message, to: session)
                guard message.maps.contains(message.oldestMap) else { break }
            }
        }
    }

    /// Replies with the maps from an epoch on; 0 requests the current full map (`send_latest`).
    func sendLatest(_ request: Request, from start: UInt32) throws {
        if start == 0 {
            return context.reply(to: request, try buildLatestFullMap())
        }
        if request.session.proxy?.sendsMaps == true {
            return context.emit(.leaveMapsToPeon(request, from: start))
        }
        guard let message = try nextMaps(for: request.session, from: start) else { return }
        context.reply(to: request, message)
    }

    /// `MMonGetOSDMap`: sends ranges of epochs.
    func replyToGetMap(_ message: MMonGetOSDMap, _ request: Request) throws {
        guard !service.storeGuard.withholdsFullMaps(message, request) else { return }
        var reply = emptyMapMessage()
        var remaining = Int(settings.mapMessageMax)
        var bytes = settings.mapMessageMaxBytes
        func collect(
            _ first: UInt32, _ last: UInt32, _ read: (UInt64) throws -> ByteBuffer?
        ) rethrows -> CephMap<UInt32, ByteBuffer> {
            var maps: CephMap<UInt32, ByteBuffer> = [:]
            var epoch = max(UInt32(truncatingIfNeeded: service.firstCommitted), first)
            while epoch <= min(committed.epoch, last), remaining > 0, bytes > 0 {
                if let encoded = try read(UInt64(epoch)) {
                    maps[epoch] = encoded
                    bytes -= encoded.readableBytes
                }
                remaining -= 1
                epoch += 1
            }
            return maps
        }
        reply.maps = try collect(message.fullFirst, message.fullLast, service.history.fullMap)
        reply.incrementalMaps = try collect(message.incrementalFirst, message.incrementalLast) {
            try service.value($0)
        }
        // A request that had to wait has already been closed, so push the maps instead.
        guard !request.hasReply else { return context.push(reply, to: request.session) }
        context.reply(to: request, reply)
    }

    /// Returns a cached message, and builds it on first use.
    private func cached(
        _ content: OSDMapMessageCache.Content, _ build: () throws -> MOSDMap
    ) throws -> MOSDMap {
        let source = OSDMapMessageCache.Source(
            fsid: context.monmap.fsid, firstEpoch: service.firstCommitted, epoch: committed.epoch,
            features: context.quorum.terms.features)
        if cache.source != source { cache.replace(with: source) }
        if let message = cache.message(with: content) { return message }
        var message = try build()
        message.forms = OSDMapForms()
        cache.add(message, with: content)
        return message
    }

    func noteIncremental(ofSize bytes: Int) { incrementalSize = bytes }

    func dropCachedMessages() {
        cache.replace()
        incrementals = IncrementalCache(capacity: memory.incrementalCache)
    }
}
