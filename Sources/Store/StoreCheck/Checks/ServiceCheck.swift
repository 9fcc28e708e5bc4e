import CephCommon
import CephEncoding
import MonitorStore
import StoreContents
import ToolAdvice

// Checks of the Paxos services. Each has one value for each version from `first_committed` to
// `last_committed`. Some also have full maps, `full_N`, and `full_latest` names the newest
// (src/mon/PaxosService.cc).

extension StoreService {
    /// Whether the service stores a value per version. `config` and `health` only count versions, and keep
    /// their state under other keys (ConfigMonitor::encode_pending, HealthMonitor::encode_pending).
    var keepsVersions: Bool { prefix != StorePrefix.config && prefix != StorePrefix.health }
}

/// A service's counters, and its readable versions.
private struct ServiceState {
    let prefix: String
    let first: UInt64?
    let last: UInt64?
    let versions: VersionRuns
    let fulls: VersionRuns

    /// The committed versions, or nil if the counters do not form a valid range.
    var range: ClosedRange<UInt64>? {
        guard let first, let last, first > 0, first <= last else { return nil }
        return first...last
    }
}

extension StoreChecker {
    /// Finds services that have lost all their keys. While the Paxos log begins at version 1, its replay shows that.
    mutating func checkRequiredServices(_ release: CephRelease) throws {
        guard let first = try counter(.firstCommitted(StorePrefix.paxos)), first > 1, !isRebuilt,
            try reader.value(of: .inSync) == nil
        else { return }
        var required = [StorePrefix.monMap, StorePrefix.osdMap, StorePrefix.auth]
        // A recovery begins the log with an empty value, and its monitor creates the other services.
        let oldest = try value(StoreKey(StorePrefix.paxos, "\(first)"), as: StoreTransaction.self)
        if oldest?.isEmpty == false {
            required +=
                [StorePrefix.log, StorePrefix.mdsMap] + (release >= .luminous ? [StorePrefix.mgr] : [])
        }
        for prefix in required where scan.prefixes[prefix] == nil {
            list.add(
                .error, prefix,
                "has no keys, but every cluster has this service; a monitor would start it empty",
                fix: .advice(Self.elsewhere))
        }
    }

    mutating func checkService(_ service: StoreService, _ replay: PaxosReplay?) throws {
        let prefix = service.prefix
        let state = ServiceState(
            prefix: prefix, first: try counter(.firstCommitted(prefix)),
            last: try counter(.lastCommitted(prefix)), versions: scan.usable(prefix),
            fulls: scan.usableFulls(prefix))
        if let first = state.first, let last = state.last, first > last, !service.keepsVersions {
            list.add(
                .error, "\(prefix)/first_committed", "is \(first), above last_committed \(last)",
                fix: .repair(.put(.firstCommitted(prefix), number: last)))
        }
        guard service.keepsVersions else { return }
        checkLast(state, replay)
        checkFirst(state)
        checkRange(state, replay)
        if service.stashesFullMaps { try checkFulls(state, replay) }
    }

    private mutating func checkLast(_ state: ServiceState, _ replay: PaxosReplay?) {
        let key = StoreKey.lastCommitted(state.prefix)
        guard let last = state.last else {
            guard let newest = state.versions.last else { return }
            list.add(
                .error, key, "is missing or corrupt, but versions exist up to \(newest)",
                fix: .repair(.put(key, number: newest)))
            return
        }
        guard last > 0, !state.versions.contains(last) else { return }
        guard let newest = state.versions.newest(upTo: last) else {
            list.add(
                .error, key, "is \(last), but neither that version nor any earlier one is readable",
                fix: .advice(Self.elsewhere))
            return
        }
        let isAgreed = replay?.confirms(.lastCommitted(state.prefix), last) == true
        let isCorrupt = scan.versions[state.prefix]?.contains(last) == true
        list.add(
            .error, key, "is \(last), but the newest readable version is \(newest)",
            fix: isAgreed || isCorrupt
                ? .advice("version \(last) was committed and is lost; " + Self.elsewhere)
                : .repair(.put(key, number: newest)))
    }

    private mutating func checkFirst(_ state: ServiceState) {
        let key = StoreKey.firstCommitted(state.prefix)
        guard let last = state.last, last > 0, let anchor = state.versions.newest(upTo: last),
            let run = state.versions.run(containing: anchor)
        else { return }
        // OSDs must not skip epochs, so a gap among the osdmaps has to remain an error.
        let stored = state.prefix == StorePrefix.osdMap ? [state.versions.first, state.fulls.first] : []
        let start = stored.compactMap(\.self).min() ?? run.lowerBound
        guard let first = state.first, first > 0 else {
            // The first commit of the service writes the counter.
            if isRebuilt, state.prefix == StorePrefix.mgr { return }
            list.add(
                .error, key, "is missing or corrupt, but versions exist from \(start)",
                fix: .repair(.put(key, number: start)))
            return
        }
        if first > last {
            list.add(
                .error, key, "is \(first), above last_committed \(last), which prevents trimming",
                fix: .repair(.put(key, number: start)))
        } else if !state.versions.contains(first),
            let oldest = state.versions.parts(of: first...last).first?.lowerBound
        {
            list.add(
                .error, key, "is \(first), but the oldest readable version is \(oldest)",
                fix: firstFix(key, oldest, state))
        }
    }

    private func firstFix(_ key: StoreKey, _ oldest: UInt64, _ state: ServiceState) -> Finding.Fix {
        guard state.prefix == StorePrefix.osdMap else { return .repair(.put(key, number: oldest)) }
        // A higher counter would pass off lost epochs as trimmed, and OSDs would skip them.
        guard oldest < state.first ?? 0 else {
            return .advice(
                "an OSD that has been down could serve old data without the maps before epoch \(oldest); "
                    + "replace this monitor, so that it syncs from the others, or run `\(ToolCommand.recover)`"
            )
        }
        // OSDs request full maps from the first one on, so that one must exist (OSDMonitor::encode_trim_extra).
        guard state.fulls.contains(oldest) else {
            return .advice("osdmap/full_\(oldest) is unreadable too; " + Self.elsewhere)
        }
        return .repair(.put(key, number: oldest))
    }

    private mutating func checkRange(_ state: ServiceState, _ replay: PaxosReplay?) {
        guard let range = state.range else { return }
        for hole in state.versions.holes(in: range) {
            list.add(
                .error, "\(state.prefix)/\(hole.lowerBound)",
                "version \(hole.text) is missing or corrupt, which leaves a gap",
                fix: .advice(Self.elsewhere))
        }
        let all = VersionRuns(scan.versions[state.prefix] ?? [])
        checkBelow(state, range.lowerBound, all)
        guard range.upperBound < .max, state.versions.contains(range.upperBound) else { return }
        for run in all.parts(of: range.upperBound + 1...UInt64.max) {
            let follows = run.lowerBound == range.upperBound + 1
            if follows {
                list.add(
                    .error, "\(state.prefix)/\(run.lowerBound)",
                    "version \(run.text) follows last_committed \(range.upperBound)",
                    fix: .advice(
                        "compare with another monitor; the Paxos log does not show whether this "
                            + "version or last_committed is wrong. The next commits overwrite it"))
            } else {
                stray("", run, state, replay)
            }
        }
    }

    /// Trimming erases versions and raises `first_committed` atomically. Versions directly below the counter
    /// therefore prove it wrong, and versions after a gap are leftovers.
    private mutating func checkBelow(_ state: ServiceState, _ first: UInt64, _ all: VersionRuns) {
        guard first > 1, let run = state.versions.run(containing: first) else { return }
        let key = StoreKey.firstCommitted(state.prefix)
        if run.lowerBound < first {
            let sentence = "is \(first), but versions exist from \(run.lowerBound)"
            list.add(.warning, key, sentence, fix: firstFix(key, run.lowerBound, state))
        }
        for part in all.parts(of: 0...run.lowerBound &- 1) where run.lowerBound > 0 {
            leftover("", part, state, first)
        }
    }

    private mutating func leftover(
        _ infix: String, _ run: ClosedRange<UInt64>, _ state: ServiceState, _ first: UInt64
    ) {
        // Leftovers are never read, so corrupt ones can be erased.
        for key in scan.damaged where key.prefix == state.prefix {
            guard let number = infix.isEmpty ? versionNumber(key.key) : fullNumber(key.key),
                run.contains(number)
            else { continue }
            outside(state.prefix, infix, number...number, "below first_committed \(first) and corrupt")
        }
        let others = run.isOne ? "" : ", as are all versions up to \(infix)\(run.upperBound)"
        list.add(
            .info, "\(state.prefix)/\(infix)\(run.lowerBound)",
            "is below first_committed \(first) and unused\(others)")
    }

    /// Reports versions above `last_committed`. They are erased only if the Paxos log confirms the counter
    /// and has lost no later version, because they may be the only remains of a lost commit.
    private mutating func stray(
        _ infix: String, _ run: ClosedRange<UInt64>, _ state: ServiceState, _ replay: PaxosReplay?
    ) {
        let last = state.last ?? 0
        if replay?.confirms(.lastCommitted(state.prefix), last) == true,
            !mayBeOld(.lastCommitted(StorePrefix.paxos))
        {
            return outside(state.prefix, infix, run, "above last_committed \(last)", .error)
        }
        list.add(
            .error, "\(state.prefix)/\(infix)\(run.lowerBound)", "is above last_committed \(last)",
            fix: .advice(
                "compare with another monitor; the Paxos log does not show whether this version or "
                    + "last_committed is wrong"))
    }

    private mutating func checkFulls(_ state: ServiceState, _ replay: PaxosReplay?) throws {
        let prefix = state.prefix
        guard let range = state.range else { return }
        let all = VersionRuns(scan.fulls[prefix] ?? [])
        if range.upperBound < .max {
            for run in all.parts(of: range.upperBound + 1...UInt64.max) {
                stray(StoreKeyName.fullStem, run, state, replay)
            }
        }
        // logm writes the full map of version N - 1 together with version N, and never trims full_0
        // (LogMonitor::encode_full, PaxosService::trim).
        if range.lowerBound > 2, state.versions.contains(range.lowerBound) {
            for run in all.parts(of: 1...range.lowerBound - 2) {
                leftover(StoreKeyName.fullStem, run, state, range.lowerBound)
            }
        }
        try checkFullLatest(state, range)
    }

    private mutating func checkFullLatest(_ state: ServiceState, _ range: ClosedRange<UInt64>) throws {
        let key = StoreKey.fullLatest(state.prefix)
        let newest = state.fulls.newest(upTo: range.upperBound)
        // A service without full maps has no full_latest either. OSD maps are checked separately.
        guard let latest = try counter(.fullLatest(state.prefix)) else {
            if let newest {
                list.add(
                    .error, key, "is missing or corrupt, but full maps exist up to \(newest)",
                    fix: .repair(.put(key, number: newest)))
            }
            return
        }
        if latest == 0, newest ?? 0 == 0 { return }
        let fix: Finding.Fix =
            newest.map { .repair(.put(key, number: $0)) } ?? .advice(Self.elsewhere)
        if latest > range.upperBound {
            list.add(.error, key, "is \(latest), above last_committed \(range.upperBound)", fix: fix)
        } else if !state.fulls.contains(latest),
            state.prefix != StorePrefix.osdMap || latest < range.lowerBound
        {
            list.add(.error, key, "is \(latest), but full_\(latest) is unreadable", fix: fix)
        } else if state.prefix != StorePrefix.osdMap, let newest, newest > latest {
            list.add(.warning, key, "is \(latest), but full maps exist up to \(newest)", fix: fix)
        }
        // At startup, a monitor reads the latest full map and every version after it.
        if latest < range.lowerBound - 1, state.fulls.contains(latest), state.prefix != StorePrefix.osdMap {
            list.add(
                .error, key, "is \(latest), but the incrementals only start at \(range.lowerBound)",
                fix: (newest ?? 0) > latest ? fix : .advice(Self.elsewhere))
        }
    }
}
