import CephCluster
import Monitor
import MonitorServices
import NIOCore
import StoreModel

/// The kinds of store corruption. Checksums reveal each of them, so a read fails and never returns wrong
/// bytes.
enum StoreCorruption {
    /// A bit has flipped in the value of this key.
    case flippedBit(StoreKey)
    /// Every read fails.
    case unreadable
    /// A power loss has kept later writes and lost earlier ones. Only the check of the log at start sees that.
    case holeInLog
}

/// Corrupt stores, and the daemon's part in self-repair.
extension Simulation {
    /// Corrupts a store, unless the intact stores would no longer be a majority.
    func corrupt(_ host: SimulatedHost, by fault: PlannedFault) {
        // Changes of membership may shrink the cluster to three monitors.
        let size = plan.events.contains { $0.kind == .membership } ? min(hosts.count, 3) : hosts.count
        guard host.process?.monitor.hasEverJoined == true, !host.hasLostStore,
            hosts.count(where: { $0.hasLostStore || now < $0.readErrorsEnd }) < (size - 1) / 2
        else { return }
        switch fault.kind {
        case .bitFlip:
            let keys = host.disk.keys
            corrupt(host, .flippedBit(keys[Int(fault.amount) % keys.count]))
            // A compaction or a scrub reads the block sooner or later.
            if let process = host.process {
                process.wake(at: now + fault.span) { process.noticeCorruption() }
            }
        case .readError: corrupt(host, .unreadable)
        default:
            corrupt(host, .holeInLog)
            restartAfter[host.index] = fault.span
            crash(host)
        }
    }

    func corrupt(_ host: SimulatedHost, _ corruption: StoreCorruption) {
        host.savedMonMap = host.process?.monitor.monmap ?? (try? MonMap.stored(in: host.disk))
        host.corruption = corruption
    }

    /// Puts the kept store back, as the daemon does if it is intact after all, or if no copy can be made.
    func returnToKeptStore(of host: SimulatedHost) {
        if host.isRebuilding, let kept = host.keptStore {
            if let process = host.process { restart(process) }
            host.disk.restore(kept)
        }
        host.corruption = nil
        host.isRebuilding = false
        host.isStoreIntact = false
        host.canGoBack = false
    }

    /// Prepares a start as the daemon does: a corrupt store is set aside, and the monitor gets an empty one
    /// for the copy.
    func prepareRepair(of host: SimulatedHost) {
        guard host.hasLostStore, let monmap = host.savedMonMap else { return }
        if host.corruption != nil {
            host.keptStore = host.disk.copy()
            host.corruption = nil
        }
        host.isRebuilding = true
        checker.forgetNumbers(of: host)
        host.disk.wipe()
        host.disk.apply(Monitor.storeToRebuild(monmap), sync: true)
    }
}

/// A corrupt store as a running monitor sees it.
final class CorruptStore: KeyValueReader {
    private let disk: SimulatedDisk
    private let corruption: StoreCorruption
    private let onError: () -> Void

    init(_ disk: SimulatedDisk, _ corruption: StoreCorruption, onError: @escaping () -> Void) {
        self.disk = disk
        self.corruption = corruption
        self.onError = onError
    }

    func value(of key: StoreKey) throws -> ByteBuffer? {
        if case .flippedBit(let corrupt) = corruption, corrupt != key { return disk.value(of: key) }
        throw failure()
    }

    /// A scan may touch any block, so it fails at once.
    func makeCursor() throws -> any StoreCursor { throw failure() }

    func approximateSize(from: [UInt8], to: [UInt8]) -> UInt64 { 0 }

    private func failure() -> StoreError {
        onError()
        return StoreError(.corruption, "block checksum mismatch")
    }
}
