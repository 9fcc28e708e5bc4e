import CephEncoding
import CephMessages
import CephTypes
import MonitorStore
import NIOCore

// Maps of any epoch.

extension OSDMapService {
    /// The encoded full map of an epoch, or nil. A pruned map is made from the pinned one before it and the
    /// incrementals since.
    public func fullMap(_ version: UInt64) throws -> ByteBuffer? {
        if let stored = try value(fullKey(version)) { return stored }
        guard version <= lastCommitted, version >= firstCommitted, version > 0,
            let start = manifest?.closestPinned(upTo: version), let bytes = try value(fullKey(start))
        else { return nil }
        var map = try CephDecoder.decode(OSDMap.self, from: bytes, named: "osdmap/\(fullKey(start))")
        var features = map.encodingFeatures
        for epoch in (start + 1)..<(version + 1) {
            guard let bytes = try value(epoch) else { return nil }
            let incremental = try CephDecoder.decode(
                OSDMap.Incremental.self, from: bytes, named: "osdmap/\(epoch)")
            try map.apply(incremental)
            if !incremental.encodeFeatures.isEmpty { features = incremental.encodeFeatures }
        }
        return map.encodedWithCRC(features: features).bytes
    }

    /// A message with the incrementals of these epochs, and a full map where there is no incremental
    /// (`build_incremental`). The message ends early, after the map that reaches `osd_map_message_max_bytes`.
    /// It is encoded again for peers that need older encodings.
    /// - Throws: ``MonitorStartError`` if an epoch is missing that should be there.
    public func buildMaps(from first: UInt32, to last: UInt32) throws -> MOSDMap {
        guard first == last, last == map.epoch else { return try collectMaps(from: first, to: last) }
        return try news(\.increment) { try collectMaps(from: first, to: last) }
    }

    private func collectMaps(from first: UInt32, to last: UInt32) throws -> MOSDMap {
        var message = emptyMapMessage()
        guard first <= last else { return message }
        var bytesLeft = settings.mapMessageMaxBytes
        for epoch in max(first, 1)...max(last, 1) {
            if let incremental = try value(UInt64(epoch)) {
                message.incrementalMaps[epoch] = incremental
                bytesLeft -= incremental.readableBytes
            } else if let full = try fullMap(UInt64(epoch)) {
                message.maps[epoch] = full
                bytesLeft -= full.readableBytes
            } else {
                throw MonitorStartError("osdmap/\(epoch) is not in the store")
            }
            if bytesLeft <= 0 { break }
        }
        return message
    }

    /// A message with only the present full map (`build_latest_full`).
    public func buildLatestFullMap() throws -> MOSDMap {
        try news(\.full) {
            guard let full = try fullMap(UInt64(map.epoch)) else {
                throw MonitorStartError("osdmap/full_\(map.epoch) is not in the store")
            }
            var message = emptyMapMessage()
            message.maps[map.epoch] = full
            return message
        }
    }

    func emptyMapMessage() -> MOSDMap {
        MOSDMap(
            fsid: monitor.monmap.fsid, encodeFeatures: monitor.quorumConnectionFeatures,
            oldestMap: UInt32(truncatingIfNeeded: firstCommitted), newestMap: map.epoch)
    }

    /// The next message for a session that lacks the maps from an epoch on, with at most `osd_map_message_max` epochs
    /// (`send_incremental`). Returns nil if the session was sent all of them.
    func nextMaps(for session: Session, from epoch: UInt32) throws -> MOSDMap? {
        guard session.osdEpoch < map.epoch, epoch <= map.epoch else { return nil }
        let first = max(epoch, session.osdEpoch + 1)
        guard UInt64(first) >= firstCommitted else {
            guard let full = try fullMap(firstCommitted) else {
                throw MonitorStartError("osdmap/full_\(firstCommitted) is not in the store")
            }
            session.osdEpoch = UInt32(truncatingIfNeeded: firstCommitted)
            var message = emptyMapMessage()
            message.maps[session.osdEpoch] = full
            return message
        }
        let more = first == map.epoch ? 0 : min(map.epoch - first, max(1, settings.mapMessageMax) - 1)
        let message = try buildMaps(from: first, to: first + more)
        session.osdEpoch = first + UInt32(message.incrementalMaps.count + message.maps.count - 1)
        return message
    }

    /// Sends a session the first message of the maps from an epoch on. The receiver asks for the rest.
    func pushMaps(to session: Session, from epoch: UInt32) {
        reportingErrors {
            if let message = try nextMaps(for: session, from: epoch) { monitor.push(message, to: session) }
        }
    }

    /// Answers a request with the maps from an epoch on; 0 asks for the present full map (`send_latest`).
    func sendLatest(_ request: Request, from start: UInt32) throws {
        if start == 0 {
            return monitor.reply(to: request, try buildLatestFullMap())
        }
        guard let message = try nextMaps(for: request.session, from: start) else { return }
        monitor.reply(to: request, message)
    }

    /// `MMonGetOSDMap`: sends ranges of epochs.
    func answerGetMap(_ message: MMonGetOSDMap, _ request: Request) throws {
        guard !holdsBack(message, request) else { return }
        var reply = emptyMapMessage()
        var room = Int(settings.mapMessageMax)
        var bytes = settings.mapMessageMaxBytes
        func collect(
            _ first: UInt32, _ last: UInt32, _ read: (UInt64) throws -> ByteBuffer?
        ) rethrows -> CephMap<UInt32, ByteBuffer> {
            var maps: CephMap<UInt32, ByteBuffer> = [:]
            var epoch = max(UInt32(truncatingIfNeeded: firstCommitted), first)
            while epoch <= min(map.epoch, last), room > 0, bytes > 0 {
                if let encoded = try read(UInt64(epoch)) {
                    maps[epoch] = encoded
                    bytes -= encoded.readableBytes
                }
                room -= 1
                epoch += 1
            }
            return maps
        }
        reply.maps = try collect(message.fullFirst, message.fullLast, fullMap)
        reply.incrementalMaps = try collect(message.incrementalFirst, message.incrementalLast) {
            try value($0)
        }
        // A request that had to wait has already been closed, so push the maps instead.
        guard !request.isAnswered else { return monitor.push(reply, to: request.session) }
        monitor.reply(to: request, reply)
    }
}
