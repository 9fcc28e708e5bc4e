import CephTypes
import MonitorStore

extension StoreRepairer {
    /// Returns one line for each key that the repair could not recover.
    /// - Parameters:
    ///   - names: keys that were written in the corrupt parts of the files.
    ///   - report: the check of the repaired store. Its findings are not repeated.
    package func lost(of names: [StoreKey], after report: CheckReport) throws -> [String] {
        let replay = try PaxosReplay(of: store)
        let keys = try names.filter { try isLost($0, replay) }
            .map { key in
                try store.value(of: key) == nil
                    ? "\(key)" : "\(key): the value in the store may be outdated"
            }
        let reported = Set(report.findings.map(\.location))
        let findings = losses.values.filter { !reported.contains($0.location) && $0.location != "start" }
            .map { "\($0.location): \($0.sentence)" }
        return keys + findings.sorted()
    }

    private func isLost(_ key: StoreKey, _ replay: PaxosReplay) throws -> Bool {
        // Every check compares counters with the versions that are there.
        if StoredValues.isCounter(key.key), key.prefix != StorePrefix.configKeys { return false }
        if let outcome = replay.outcomes[key], outcome.paxosVersion >= replay.unbrokenFrom {
            return try !replay.agrees(key, outcome, in: store)
        }
        let isThere = try store.value(of: key) != nil
        guard let number = versionNumber(of: key) else {
            return !isThere || mayBeOld(key)
        }
        // A version is written only once, and trimmed versions are not needed.
        return try !isThere && number >= store.version(.firstCommitted(key.prefix)) ?? 0
    }
}

extension PaxosReplay {
    /// Replays the contiguous end of a store's Paxos log.
    init(of store: any KeyValueReader) throws {
        let versions = VersionRuns(try store.keys(of: StorePrefix.paxos).compactMap { versionNumber($0) })
        let last = try? store.version(.lastCommitted(StorePrefix.paxos))
        let run = last.flatMap { versions.run(containing: $0) }
        let usable =
            run.map { run in versions.versions.filter { $0 >= run.lowerBound && $0 <= last ?? 0 } } ?? []
        try self.init(usable, unbrokenFrom: run?.lowerBound ?? .max, in: store)
    }
}
