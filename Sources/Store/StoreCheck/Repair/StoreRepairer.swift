import CephCluster
import CephCommon
import MonitorStore
import NIOCore

/// Applies the repairs that a check suggests, stage by stage, and checks again after each stage until no
/// repair is left. Repairs of files outside the database are left to the caller.
///
/// The order of the stages recovers values from the Paxos log before any Paxos version is erased.
package struct StoreRepairer {
    let store: any KeyValueReader
    private let files: StoreChecker.SmallFiles?
    private let start: StoreChecker.Start?
    let mayBeOld: (StoreKey) -> Bool
    private var tried: Set<Remedy> = []
    /// Keys that were restored from the Paxos log.
    private var replayed: Set<StoreKey> = []
    /// Findings that cannot be repaired, including those that later checks no longer detect.
    private(set) var losses: [String: Finding] = [:]
    /// The number of repairs applied so far.
    package private(set) var count = 0

    package typealias Apply = (StoreTransaction) throws -> Void
    package typealias Log = (String) throws -> Void

    /// - Parameters:
    ///   - start: loads the store as a monitor does at startup.
    ///   - mayBeOld: whether a newer value of a key may have been lost when the store was salvaged.
    package init(
        _ store: any KeyValueReader, files: StoreChecker.SmallFiles? = nil, start: StoreChecker.Start? = nil,
        mayBeOld: @escaping (StoreKey) -> Bool = { _ in false }
    ) {
        self.store = store
        self.files = files
        self.start = start
        self.mayBeOld = mayBeOld
    }

    /// - Parameters:
    ///   - first: the report of a check that was just made, if any.
    ///   - apply: changes the store.
    ///   - log: receives a description of each repair before it is applied, and of each that fails.
    /// - Returns: the report of a final check.
    package mutating func run(after first: CheckReport? = nil, apply: Apply, log: Log) throws -> CheckReport {
        var known = first
        while true {
            let isOld = { [mayBeOld, replayed] key in mayBeOld(key) && !replayed.contains(key) }
            let report =
                try known ?? StoreChecker(store, files: files, start: start, mayBeOld: isOld).report()
            known = nil
            for finding in report.findings where finding.severity != .info {
                // One repair can make another possible.
                losses[finding.location] = finding.isRepairable ? nil : losses[finding.location] ?? finding
            }
            let remedies = report.findings.flatMap(\.remedies).filter { !tried.contains($0) }
            guard let stage = remedies.map(\.stage).min() else { return report }
            for remedy in remedies where remedy.stage == stage && tried.insert(remedy).inserted {
                try perform(remedy, apply, log)
            }
        }
    }

    private mutating func perform(_ remedy: Remedy, _ apply: Apply, _ log: Log) throws {
        if case .eraseVersions(let prefix, let infix, let from, let through) = remedy {
            try log(remedy.description)
            try erase(prefix, infix, from...max(from, through), apply)
        } else if let transaction = try transaction(for: remedy) {
            try log(remedy.description)
            try apply(transaction)
        } else {
            try log("cannot \(remedy): the source data is unreadable")
            return
        }
        count += 1
    }

    private mutating func transaction(for remedy: Remedy) throws -> StoreTransaction? {
        var transaction = StoreTransaction()
        switch remedy {
        case .put(let key, let number): transaction.put(key, version: number)
        case .putMagic: transaction.put(.magic, StoredText.monitorMagic.encoded())
        case .eraseVersions: return nil
        case .replay(let key, let version):
            switch try PaxosReplay.value(of: key, after: version, in: store) {
            case .put(let value): transaction.put(key, value)
            case .erased: transaction.erase(key)
            case .unknown: return nil
            }
            replayed.insert(key)
        case .restartLog(let version):
            for key in try store.keys(of: StorePrefix.paxos) {
                if let old = versionNumber(key), old < version { transaction.erase(StorePrefix.paxos, key) }
            }
            transaction.put(StorePrefix.paxos, "\(version)", StoreTransaction().encoded())
            transaction.put(.firstCommitted(StorePrefix.paxos), version: version)
        case .unpinFullMaps(let epoch): return try ManifestRepair.transaction(start: epoch, in: store)
        case .rebuildFullMap(let epoch):
            guard let bytes = try OSDMapRebuild.bytes(of: epoch, in: store) else { return nil }
            transaction.put(.full(StorePrefix.osdMap, epoch), bytes)
        }
        return transaction
    }

    /// Erases existing keys in batches, so that each undo record stays small.
    private func erase(
        _ prefix: String, _ infix: String, _ range: ClosedRange<UInt64>, _ apply: Apply
    ) throws {
        let keys = try store.keys(of: prefix).filter { key in
            let number = infix.isEmpty ? versionNumber(key) : fullNumber(key)
            return number.map(range.contains) == true
        }
        for start in stride(from: 0, to: keys.count, by: 1000) {
            var transaction = StoreTransaction()
            for key in keys[start..<min(start + 1000, keys.count)] { transaction.erase(prefix, key) }
            try apply(transaction)
        }
    }
}
