import CephEncoding
import CephMessages
import CephPlacement

// Messages for the OSD map: their senders' rights, and their handlers.

extension OSDMapService {
    private var boots: OSDBootHandler { OSDBootHandler(service: self) }
    private var osdMessages: OSDMessageHandler { OSDMessageHandler(service: self) }
    private var poolOps: PoolOpHandler { PoolOpHandler(service: self) }

    private static let messageTypes: Set = [
        MMonGetOSDMap.type, MOSDMarkMeDown.type, MOSDMarkMeDead.type, MOSDFull.type, MOSDFailure.type,
        MOSDBoot.type, MOSDAlive.type, MOSDPGCreated.type, MOSDPGReadyToMerge.type, MOSDPGTemp.type,
        MOSDBeacon.type, MPoolOp.type, MRemoveSnaps.type, MMonGetPurgedSnaps.type,
    ]

    package func handles(_ message: any CephMessage) -> Bool {
        Self.messageTypes.contains(type(of: message).type)
    }

    /// Handles the requests that can be answered or ignored without a change.
    /// - Returns: whether the request was handled.
    package func preprocess(_ request: Request) throws -> Bool {
        // Every failed cast takes time, so the most frequent messages are tested first, also in `prepare`.
        let body = request.message.body
        if let message = body.as(MOSDAlive.self) { return try osdMessages.preprocess(message, request) }
        if let message = body.as(MOSDPGTemp.self) { return try osdMessages.preprocess(message, request) }
        switch body {
        case let message as MMonGetOSDMap: try publisher.replyToGetMap(message, request)
        case let message as MMonGetPurgedSnaps: try snapshots.replyWithPurgedSnaps(message, request)
        case let message as MPoolOp: return try poolOps.preprocess(message, request)
        case let message as MRemoveSnaps: return try poolOps.preprocess(message, request)
        case let message as MOSDBoot: return try boots.preprocess(message, request)
        default: return try preprocessFromOSD(request)
        }
        return true
    }

    private func preprocessFromOSD(_ request: Request) throws -> Bool {
        switch request.message.body {
        case let message as MOSDMarkMeDown: try osdMessages.preprocess(message, request)
        case let message as MOSDMarkMeDead: try osdMessages.preprocess(message, request)
        case let message as MOSDFull: try osdMessages.preprocess(message, request)
        case let message as MOSDFailure: try failures.preprocess(message, request)
        case let message as MOSDPGReadyToMerge: osdMessages.preprocess(message)
        default: false
        }
    }

    package func prepare(_ request: Request) throws -> RequestOutcome {
        switch request.message.body {
        case let message as MOSDAlive: osdMessages.prepare(message, request)
        case let message as MOSDPGTemp: osdMessages.prepare(message, request)
        case let message as MOSDBeacon: try osdMessages.prepare(message, request)
        case let message as MOSDMarkMeDown: osdMessages.prepare(message, request)
        case let message as MOSDMarkMeDead: osdMessages.prepare(message)
        case let message as MOSDFull: osdMessages.prepare(message, request)
        case let message as MOSDFailure: failures.prepare(message, request)
        case let message as MOSDBoot: try boots.prepare(message, request)
        case let message as MOSDPGCreated: osdMessages.prepare(message, request)
        case let message as MOSDPGReadyToMerge: osdMessages.prepare(message, request)
        case let message as MPoolOp: try poolOps.prepare(message, request)
        case let message as MRemoveSnaps: try poolOps.prepare(message, request)
        default: .replied
        }
    }

    // MARK: Senders

    func sender(of request: Request) -> Int32? {
        guard request.session.name.type == .osd else { return nil }
        return Int32(exactly: request.session.name.number)
    }

    /// Whether a request comes from an OSD that is up in the map, and from its present process.
    func isFromUpOSD(_ request: Request) -> Bool {
        guard let osd = sender(of: request), facts.isUp(osd) else { return false }
        return addresses(of: osd).legacyEquals(request.session.addresses)
    }

    func addresses(of osd: Int32) -> EntityAddressVector { facts.addresses(of: osd) }

    // MARK: Replies

    /// Proposes, and sends the maps since `epoch` after the commit.
    func changed(replyingTo request: Request, withMapsFrom epoch: UInt32) -> RequestOutcome {
        .changed { [self] in try reply(to: request, withMapsFrom: epoch) }
    }

    /// The sender has `epoch`, so that map is omitted unless it is the only one.
    func reply(to request: Request, withMapsFrom epoch: UInt32) throws {
        try publisher.sendLatest(request, from: epoch > 0 && epoch < committed.epoch ? epoch + 1 : epoch)
    }
}

extension EntityAddressVector {
    /// Whether both are equal, or share the address of msgr v1 while one of them has no other
    /// (`entity_addrvec_t::legacy_equals`).
    func legacyEquals(_ other: EntityAddressVector) -> Bool {
        if addresses == other.addresses { return true }
        func legacy(_ vector: EntityAddressVector) -> EntityAddress? {
            vector.addresses.first { $0.kind == .legacy }
        }
        func isLegacyOnly(_ vector: EntityAddressVector) -> Bool {
            vector.addresses.count == 1 && vector.addresses[0].kind == .legacy
        }
        guard isLegacyOnly(self) || isLegacyOnly(other) else { return false }
        return legacy(self) != nil && legacy(self) == legacy(other)
    }
}
