import CephCommon
import MonitorStore
import ToolAdvice

// Checks of the Paxos log. It has one transaction for each version from `first_committed` to
// `last_committed`, and may have one uncommitted value (src/mon/Paxos.cc).

/// The Paxos counters and the readable versions.
struct PaxosState {
    let first: UInt64?
    let last: UInt64?
    /// The version that was proposed last.
    var pending: UInt64?
    let versions: VersionRuns

    /// The contiguous range of readable versions that ends at `last_committed`.
    var chain: ClosedRange<UInt64>? {
        guard let last, let run = versions.run(containing: last) else { return nil }
        return max(run.lowerBound, min(first ?? 0, last))...last
    }
}

extension StoreChecker {
    /// - Returns: the result of replaying the log, or nil if the store has no log.
    mutating func checkPaxos() throws -> PaxosReplay? {
        guard scan.prefixes[StorePrefix.paxos] != nil else {
            // A store has no log between mkfs and the first start.
            if scan.prefixes[StorePrefix.mkfs] == nil, scan.keys > 0 {
                list.add(
                    .warning, StorePrefix.paxos, "has no keys: this monitor has never joined a quorum")
            }
            return nil
        }
        var state = PaxosState(
            first: try counter(.firstCommitted(StorePrefix.paxos)),
            last: try counter(.lastCommitted(StorePrefix.paxos)),
            pending: try counter(.pendingVersion), versions: scan.usable(StorePrefix.paxos))
        if let newest = try newestAfterLoss(state) { state.pending = newest }
        try checkPaxosLast(state)
        checkPaxosFirst(state)
        try checkPaxosPending(state)
        // Versions above last_committed may never have been committed.
        let end = state.chain?.upperBound ?? state.versions.newest(upTo: state.last ?? .max) ?? 0
        let replay = try PaxosReplay(
            state.versions.versions.filter { $0 <= end }, unbrokenFrom: state.chain?.lowerBound ?? .max,
            in: reader)
        try checkReplay(replay)
        return replay
    }

    private mutating func checkPaxosLast(_ state: PaxosState) throws {
        let key = StoreKey.lastCommitted(StorePrefix.paxos)
        guard let last = state.last else {
            guard let newest = state.versions.last else { return }
            list.add(
                .error, key, "is missing or corrupt, but versions exist up to \(newest)",
                fix: try realLast(state, above: 0).map { .repair(.put(key, number: $0.version)) }
                    ?? .advice(Self.elsewhere))
            return
        }
        if let first = state.first, first > last {
            list.add(.error, "paxos/first_committed", "is \(first), above last_committed \(last)")
        }
        if let real = try realLast(state, above: last) {
            list.add(
                .error, key, "is \(last), but version \(real.version) was committed: \(real.proof)",
                fix: .repair(.put(key, number: real.version)))
        } else if !state.versions.contains(last), last > 0 {
            try reportMissingLast(last, state)
        }
    }

    private func realLast(
        _ state: PaxosState, above last: UInt64
    ) throws -> (version: UInt64, proof: String)? {
        if let version = try lastFromPending(state, above: last) { return (version, "pending_v proves it") }
        guard let newest = state.versions.last, newest > last else { return nil }
        // The version after last_committed may be uncommitted, and one after a gap may be a stray key.
        if let run = state.versions.run(containing: last) {
            guard newest - last > 1, run.contains(newest) else { return nil }
        }
        guard try isApplied(newest) else { return nil }
        return (newest, "its changes are in the store")
    }

    /// Returns the newest version if it is the real pending one, although `pending_v` is wrong and the
    /// versions between it and `last_committed` are lost. The evidence is that its changes advance the
    /// services' counters.
    private func newestAfterLoss(_ state: PaxosState) throws -> UInt64? {
        guard let last = state.last, let newest = state.versions.last, newest > last, newest - last > 1,
            state.versions.run(containing: last)?.contains(newest) != true,
            state.pending.map(state.versions.contains) != true
        else { return nil }
        let replay = try PaxosReplay([newest], unbrokenFrom: newest, in: reader)
        let steps = try replay.outcomes.compactMap { key, outcome -> Bool? in
            guard key.key == StoreKeyName.lastCommitted, let number = outcome.value?.number else {
                return nil
            }
            let known = try max(counter(key) ?? 0, scan.usable(key.prefix).last ?? 0)
            return number > known
        }
        return !steps.isEmpty && steps.allSatisfy(\.self) ? newest : nil
    }

    /// Derives the last committed version from `pending_v`. A version is proposed only after its predecessor
    /// was committed (`Paxos::begin`).
    private func lastFromPending(_ state: PaxosState, above last: UInt64) throws -> UInt64? {
        guard let pending = state.pending, pending > 1, pending - 1 > last,
            let run = state.versions.run(containing: pending)
        else { return nil }
        if try isApplied(pending) { return pending }
        if run.contains(pending - 1) { return pending - 1 }
        // The previous version is lost. A single monitor is its own quorum, so its accepted value counts as
        // committed.
        return try monitorCount() == 1 ? pending : nil
    }

    /// Whether the store contains the result of a version's transaction.
    private func isApplied(_ version: UInt64) throws -> Bool {
        let replay = try PaxosReplay([version], unbrokenFrom: version, in: reader)
        return try !replay.outcomes.isEmpty
            && !replay.outcomes.contains { try !replay.agrees($0.key, $0.value, in: reader) }
    }

    private static let notSafeToTurnBack: Advice =
        "replace this monitor; rolling it back is unsafe, because the other monitors may have "
        + "committed the lost values with its vote"

    private mutating func reportMissingLast(_ last: UInt64, _ state: PaxosState) throws {
        let key = StoreKey.lastCommitted(StorePrefix.paxos)
        guard let newest = state.versions.newest(upTo: last) else {
            list.add(
                .error, key, "is \(last), but neither that version nor any earlier one is readable",
                fix: .advice(Self.elsewhere))
            return
        }
        let fix: Finding.Fix =
            if try monitorCount() == 1 {
                .repair(try lastFix(last, newest, state))
            } else {
                .advice(Self.notSafeToTurnBack)
            }
        list.add(
            .error, key, "is \(last), but version \(last) is unreadable; the newest is \(newest)", fix: fix)
    }

    /// Chooses the repair for a single monitor whose log ends before `last_committed`. The counter is wrong
    /// if the services are at the state of the newest readable version, or if the counter exceeds
    /// `pending_v`. Otherwise the versions are lost, but they were already applied and are no longer needed.
    private func lastFix(_ last: UInt64, _ newest: UInt64, _ state: PaxosState) throws -> Remedy {
        let isThere = try reader.value(of: StoreKey(StorePrefix.paxos, "\(last)")) != nil
        // A `pending_v` that may be outdated proves nothing.
        let isBeyond = state.pending.map { last > $0 } ?? false && !mayBeOld(.pendingVersion)
        guard try !isThere && (isBeyond || isApplied(newest)) else { return .restartLog(last) }
        return .put(.lastCommitted(StorePrefix.paxos), number: newest)
    }

    private mutating func checkPaxosFirst(_ state: PaxosState) {
        guard let last = state.last else { return }
        let key = StoreKey.firstCommitted(StorePrefix.paxos)
        let run = state.versions.run(containing: last)
        guard let first = state.first else {
            if let run {
                list.add(
                    .error, key, "is missing or corrupt",
                    fix: .repair(.put(key, number: run.lowerBound)))
            }
            return
        }
        guard first <= last else {
            if let run {
                list.add(.error, key, "is out of range", fix: .repair(.put(key, number: run.lowerBound)))
            }
            return
        }
        checkPaxosChain(first...last, run, state.versions)
        guard first > 0, let run, run.contains(first) else { return }
        if run.lowerBound < first {
            list.add(
                .warning, key, "is \(first), but versions exist from \(run.lowerBound)",
                fix: .repair(.put(key, number: run.lowerBound)))
        }
        guard run.lowerBound > 0 else { return }
        for part in VersionRuns(scan.versions[StorePrefix.paxos] ?? []).parts(of: 0...run.lowerBound - 1) {
            outside(StorePrefix.paxos, "", part, "below first_committed \(first) and unused")
        }
    }

    /// Reports gaps in the log. Only lagging monitors read old versions, and they fall back to a full sync,
    /// so everything before a gap can be trimmed (`Paxos::trim`).
    private mutating func checkPaxosChain(
        _ range: ClosedRange<UInt64>, _ run: ClosedRange<UInt64>?, _ versions: VersionRuns
    ) {
        let firstKey = StoreKey.firstCommitted(StorePrefix.paxos)
        let fix: Finding.Fix =
            run.map { .repair(.put(firstKey, number: $0.lowerBound)) } ?? .advice(Self.elsewhere)
        for hole in versions.holes(in: range) {
            list.add(
                .error, "paxos/\(hole.lowerBound)", "version \(hole.text) is missing or corrupt", fix: fix)
        }
        if let oldest = versions.parts(of: range).first?.lowerBound, oldest > range.lowerBound,
            range.lowerBound > 0
        {
            list.add(
                .error, firstKey, "is \(range.lowerBound), but the oldest version is \(oldest)", fix: fix)
        }
    }

    private mutating func checkPaxosPending(_ state: PaxosState) throws {
        guard let last = state.last else { return }
        let next = last == .max ? last : last + 1
        let key = StoreKey.pendingVersion
        let explains = try realLast(state, above: last) != nil
        if let pending = state.pending, pending > next, !explains {
            guard !state.versions.contains(pending) else {
                return list.add(
                    .error, "paxos/\(next)",
                    "version \((next...pending - 1).text) is unreadable, but must have been "
                        + "committed because \(pending) was proposed",
                    fix: .advice(Self.notSafeToTurnBack))
            }
            list.add(
                .error, key, "is \(pending), but no version above \(next) can be pending",
                fix: .repair(.put(key, number: last)))
        } else if state.pending == next, !state.versions.contains(next), next > last {
            list.add(
                .warning, key, "marks version \(next) as pending, but that version is unreadable",
                fix: .repair(.put(key, number: last)))
        }
        guard next > last, !explains else { return }
        for run in VersionRuns(scan.versions[StorePrefix.paxos] ?? []).parts(of: next...UInt64.max) {
            checkPaxosBehind(run, next, state)
        }
    }

    private mutating func checkPaxosBehind(
        _ run: ClosedRange<UInt64>, _ next: UInt64, _ state: PaxosState
    ) {
        if run.lowerBound > next || !state.versions.contains(next) {
            outside(StorePrefix.paxos, "", run, "above \(next), the only version that can be pending", .error)
        } else if run.upperBound > next {
            list.add(
                .error, "paxos/\(run.upperBound)", "versions \(run.text) are above last_committed",
                fix: .advice(
                    "compare with another monitor; this store does not show whether these versions "
                        + "or last_committed are wrong"))
        } else if state.pending == next {
            list.add(
                .info, "paxos/\(next)",
                "is an uncommitted value; the monitors propose it again after the next election")
        } else {
            // Paxos::collect treats this version as uncommitted, regardless of pending_v.
            list.add(
                .warning, "paxos/\(next)", "is above last_committed, but pending_v does not refer to it",
                fix: .advice("start the monitor, which treats it as an uncommitted value and proposes it"))
        }
    }

    /// Reports versions outside the valid range.
    mutating func outside(
        _ prefix: String, _ infix: String, _ run: ClosedRange<UInt64>, _ why: String,
        _ severity: Finding.Severity = .warning
    ) {
        let many = run.isOne ? "is" : "and all versions up to \(infix)\(run.upperBound) are"
        list.add(
            severity, "\(prefix)/\(infix)\(run.lowerBound)", "\(many) \(why)",
            fix: .repair(
                .eraseVersions(prefix: prefix, infix: infix, from: run.lowerBound, through: run.upperBound)))
    }
}
