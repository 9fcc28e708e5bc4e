import CephCommon
import CephEncoding
import CephPlacement
import MonitorStore
import NIOCore
import ToolAdvice

/// Replaces the CRUSH map in all OSD maps after a known-good epoch, like `ceph-monstore-tool rewrite-crush`.
/// This recovers a cluster whose monitors crash on a bad CRUSH map. The change is stored as a Paxos proposal,
/// which the monitors commit at startup.
///
/// Ceph's tool stores the rewritten incrementals under epoch 0. This type stores each under its own epoch.
package struct CrushRewrite {
    package struct Failure: ToolFailure, CustomStringConvertible {
        package let description: String
        package var exitStatus: ExitStatus { .corrupt }
    }

    /// The last epoch with a good map.
    package let goodEpoch: UInt64
    package let lastEpoch: UInt64
    private let crush: CrushMap
    private let store: any KeyValueReader

    /// - Parameters:
    ///   - store: the store to read. It is not modified.
    ///   - goodEpoch: a negative number counts back from the last committed epoch.
    ///   - crush: the new map; nil takes that of the good epoch.
    package init(_ store: any KeyValueReader, goodEpoch: Int64, crush: CrushMap?) throws {
        guard let last = try store.version(.lastCommitted(StorePrefix.osdMap)), last > 0 else {
            throw Failure(description: "the store has no OSD maps")
        }
        let back = goodEpoch.magnitude
        guard goodEpoch > 0 || back <= last else {
            throw Failure(description: "cannot go back \(back) epochs: the last osdmap is e\(last)")
        }
        self.store = store
        self.goodEpoch = goodEpoch > 0 ? back : last - back
        lastEpoch = last
        // A good epoch in the future is no error: nothing needs to be rewritten.
        self.crush = try crush ?? Self.fullMap(min(self.goodEpoch, last), in: store).crush
    }

    /// Whether there are any epochs after the good one.
    package var isNeeded: Bool { goodEpoch < lastEpoch }

    /// Rewrites every map after the good epoch, and adds one more epoch, so that monitors and clients notice.
    /// - Parameter report: gets a line for each epoch.
    package func content(report: (String) -> Void) throws -> StoreTransaction {
        var content = StoreTransaction()
        var epoch = goodEpoch
        while epoch < lastEpoch {
            epoch += 1
            report("rewriting epoch #\(epoch)/\(lastEpoch)")
            try rewrite(epoch, in: &content)
        }
        report("adding a new epoch #\(lastEpoch + 1)")
        try addEpoch(to: &content)
        content.put(.fullLatest(StorePrefix.osdMap), version: lastEpoch + 1)
        content.put(.lastCommitted(StorePrefix.osdMap), version: lastEpoch + 1)
        return content
    }

    /// Wraps the content as an uncommitted Paxos proposal.
    package func proposal(_ content: StoreTransaction, report: (String) -> Void) throws -> StoreTransaction {
        let version = try nextPaxosVersion
        let bytes = content.encoded()
        report("adding pending commit \(version) \(bytes.readableBytes) bytes")
        var transaction = StoreTransaction()
        transaction.put(StorePrefix.paxos, version, bytes)
        transaction.put(.pendingVersion, version: version)
        // The proposal number must exceed every accepted one, and differ from those that monitors generate.
        let accepted = try store.version(.acceptedPN) ?? 0
        transaction.put(.pendingPN, version: (accepted / 100 &+ 4) &* 100 &+ 1)
        return transaction
    }

    /// Wraps the content as a committed Paxos version, because a single monitor ignores uncommitted
    /// proposals.
    package func commit(_ content: StoreTransaction) throws -> StoreTransaction {
        let version = try nextPaxosVersion
        var transaction = StoreTransaction()
        transaction.put(StorePrefix.paxos, version, content.encoded())
        transaction.put(.lastCommitted(StorePrefix.paxos), version: version)
        transaction.append(content)
        return transaction
    }

    private var nextPaxosVersion: UInt64 {
        get throws {
            let last = try store.version(.lastCommitted(StorePrefix.paxos)) ?? 0
            guard last < .max else {
                throw Failure(
                    description: "cannot add a Paxos version: paxos/last_committed is at its maximum")
            }
            return last + 1
        }
    }

    private func rewrite(_ epoch: UInt64, in content: inout StoreTransaction) throws {
        var map = try Self.fullMap(epoch, in: store)
        map.crush = crush
        let crc = putFull(map, in: &content)
        guard let value = try store.value(of: StoreKey(StorePrefix.osdMap, "\(epoch)")) else {
            throw Failure(description: "cannot rewrite the CRUSH map: osdmap/\(epoch) is missing")
        }
        var incremental = try OSDMap.Incremental.decode(from: value)
        if incremental.crush.readableBytes > 0 {
            incremental.crush = crush.encoded(features: map.encodingFeatures)
        }
        if incremental.fullMap.readableBytes > 0 {
            incremental.fullMap = map.encodedWithCRC(features: map.encodingFeatures).bytes
        }
        incremental.fullCRC = crc
        content.put(
            StorePrefix.osdMap, epoch, incremental.encodedWithCRC(features: map.encodingFeatures).bytes)
    }

    private func addEpoch(to content: inout StoreTransaction) throws {
        var map = try Self.fullMap(lastEpoch, in: store)
        guard map.epoch < .max else {
            throw Failure(description: "cannot add an osdmap epoch: e\(map.epoch) is the maximum")
        }
        map.crush = crush
        map.epoch += 1
        var incremental = OSDMap.Incremental()
        incremental.epoch = map.epoch
        incremental.fsid = map.fsid
        incremental.crush = crush.encoded(features: map.encodingFeatures)
        incremental.fullCRC = putFull(map, in: &content)
        content.put(
            StorePrefix.osdMap, UInt64(map.epoch),
            incremental.encodedWithCRC(features: map.encodingFeatures).bytes)
    }

    private func putFull(_ map: OSDMap, in content: inout StoreTransaction) -> UInt32? {
        let (bytes, crc) = map.encodedWithCRC(features: map.encodingFeatures)
        content.put(.full(StorePrefix.osdMap, map.epoch), bytes)
        return crc
    }

    private static func fullMap(_ epoch: UInt64, in store: any KeyValueReader) throws -> OSDMap {
        guard let value = try store.value(of: .full(StorePrefix.osdMap, epoch)) else {
            throw Failure(description: "cannot rewrite the CRUSH map: osdmap/full_\(epoch) is missing")
        }
        return try OSDMap.decode(from: value)
    }
}
