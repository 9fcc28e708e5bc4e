import CephCluster
import CephCommands
import CephCommon
import CephEncoding
import CephPlacement
import ConsensusTypes

/// Stretch mode: enables and disables it, and handles the loss and recovery of a site
/// (`try_enable_stretch_mode` and following in src/mon/OSDMonitor.cc).
///
/// Ceph reacts to single events: an election, or an OSD going down or up. Here the leader reconciles the
/// actual state with the desired state after elections, after each map change and periodically, so the order
/// in which monitors and OSDs fail or return does not matter.
final class StretchMode: OSDMapComponent {
    unowned let service: OSDMapService

    /// When this monitor first saw the stretch cluster in recovery.
    private var recoveringSince: Duration?
    /// The version of the manager's report at the leader's last check of that recovery.
    private var seenDigest: UInt64?

    init(service: OSDMapService) { self.service = service }

    /// Enters degraded stretch mode while one site is down, and leaves it once both sites have all data.
    /// - Returns: whether the map changes.
    func reconcileSites() -> Bool {
        guard !pending.changeStretchMode, let sites = service.sites.current else { return false }
        let hasNewReport = hasNewDigest()
        if let (lost, remaining) = lostSite(sites) {
            degradeStretchMode(lost: lost, remaining: remaining)
        } else if sites.silent.isEmpty {
            if canRecover {
                environment.log(0, .mon, "both sites are up again; entering recovery stretch mode")
                beginStretchRecovery()
            } else if hasNewReport, isStretchRecoveryDone {
                environment.log(0, .mon, "both sites have recovered; entering healthy stretch mode")
                endStretchRecovery()
            }
        }
        return !draft.isEmpty
    }

    /// The site that has lost its monitors and all its OSDs, and the other one; nil if no action is needed.
    private func lostSite(_ sites: StretchSites) -> (
        lost: (bucket: Int32, monitors: [String]), remaining: Int32
    )? {
        guard next.degradedStretchMode == 0 || next.recoveringStretchMode != 0 else { return nil }
        guard sites.silent.count == 1, sites.present.count == 1,
            let (name, monitors) = sites.silent.elements.first,
            let other = sites.present.first, let lost = next.crush.item(named: name),
            let remaining = next.crush.item(named: other), next.isSubtreeDown(lost)
        else { return nil }
        // During a recovery, the lost site may hold the only copy of data written while the other site was down.
        guard !next.pools.contains(where: { $0.value.peeringCrushMandatoryMember == lost }) else {
            return nil
        }
        return ((lost, monitors), remaining)
    }

    /// Whether enough OSDs are up to start recovering to both sites.
    private var canRecover: Bool {
        guard next.degradedStretchMode != 0, next.recoveringStretchMode == 0, next.osdCount > 0 else {
            return false
        }
        return Double(next.upOSDCount) / Double(next.osdCount) > settings.stretchRecoveryRatio
    }

    // MARK: Ending a recovery

    /// Records when this monitor first saw the current recovery.
    func noteStretchRecovery() {
        let isRecovering = committed.stretchModeEnabled && committed.recoveringStretchMode != 0
        recoveringSince = isRecovering ? recoveringSince ?? context.quorum.time : nil
    }

    /// Whether the manager has reported since the last check. An earlier report may predate the recovery.
    private func hasNewDigest() -> Bool {
        let version = service.dependencies.managerReport().version
        defer { seenDigest = version }
        return seenDigest.map { version > $0 } ?? false
    }

    /// Whether the manager reports all PGs active and no degraded objects, after the minimum wait.
    private var isStretchRecoveryDone: Bool {
        guard let recoveringSince,
            context.quorum.time - recoveringSince > settings.stretchRecoveryWait
        else { return false }
        let digest = service.dependencies.managerReport().digest
        return digest.pgSum.stats.sum.numObjectsDegraded == 0 && digest.numPGActive == digest.numPG
            && digest.numPGUnknown == 0
    }

    /// Makes all pools span two buckets of a type, with the next epoch.
    /// - Throws: ``CommandError`` if the map does not allow it.
    func enableStretchMode(dividingBucket: String, ruleName: String) throws {
        let crush = next.crush
        guard let type = crush.type(named: dividingBucket) else {
            throw CommandError(.noEntry, "\(dividingBucket) is not a valid crush bucket type")
        }
        let sites = crush.nonShadowRoots.flatMap { crush.descendants(of: $0, type: type) }
        guard sites.count == 2 else {
            throw CommandError(
                .invalid,
                "there are \(sites.count)\(dividingBucket)'s in the cluster but stretch mode currently only"
                    + " works with 2!")
        }
        guard let rule = crush.rule(named: ruleName) else {
            throw CommandError(.noEntry, "unrecognized crush rule \(ruleName)")
        }
        let weights = sites.map { crush.weight(of: $0) ?? 0 }
        try checkWeights(weights[0], weights[1], of: dividingBucket)
        try checkPoolsCanStretch(rule: rule)
        let (size, minSize) = (settings.stretchPoolSize, settings.stretchPoolMinSize)
        try service.crushValidator.smokeTest(rule: rule, size: Int(UInt8(clamping: size)))
        for number in next.pools.keys {
            withPool(number) {
                $0.crushRule = UInt8(truncatingIfNeeded: rule)
                $0.peeringCrushBucketCount = 2
                $0.peeringCrushBucketTarget = 2
                $0.peeringCrushBucketBarrier = UInt32(bitPattern: type)
                $0.peeringCrushMandatoryMember = PGPool.noItem
                $0.size = UInt8(clamping: size)
                $0.minSize = UInt8(clamping: minSize)
            }
        }
        draft.setStretchMode(true, buckets: 2, type: type)
    }

    /// Two sites have to hold the same data. Newer releases allow a small difference.
    private func checkWeights(_ one: UInt32, _ other: UInt32, of bucket: String) throws {
        let most =
            context.has(.siteWeightTolerance)
            ? context.options.float(.mon_stretch_max_bucket_weight_delta) : 0
        guard Double(max(one, other) - min(one, other)) > most * Double(min(one, other)) else { return }
        let rule =
            context.has(.siteWeightTolerance)
            ? "the difference to be no greater than \(CephNumber.general(most * 100))%" : "they be the same!"
        throw CommandError(
            .invalid,
            "the 2 \(bucket)instances in the cluster have differing weights \(one) and \(other) but stretch mode"
                + " currently requires \(rule)")
    }

    /// Checks that all pools can enter stretch mode with the named rule.
    func checkPoolsCanStretch(ruleName: String) throws {
        guard let rule = next.crush.rule(named: ruleName) else {
            // Ceph prints the error's number in place of the name.
            throw CommandError(.noEntry, "unrecognized crush rule \(-ErrorNumber.noEntry.rawValue)")
        }
        try checkPoolsCanStretch(rule: rule)
    }

    private func checkPoolsCanStretch(rule: Int) throws {
        let size = UInt8(clamping: settings.poolDefaultSize)
        for (number, pool) in next.pools {
            guard pool.isReplicated else {
                throw CommandError(
                    .invalid,
                    "stretched pools must be replicated; '\(next.poolName(number))' is erasure-coded")
            }
            let isDefault = pool.size == size && pool.minSize == settings.poolDefaultMinSize(ofSize: size)
            guard isDefault || Int(pool.crushRule) == rule else {
                throw CommandError(
                    .invalid,
                    "we currently require stretch mode pools start out with the default size/min_size,"
                        + " which '\(next.poolName(number))' does not")
            }
        }
    }

    /// Gives all pools the default sizes and a rule for one site again, with the next epoch.
    /// - Parameter ruleName: empty for the default rule.
    /// - Throws: ``CommandError`` if the map does not allow it.
    func disableStretchMode(ruleName: String) throws {
        guard next.stretchModeEnabled else {
            throw CommandError(.invalid, "stretch mode is already disabled")
        }
        guard next.recoveringStretchMode == 0 else {
            throw CommandError(.busy, "stretch mode is currently recovering and cannot be disabled")
        }
        let rule =
            ruleName.isEmpty
            ? try service.poolRules.defaultReplicatedRule() : try ruleWithoutStretch(named: ruleName)
        let size = UInt8(clamping: settings.poolDefaultSize)
        let minSize = settings.poolDefaultMinSize(ofSize: size)
        try service.crushValidator.smokeTest(rule: Int(rule), size: Int(size))
        for number in next.pools.keys {
            withPool(number) {
                $0.peeringCrushBucketCount = 0
                $0.peeringCrushBucketTarget = 0
                $0.peeringCrushBucketBarrier = 0
                $0.peeringCrushMandatoryMember = PGPool.noItem
                ($0.crushRule, $0.size, $0.minSize) = (rule, size, minSize)
            }
        }
        draft.setStretchMode(false, buckets: 0, type: 0)
    }

    private func ruleWithoutStretch(named name: String) throws -> UInt8 {
        guard let number = next.crush.rule(named: name), let rule = next.crush.rule(number) else {
            throw CommandError(.invalid, "unrecognized crush rule \(name)")
        }
        for pool in next.pools.values {
            guard rule.type == pool.type else {
                throw CommandError(.invalid, "crush rule \(name) type does not match pool type")
            }
            guard number != pool.crushRule else {
                throw CommandError(
                    .invalid, "You can't disable stretch mode with the same crush rule you are using")
            }
        }
        return UInt8(truncatingIfNeeded: number)
    }

    /// Keeps the parameters of the mode, and changes only how far it is degraded.
    private func changeStretch(degraded: UInt32, recovering: UInt32, _ body: (inout PGPool) -> Void) {
        draft.setStretchMode(
            next.stretchModeEnabled, buckets: next.stretchBucketCount, type: next.stretchModeBucket,
            degraded: degraded, recovering: recovering)
        for (number, pool) in next.pools where pool.isStretchPool {
            let epoch = next.epoch
            withPool(number) {
                body(&$0)
                $0.forceResend(epoch)
            }
        }
    }

    /// Enters degraded stretch mode: the surviving site serves alone, with half the replicas. New writes exist only
    /// there, so no PG may go active without that site until recovery is complete.
    private func degradeStretchMode(lost: (bucket: Int32, monitors: [String]), remaining: Int32) {
        let monMaps = service.dependencies.monMaps
        // The next check retries.
        guard monMaps.isWriteable else { return }
        let names = [lost.bucket, remaining].map { next.crush.itemNames[$0] ?? "\($0)" }
        environment.log(
            0, .mon, "site \(names[0]) is down; entering degraded stretch mode with site \(names[1])")
        changeStretch(degraded: 1, recovering: 0) {
            // A pool that was made for a single site, or is still degraded, is left unchanged.
            guard $0.peeringCrushBucketCount > 1 else { return }
            $0.peeringCrushBucketCount = 1
            $0.peeringCrushMandatoryMember = remaining
            $0.minSize /= 2
        }
        ifKept { [service] in
            for name in lost.monitors { monMaps.pending.stretchMarkedDownMonitors.insert(name) }
            service.proposeTogether(with: monMaps)
        }
    }

    /// Starts the recovery: both sites are up again, but some data exists on only one of them.
    private func beginStretchRecovery() {
        guard next.degradedStretchMode != 0, next.recoveringStretchMode == 0 else {
            return
        }
        changeStretch(degraded: next.degradedStretchMode, recovering: 1) { _ in }
    }

    /// Starts the recovery at an operator's command.
    func forceStretchRecovery() throws {
        if next.degradedStretchMode != 0, let silent = service.sites.current?.silent, !silent.isEmpty {
            throw CommandError(
                .busy,
                "no monitor of \(silent.keys.joined(separator: ", ")) is in the quorum; start those first:"
                    + " \(silent.values.joined().map { "mon." + $0 }.joined(separator: ", "))")
        }
        beginStretchRecovery()
    }

    /// Ends the recovery: both sites have all data, and their monitors may lead again.
    func endStretchRecovery() {
        guard next.degradedStretchMode != 0, next.recoveringStretchMode != 0 else {
            return
        }
        let monMaps = service.dependencies.monMaps
        guard monMaps.isWriteable else { return }
        let (count, minSize) = (next.stretchBucketCount, settings.stretchPoolMinSize)
        changeStretch(degraded: 0, recovering: 0) {
            $0.peeringCrushBucketCount = count
            $0.peeringCrushMandatoryMember = PGPool.noItem
            $0.minSize = UInt8(clamping: minSize)
        }
        ifKept { [service] in
            monMaps.pending.stretchMarkedDownMonitors.removeAll()
            service.proposeTogether(with: monMaps)
        }
    }

    func onRestart() { seenDigest = nil }
}
