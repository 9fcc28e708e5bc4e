import CephEncoding
import CephMessages
import CephTypes

// Messages for the OSD map: their senders' rights, and their handlers.

extension OSDMapService {
    public func handles(_ message: any CephMessage) -> Bool {
        switch message {
        case is MMonGetOSDMap, is MOSDMarkMeDown, is MOSDMarkMeDead, is MOSDFull, is MOSDFailure, is MOSDBoot,
            is MOSDAlive, is MOSDPGCreated, is MOSDPGReadyToMerge, is MOSDPGTemp, is MOSDBeacon, is MPoolOp,
            is MRemoveSnaps, is MMonGetPurgedSnaps:
            true
        default: false
        }
    }

    /// Handles the requests that can be answered or ignored without a change.
    /// - Returns: whether the request was handled.
    public func preprocess(_ request: Request) throws -> Bool {
        switch request.message.body {
        case let message as MMonGetOSDMap: try answerGetMap(message, request)
        case let message as MMonGetPurgedSnaps: try answerPurgedSnaps(message, request)
        case let message as MPoolOp: return try preprocess(message, request)
        case let message as MRemoveSnaps: return try preprocess(message, request)
        case let message as MOSDBoot: return try preprocess(message, request)
        default: return try answerOSD(request)
        }
        return true
    }

    private func answerOSD(_ request: Request) throws -> Bool {
        switch request.message.body {
        case let message as MOSDMarkMeDown: try preprocess(message, request)
        case let message as MOSDMarkMeDead: try preprocess(message, request)
        case let message as MOSDFull: try preprocess(message, request)
        case let message as MOSDFailure: try preprocess(message, request)
        case let message as MOSDAlive: try preprocess(message, request)
        case let message as MOSDPGTemp: try preprocess(message, request)
        case let message as MOSDPGReadyToMerge: preprocess(message)
        default: false
        }
    }

    public func prepare(_ request: Request) throws -> RequestOutcome {
        switch request.message.body {
        case let message as MOSDMarkMeDown: prepare(message, request)
        case let message as MOSDMarkMeDead: prepare(message)
        case let message as MOSDFull: prepare(message, request)
        case let message as MOSDFailure: prepare(message, request)
        case let message as MOSDBoot: try prepare(message, request)
        case let message as MOSDAlive: prepare(message, request)
        case let message as MOSDPGCreated: prepare(message, request)
        case let message as MOSDPGReadyToMerge: prepare(message, request)
        case let message as MOSDPGTemp: prepare(message, request)
        case let message as MOSDBeacon: try prepare(message, request)
        case let message as MPoolOp: try prepare(message, request)
        case let message as MRemoveSnaps: try prepare(message, request)
        default: .answered
        }
    }

    // MARK: Senders

    func sender(of request: Request) -> Int32? {
        guard request.session.name.type == .osd else { return nil }
        return Int32(exactly: request.session.name.number)
    }

    /// Whether a request comes from an OSD that is up in the map, and from its present process.
    func isFromUpOSD(_ request: Request) -> Bool {
        guard let osd = sender(of: request), map.isUp(osd) else { return false }
        return addresses(of: osd).legacyEquals(request.session.addresses)
    }

    func addresses(of osd: Int32) -> EntityAddressVector {
        map.clientAddresses.indices.contains(Int(osd)) ? map.clientAddresses[Int(osd)] : EntityAddressVector()
    }

    // MARK: Answers

    /// Proposes, and sends the maps since `epoch` after the commit.
    func changed(answering request: Request, withMapsFrom epoch: UInt32) -> RequestOutcome {
        .changed { [self] in try sendLatest(request, from: epoch) }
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
