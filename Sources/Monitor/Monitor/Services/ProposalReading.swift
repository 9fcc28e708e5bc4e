import CephEncoding
import CephTypes
import MonitorStore

// A committed value is permanent. If it cannot be decoded, every member exits, and so does every monitor that
// starts on that store. The leader therefore decodes each proposal first, as the members will.

extension StoreTransaction {
    /// Decodes the record that this transaction puts under a key; nil if it puts none there.
    func record<T: CephDecodable>(_ type: T.Type = T.self, _ prefix: String, _ key: String) throws -> T? {
        for case .put(let stored, let value) in operations where stored.key == key && stored.prefix == prefix
        {
            return try CephDecoder.decode(T.self, from: value, named: "\(prefix)/\(key)")
        }
        return nil
    }
}

extension PaxosService {
    /// Decodes the service's next version from a proposal.
    func next<T: CephDecodable>(_ type: T.Type = T.self, in proposal: StoreTransaction) throws -> T? {
        try proposal.record(T.self, name, String(lastCommitted + 1))
    }
}

extension OSDMapService {
    public func read(_ proposal: StoreTransaction) throws {
        guard let incremental = try next(OSDMap.Incremental.self, in: proposal) else { return }
        var next = map
        if incremental.fullMap.readableBytes == 0 {
            try next.apply(incremental)
            try checkReferences(of: incremental, next: next)
        }
        // The stored bytes are partly copied from the previous map (`OSDMapWriter`), so every 64th map is
        // decoded in full.
        if incremental.epoch % 64 != 0, readableMap == map.epoch, let made = committedNext?.map,
            made.epoch == incremental.epoch
        {
            // The parts shared with the previous map have already been decoded.
            let part = made.withoutParts(of: map).encodedWithCRC(features: made.encodingFeatures).bytes
            _ = try CephDecoder.decode(OSDMap.self, from: part, named: "osdmap/\(fullKey(lastCommitted + 1))")
        } else {
            _ = try proposal.record(OSDMap.self, name, fullKey(lastCommitted + 1))
        }
        readableMap = incremental.epoch
        _ = try proposal.record(CreatingPGs.self, Self.creatingPrefix, "creating")
        _ = try proposal.record(OSDMapManifest.self, name, Self.manifestKey)
    }
}

extension MonMapService {
    public func read(_ proposal: StoreTransaction) throws {
        guard let map = try next(MonMap.self, in: proposal), map.ranks.isEmpty else { return }
        throw MonitorStartError("the monmap would have no monitor")
    }
}

extension MDSMapService {
    public func read(_ proposal: StoreTransaction) throws {
        if let next = try next(FSMap.self, in: proposal) { try osdMaps.checkPools(of: next, before: map) }
        _ = try proposal.record(MDSMetadata.self, Self.metadataPrefix, Self.metadataKey)
    }
}

extension AuthService {
    public func read(_ proposal: StoreTransaction) throws {
        guard let version = try next(AuthVersion.self, in: proposal) else { return }
        var next = state
        try next.apply(version)
    }
}

extension LogService {
    public func read(_ proposal: StoreTransaction) throws { _ = try next(LogVersion.self, in: proposal) }
}

extension MgrService {
    public func read(_ proposal: StoreTransaction) throws { _ = try next(MgrMap.self, in: proposal) }
}

extension MgrStatService {
    public func read(_ proposal: StoreTransaction) throws { _ = try next(MgrStat.self, in: proposal) }
}

extension HealthService {
    public func read(_ proposal: StoreTransaction) throws {
        _ = try proposal.record(QuorumHealth.self, name, "quorum")
        _ = try proposal.record(HealthCheckMap.self, name, "leader")
        _ = try proposal.record(HealthMutes.self, name, "mutes")
    }
}

extension KeyValueService {
    public func read(_ proposal: StoreTransaction) throws { _ = try next(KeyValueVersion.self, in: proposal) }
}

extension PGMapService {
    public func read(_ proposal: StoreTransaction) throws {
        _ = try next(PGMapStorage.Change.self, in: proposal)
    }
}
