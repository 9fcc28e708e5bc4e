import CephCommon
import CephEncoding
import CephPlacement
import ConsensusTypes
import NIOCore
import StoreModel

/// Reads the map from the store after each commit.
extension OSDMapService {
    package func updateFromPaxos() throws {
        replies.forget()
        try history.loadManifest()
        guard lastCommitted != UInt64(committed.epoch) else { return }
        guard lastCommitted > UInt64(committed.epoch) else {
            throw MonitorStartError(
                "osdmap/last_committed went back to \(lastCommitted) from \(committed.epoch)")
        }
        try pgCreation.loadCreating()
        try expiries.loadRenewals()
        if committed.epoch == 0 { try storeGuard.loadUnseen() }
        if committed.epoch == 0 || firstCommitted > UInt64(committed.epoch) + 1 { try loadNewestFullMap() }
        while UInt64(committed.epoch) < lastCommitted { try applyNext() }
        try noteNewestFullMap()
        noteRequirements()
        timeouts.noteDownOSDs()
        stretch.noteStretchRecovery()
        failures.settleFailures()
    }

    /// Loads the full map that `full_latest` names or, after a sync, the last full map in the store. If there is
    /// none, the first incremental holds a full map.
    private func loadNewestFullMap() throws {
        metadataStore.forgetState()
        let named = try number(StoreKeyName.fullLatest)
        if named >= firstCommitted, named > 0, named <= lastCommitted {
            guard let value = try history.fullMap(named) else {
                throw MonitorStartError("osdmap/\(fullKey(named)), the latest full map, is not in the store")
            }
            committed = try decodeFull(value, named)
            return
        }
        guard firstCommitted > 1 else { return }
        for version in stride(from: lastCommitted, through: firstCommitted, by: -1) {
            guard let value = try value(fullKey(version)) else { continue }
            committed = try decodeFull(value, version)
            return
        }
        throw MonitorStartError("no full OSD map is in the store (osdmap/full_\(lastCommitted) or earlier)")
    }

    /// Updates `full_latest`. A ceph-mon leader commits the full map, but leaves that key to each monitor.
    private func noteNewestFullMap() throws {
        let newest = UInt64(committed.epoch)
        guard try number(StoreKeyName.fullLatest) < newest, try value(fullKey(newest)) != nil else { return }
        var transaction = StoreTransaction()
        putLatestFull(newest, into: &transaction)
        context.emit(.writeLocally(transaction))
    }

    private func decodeFull(_ value: ByteBuffer, _ epoch: UInt64) throws -> OSDMap {
        try CephDecoder.decode(OSDMap.self, from: value, named: "osdmap/\(fullKey(epoch))")
    }

    /// Applies the next incremental. If the result differs from the leader's map, the leader's wins.
    private func applyNext() throws {
        let epoch = committed.epoch &+ 1
        guard let value = try value(UInt64(epoch)) else {
            throw MonitorStartError("osdmap/\(epoch), an incremental map, is not in the store")
        }
        let incremental = try CephDecoder.decode(
            OSDMap.Incremental.self, from: value, named: "osdmap/\(epoch)")
        guard incremental.verifiedCRC != false else {
            throw MonitorStartError("osdmap/\(epoch) has a wrong checksum")
        }
        if let proposed = encoder.takeProposedMap(for: incremental) {
            committed = proposed
        } else {
            try apply(incremental)
        }
        publisher.noteIncremental(ofSize: value.readableBytes)
        metadataStore.noteCommitted(incremental)
        forget(after: incremental)
    }

    private func apply(_ incremental: OSDMap.Incremental) throws {
        do {
            try committed.apply(incremental)
        } catch {
            throw MonitorStartError(
                "osdmap/\(incremental.epoch) does not apply to the map before it: \(error)")
        }
        guard let wanted = incremental.fullCRC, wanted != 0 else { return }
        let features =
            incremental.encodeFeatures.isEmpty
            ? context.quorum.terms.features : incremental.encodeFeatures
        guard encoder.crc(of: committed, features: features) != wanted else { return }
        let epoch = UInt64(incremental.epoch)
        guard let full = try value(fullKey(epoch)) else { return }
        environment.log(
            0, .mon, "osdmap: full map CRC mismatch at \(committed.epoch), resetting to canonical")
        committed = try decodeFull(full, epoch)
    }

    /// Forgets data about OSDs that an incremental makes obsolete.
    private func forget(after incremental: OSDMap.Incremental) {
        for (osd, bits) in incremental.newState where bits.contains(.up) || bits.isEmpty {
            timeouts.forgetBeacon(of: osd)
            history.forgetOSD(osd)
            failures.forgetReports(about: osd)
        }
        for number in incremental.oldPools { history.forgetPool(number) }
    }
}
