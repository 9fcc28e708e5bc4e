import CephEncoding
import CephTypes
import MonitorStore
import NIOCore

// Reads the map from the store after each commit.

extension OSDMapService {
    static let creatingPrefix = "osd_pg_creating"
    static let metadataPrefix = "osd_metadata"
    static let manifestKey = "osdmap_manifest"

    var settings: OSDMapSettings { OSDMapSettings(options: monitor.options) }

    public func updateFromPaxos() throws {
        try loadManifest()
        guard lastCommitted != UInt64(map.epoch) else { return }
        guard lastCommitted > UInt64(map.epoch) else {
            throw MonitorStartError(
                "osdmap/last_committed went back to \(lastCommitted) from \(map.epoch)")
        }
        try loadCreating()
        if map.epoch == 0 { try loadUnseen() }
        if map.epoch == 0 || firstCommitted > UInt64(map.epoch) + 1 { try loadNewestFullMap() }
        while UInt64(map.epoch) < lastCommitted { try applyNext() }
        try noteNewestFullMap()
        noteRequirements()
        noteDownOSDs()
        noteStretchRecovery()
        settleFailures()
    }

    func loadManifest() throws {
        manifest = try value(Self.manifestKey).map {
            try CephDecoder.decode(OSDMapManifest.self, from: $0, named: "osdmap/\(Self.manifestKey)")
        }
    }

    private func loadCreating() throws {
        guard let value = try store.value(of: StoreKey(Self.creatingPrefix, "creating")) else { return }
        creating = try CephDecoder.decode(
            CreatingPGs.self, from: value, named: "\(Self.creatingPrefix)/creating")
    }

    /// The full map to begin with: the one that `full_latest` names, or after a synchronization the last one in the
    /// store. If there is none, the first incremental holds a full map.
    private func loadNewestFullMap() throws {
        let named = try number("full_latest")
        if named >= firstCommitted, named > 0, named <= lastCommitted {
            guard let value = try fullMap(named) else {
                throw MonitorStartError("osdmap/\(fullKey(named)), the latest full map, is not in the store")
            }
            map = try decodeFull(value, named)
            return
        }
        guard firstCommitted > 1 else { return }
        for version in stride(from: lastCommitted, through: firstCommitted, by: -1) {
            guard let value = try value(fullKey(version)) else { continue }
            map = try decodeFull(value, version)
            return
        }
        throw MonitorStartError("no full OSD map is in the store (osdmap/full_\(lastCommitted) or earlier)")
    }

    /// Updates `full_latest`. A ceph-mon leader commits the full map, but leaves that key to each monitor.
    private func noteNewestFullMap() throws {
        let newest = UInt64(map.epoch)
        guard try number("full_latest") < newest, try value(fullKey(newest)) != nil else { return }
        var transaction = StoreTransaction()
        putLatestFull(newest, into: &transaction)
        environment.submit(transaction, sync: false) { [monitor] error in
            if let error { monitor.fail("the store cannot be written: \(error)") }
        }
    }

    private func decodeFull(_ value: ByteBuffer, _ epoch: UInt64) throws -> OSDMap {
        try CephDecoder.decode(OSDMap.self, from: value, named: "osdmap/\(fullKey(epoch))")
    }

    /// Applies the next incremental. If the result differs from the leader's map, the leader's wins.
    private func applyNext() throws {
        let epoch = map.epoch &+ 1
        guard let value = try value(UInt64(epoch)) else {
            throw MonitorStartError("osdmap/\(epoch), an increment of the OSD map, is not in the store")
        }
        let incremental = try CephDecoder.decode(
            OSDMap.Incremental.self, from: value, named: "osdmap/\(epoch)")
        guard incremental.verifiedCRC != false else {
            throw MonitorStartError("osdmap/\(epoch) has a wrong checksum")
        }
        if let next = committedNext, next.epoch == epoch, next.crc == incremental.fullCRC {
            map = next.map
        } else {
            try apply(incremental)
        }
        committedNext = nil
        incrementSize = value.readableBytes
        forget(after: incremental)
    }

    private func apply(_ incremental: OSDMap.Incremental) throws {
        do {
            try map.apply(incremental)
        } catch {
            throw MonitorStartError(
                "osdmap/\(incremental.epoch) does not apply to the map before it: \(error)")
        }
        guard let wanted = incremental.fullCRC, wanted != 0 else { return }
        let features =
            incremental.encodeFeatures.isEmpty
            ? monitor.quorumConnectionFeatures : incremental.encodeFeatures
        guard writer.write(map, features: features).crc != wanted else { return }
        let epoch = UInt64(incremental.epoch)
        guard let full = try value(fullKey(epoch)) else { return }
        environment.log(0, .mon, "osdmap: full map CRC mismatch at \(map.epoch), resetting to canonical")
        map = try decodeFull(full, epoch)
    }

    /// Forgets data about OSDs that an incremental makes obsolete.
    private func forget(after incremental: OSDMap.Incremental) {
        for (osd, bits) in incremental.newState where bits.contains(.up) || bits.isEmpty {
            lastReports[osd] = nil
            osdEpochs[osd] = nil
            failures.remove(osd)
        }
        for number in incremental.oldPools { lastEpochClean.remove(number) }
    }

    private func noteDownOSDs() {
        // Copy the map once: reading it through the service would retain all its parts on each iteration.
        let map = map
        for osd in map.osdNumbers where !map.isOut(osd) {
            if map.isDown(osd) {
                if downPendingOut[osd] == nil { downPendingOut[osd] = environment.now }
            } else {
                downPendingOut[osd] = nil
            }
        }
    }

    // MARK: Metadata

    /// The metadata that an OSD sent when it booted; nil if it never did.
    public func metadata(of osd: Int32) throws -> CephMap<String, String>? {
        guard let value = try store.value(of: StoreKey(Self.metadataPrefix, String(osd))) else { return nil }
        return try Self.metadata(in: value, of: osd)
    }

    private static func metadata(in value: ByteBuffer, of osd: Int32) throws -> CephMap<String, String> {
        try CephDecoder.decode(
            CephMap<String, String>.self, from: value, named: "\(metadataPrefix)/\(osd)")
    }

    /// The metadata of all OSDs, read in one scan, because separate lookups take ten times as long.
    /// - Parameter onUnreadable: receives the error for each OSD whose metadata is corrupt, which is then skipped; nil
    ///   to throw instead.
    func allMetadata(
        onUnreadable: ((any Error) -> Void)? = nil
    ) throws -> [Int32: CephMap<String, String>] {
        var all: [Int32: CephMap<String, String>] = [:]
        try store.forEach(prefix: Self.metadataPrefix) { _, key, value in
            guard let osd = Int32(String(cephBytes: key)) else { return true }
            do {
                all[osd] = try Self.metadata(in: ByteBuffer(bytes: value), of: osd)
            } catch {
                guard let onUnreadable else { throw error }
                onUnreadable(error)
            }
            return true
        }
        return all
    }
}
