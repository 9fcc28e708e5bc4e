import CephCommon
import CephPlacement
import MonitorStore
import NIOCore
import StoreContents
import ToolAdvice

// Replaying the Paxos log must reproduce the contents of the store. On a mismatch, either side may be
// outdated or corrupt, so a repair needs further evidence.

extension StoreChecker {
    mutating func checkReplay(_ replay: PaxosReplay) throws {
        let keys = replay.outcomes.keys.sorted { StoreKey.precedes($0, $1) }
        for key in keys {
            guard let outcome = replay.outcomes[key], try !replay.agrees(key, outcome, in: reader) else {
                continue
            }
            if try ManifestRepair.explains(key, replay, in: reader) { continue }
            if outcome.paxosVersion < replay.unbrokenFrom {
                try reportUncertain(key, outcome)
            } else {
                try reportReplayed(key, outcome, replay)
            }
        }
        for range in replay.erasedRanges where range.paxosVersion >= replay.unbrokenFrom {
            try checkErased(range, replay)
        }
    }

    /// Reports a key that a later, lost Paxos version may have changed or erased.
    private mutating func reportUncertain(_ key: StoreKey, _ outcome: PaxosReplay.Outcome) throws {
        let isMissing = try reader.value(of: key) == nil
        guard outcome.value != nil, isMissing || scan.damaged.contains(key) else { return }
        let version = outcome.paxosVersion
        let sentence = "\(isMissing ? "is missing" : "is corrupt"), but paxos/\(version) wrote it"
        // A version of a service is written once, and erased only below first_committed.
        if let number = versionNumber(of: key) {
            guard try versionRange(key.prefix)?.contains(number) == true else { return }
            list.add(.error, key, sentence, fix: .repair(.replay(key, paxosVersion: version)))
        } else {
            list.add(
                .warning, key,
                "\(sentence); a later version, which is lost, may have changed or erased it",
                fix: .advice("compare with another monitor or a backup"))
        }
    }

    private func versionRange(_ prefix: String) throws -> ClosedRange<UInt64>? {
        guard let first = try counter(.firstCommitted(prefix)),
            let last = try counter(.lastCommitted(prefix)),
            first <= last
        else { return nil }
        return first...last
    }

    private mutating func reportReplayed(
        _ key: StoreKey, _ outcome: PaxosReplay.Outcome, _ replay: PaxosReplay
    ) throws {
        let stored = try reader.value(of: key)
        if try isWrittenBesides(key, stored, outcome) { return }
        let version = outcome.paxosVersion
        let remedy = Remedy.replay(key, paxosVersion: version)
        guard let stored else {
            let length = outcome.value?.length ?? 0
            return list.add(
                .error, key, "is missing, but paxos/\(version) wrote it (\(length) bytes)",
                fix: .repair(remedy))
        }
        if isAhead(key, stored, outcome) {
            let number = PaxosReplay.Fingerprint(stored).number ?? 0
            return list.add(
                .warning, key,
                "is \(number), but paxos/\(version) set it to \(outcome.value?.number ?? 0): a "
                    + "later Paxos version was applied and is now lost")
        }
        let sentence =
            outcome.value.map {
                "differs from what paxos/\(version) wrote (\(stored.readableBytes) bytes, "
                    + "expected \($0.length))"
            } ?? "exists, but paxos/\(version) erased it"
        if try replayedIsCorrupt(key, version) {
            list.add(
                .error, "paxos/\(version)", "contains a corrupt value for \(key); the key itself is intact",
                fix: .advice("none needed; this version is already applied and will be trimmed"))
        } else if isOutdated(key, stored, outcome, replay) {
            list.add(.error, key, sentence, fix: .repair(remedy))
        } else {
            list.add(
                .error, key, "\(sentence); cannot determine which is correct", fix: .advice(Self.undecided))
        }
    }

    /// Whether a counter is ahead of the readable Paxos log. Counters only grow, so the stored value is the
    /// newer one, provided that a monitor can start from the version that it names.
    private func isAhead(_ key: StoreKey, _ stored: ByteBuffer, _ outcome: PaxosReplay.Outcome) -> Bool {
        guard let agreed = outcome.value?.number, let number = PaxosReplay.Fingerprint(stored).number,
            number > agreed
        else { return false }
        let fulls = scan.usableFulls(key.prefix)
        if key.key == StoreKeyName.fullLatest { return fulls.contains(number) }
        guard key.key == StoreKeyName.lastCommitted,
            let run = scan.usable(key.prefix).run(containing: number),
            let service = scan.services.first(where: { $0.prefix == key.prefix })
        else { return false }
        return !service.stashesFullMaps || (fulls.newest(upTo: number) ?? 0) >= max(run.lowerBound, 1) - 1
    }

    private static let undecided: Advice =
        "compare the key with another monitor, a backup or the daemon's keyring. Either the key "
        + "or the Paxos log is corrupt, or a tool changed the store; a monitor uses the key as it "
        + "is stored"

    /// Whether there is evidence that the stored value is outdated.
    private func isOutdated(
        _ key: StoreKey, _ stored: ByteBuffer, _ outcome: PaxosReplay.Outcome, _ replay: PaxosReplay
    ) -> Bool {
        if scan.damaged.contains(key) || mayBeOld(key) { return true }
        if replay.earlier[key]?.contains(PaxosReplay.Fingerprint(stored)) == true { return true }
        // The replayed counter is correct if the version that it names exists.
        guard
            [StoreKeyName.firstCommitted, StoreKeyName.lastCommitted, StoreKeyName.fullLatest].contains(
                key.key),
            let number = outcome.value?.number
        else { return false }
        guard scan.services.contains(where: { $0.prefix == key.prefix && $0.keepsVersions }) else {
            return true
        }
        return key.key == StoreKeyName.fullLatest
            ? scan.usableFulls(key.prefix).contains(number) : scan.usable(key.prefix).contains(number)
    }

    /// Whether a key is also written outside Paxos, so that a mismatch is expected.
    private mutating func isWrittenBesides(
        _ key: StoreKey, _ stored: ByteBuffer?, _ outcome: PaxosReplay.Outcome
    ) throws -> Bool {
        // Each monitor updates full_latest locally (OSDMonitor::update_from_paxos).
        if key.prefix == StorePrefix.osdMap, key.key == StoreKeyName.fullLatest { return true }
        // Monitor::preinit and mkfs write these directly.
        if key.prefix == StorePrefix.monitor || key.prefix == StorePrefix.mkfs
            || key.prefix == StorePrefix.sync
        {
            return true
        }
        guard key.key == StoreKeyName.lastCommitted, let agreed = outcome.value?.number,
            let number = stored.map(PaxosReplay.Fingerprint.init)?.number, number > agreed,
            scan.usable(key.prefix).run(containing: number)?.contains(agreed) == true
        else { return key.key == "latest" && key.prefix == StorePrefix.monMap }
        // `ceph-mon --inject-monmap` and `ceph-monstore-tool` add versions in this way.
        list.add(
            key.prefix == StorePrefix.monMap ? .info : .warning, key,
            "is \(number), but Paxos committed \(agreed): an offline tool added the later versions")
        return true
    }

    /// Whether the value in a Paxos version is corrupt while the stored value is intact.
    private func replayedIsCorrupt(_ key: StoreKey, _ version: UInt64) throws -> Bool {
        guard let type = Self.type(of: key), !scan.damaged.contains(key), try reader.value(of: key) != nil,
            case .put(let value) = try PaxosReplay.value(of: key, after: version, in: reader)
        else { return false }
        guard let record = try? type.decode(from: value) else { return true }
        return (record as? OSDMap.Incremental)?.verifiedCRC == false
            || (record as? OSDMap)?.verifiedCRC == false
    }

    private mutating func checkErased(
        _ range: (prefix: String, start: String, end: String, paxosVersion: UInt64), _ replay: PaxosReplay
    ) throws {
        let cursor = try reader.makeCursor()
        let end = StoreKey(range.prefix, range.end).combined
        try cursor.seek(StoreKey(range.prefix, range.start).combined)
        while cursor.isValid, cursor.rawKey.lexicographicallyPrecedes(end) {
            let key = StoreKey(combined: cursor.rawKey)
            if replay.outcomes[key] == nil {
                list.add(
                    .error, key, "exists, but paxos/\(range.paxosVersion) erased it",
                    fix: mayBeOld(key)
                        ? .repair(.replay(key, paxosVersion: range.paxosVersion)) : .advice(Self.undecided))
            }
            try cursor.next()
        }
    }
}
