import CephCommands
import CephEncoding
import CephTypes
import Consensus
import ConsensusTypes
import DatabaseReader
import Monitor
import MonitorStore
import NIOCore
import SeededRandom
import StoreCheck
import SystemSupport
import TestClusters

/// Corrupts a store, repairs it as `monstore-tool repair` does, and compares the result with the original.
package struct RepairTrial {
    package struct Result {
        package var damage: String
        /// The repaired store.
        package var store: MemoryStore
        package var report: CheckReport
        package var lost: [String]
        /// Descriptions of the invariants that the repair violated.
        package var failures: [String] = []
    }

    private let store: PreparedStore
    private let folder: String

    /// - Parameter folder: the directory for the corrupted files. It is created if needed, and not removed.
    package init(_ store: PreparedStore, in folder: String) throws {
        self.store = store
        self.folder = folder
        if !FileSystem.exists(folder) { try translated { try FileSystem.makeDirectory(folder, mode: 0o755) } }
        for (name, bytes) in store.files { try write(bytes, to: name) }
        let whole = MemoryStore()
        for (key, value) in store.contents { whole.put(key, value) }
        let report = try StoreChecker.check(whole, start: { try Monitor.tryStart(on: $0) })
        guard report.isClean else {
            throw StoreError(
                .corruption, "\(store.name) is not clean before it is damaged: \(report.findings)")
        }
    }

    package func run(seed: UInt64, number: Int) throws -> Result {
        var random = SeededRandom(seed: seed &* 1_000_003 &+ UInt64(bitPattern: Int64(number)))
        let damage = StoreDamage(&random, store)
        for (name, bytes) in damage.files { try write(bytes, to: name) }
        defer { for name in damage.files.keys { try? write(store.files[name], to: name) } }

        let unnoticed = try? valuesIfWhole()
        let salvaged = try SalvagedStore(path: folder)
        let copy = MemoryStore()
        let cursor = salvaged.makeCursor()
        try cursor.seekToFirst()
        while cursor.isValid {
            copy.put(StoreKey(combined: cursor.rawKey), ByteBuffer(bytes: cursor.rawValue))
            try cursor.next()
        }
        // `repair` salvages only if a normal read fails, so a read that succeeds must return everything.
        let isOverlooked = try unnoticed.map { try $0 != copy.checksums() } ?? false
        for (key, number) in damage.counters where copy.value(of: key) != nil {
            copy.put(key, ByteBuffer(integer: number, endianness: .little))
        }
        var repairer = StoreRepairer(
            copy, start: { try Monitor.tryStart(on: $0) }, mayBeOld: { salvaged.mayBeOld($0) })
        let report = try repairer.run(apply: { try copy.apply($0) }, log: { _ in })
        let lost = try repairer.lost(of: salvaged.lostKeys, after: report)
        var result = Result(damage: damage.description, store: copy, report: report, lost: lost)
        if isOverlooked { result.failures.append("values are missing, but the corruption was not detected") }
        judge(&result, damage, salvaged)
        if report.isStartable { result.failures += try startFailures(copy) }
        return result
    }

    /// Reads the store normally, without salvaging, and returns a checksum of each value.
    private func valuesIfWhole() throws -> [StoreKey: Int] { try SnapshotStore(path: folder).checksums() }

    /// Writes a file in the trial's directory, or removes the file if `bytes` is nil.
    private func write(_ bytes: [UInt8]?, to name: String) throws {
        let path = "\(folder)/\(name)"
        guard let bytes else {
            try? FileSystem.remove(path)
            return
        }
        try translated { try FileSystem.write(bytes, to: path, mode: 0o644) }
    }

    // MARK: Checks

    private func judge(_ result: inout Result, _ damage: StoreDamage, _ salvaged: SalvagedStore) {
        var missing = 0
        for (key, old) in store.contents {
            let new = result.store.value(of: key)
            let wasHit = store.places[key].map(damage.hits) ?? false
            if new == old {
                if result.lost.contains(key.description), !wasHit {
                    result.failures.append("\(key) is reported as lost, but is not lost")
                }
                continue
            }
            // The repair recomputes counters from the surviving versions, and the store check verifies them.
            if StoredValues.isCounter(key.key) { continue }
            if wasHit {
                missing += 1
            } else if new != nil || !isTrimmed(key, result.store) {
                result.failures.append(
                    "\(key) was intact, but the repair \(new == nil ? "removed" : "changed") it")
            }
        }
        for key in result.store.allKeys where store.contents[key] == nil && !damage.hits(anyOf: store) {
            result.failures.append("\(key) did not exist before the repair")
        }
        let isSilent = result.report.isClean && result.lost.isEmpty && salvaged.lostParts.isEmpty
        if missing > 0, isSilent, !damage.cutsLog {
            result.failures.append("\(missing) values are lost, but the repair does not report it")
        }
    }

    /// Whether `key` is an old Paxos version that the repair trimmed after recovering what it could from it.
    private func isTrimmed(_ key: StoreKey, _ store: MemoryStore) -> Bool {
        guard key.prefix == StorePrefix.paxos, let version = UInt64(key.key),
            let first = try? store.version(.firstCommitted(StorePrefix.paxos))
        else { return false }
        return version < first
    }

    /// Starts a monitor on a copy of the store and has it commit a change. Returns any failures.
    private func startFailures(_ store: MemoryStore) throws -> [String] {
        let environment = SteppedEnvironment(store.copy())
        do {
            let monitor = try SteppedEnvironment.start(environment)
            defer { monitor.shutDown() }
            try environment.advance(by: .seconds(20))
            if let failure = environment.failure { return ["a monitor aborted: \(failure)"] }
            guard monitor.monmap.monitors.count == 1 else { return [] }
            let reply = try monitor.ask(
                "config-key set", ["key": .string("after"), "val": .string("repair")])
            return reply.code == 0 ? [] : ["a monitor can't commit: \(reply.status)"]
        } catch let error as MonitorStartError where error.description.contains("does not write") {
            // The store is from a newer release, and the monitor read as much of it as it supports.
            return []
        } catch {
            return ["a monitor does not start: \(error)"]
        }
    }
}

extension StoreDamage {
    /// Whether the newest write to any key was corrupted, which can bring back an older or erased value.
    func hits(anyOf store: PreparedStore) -> Bool { store.places.values.contains(where: hits) }
}

extension KeyValueReader {
    fileprivate func checksums() throws -> [StoreKey: Int] {
        var found: [StoreKey: Int] = [:]
        try forEach { prefix, key, value in
            var hasher = Hasher()
            hasher.combine(bytes: value)
            found[StoreKey(String(cephBytes: prefix), String(cephBytes: key))] = hasher.finalize()
            return true
        }
        return found
    }
}

extension MemoryStore {
    fileprivate var allKeys: [StoreKey] {
        var keys: [StoreKey] = []
        try? forEach { prefix, key, _ in
            keys.append(StoreKey(String(cephBytes: prefix), String(cephBytes: key)))
            return true
        }
        return keys
    }

    fileprivate func put(_ key: StoreKey, _ value: ByteBuffer) {
        var batch = WriteBatch()
        batch.put(key, value)
        write(batch, sync: false)
    }
}
