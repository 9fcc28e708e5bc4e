import CephCluster
import CephCommands
import CephEncoding
import CephPlacement
import Monitor

/// Collects the risks of a plan: those of its end state, and those that exist only between two steps.
struct RiskAssessment {
    private let before: SandboxState
    private let source: PlanSource
    private let usage: ClusterUsage
    private var data: DataLocation
    private var stopped: Set<AuthEntityName> = []
    private var markedDown: Set<Int32> = []
    /// The risks of commands and events that the maps do not show.
    private var direct: [PlanRisk?] = []
    private var intermediate: [PlanRisk] = []
    /// The checks that lacked information.
    private var gaps: Set<String> = []
    private var tracker: MovementTracker

    init(from before: SandboxState, _ source: PlanSource) {
        (self.before, self.source) = (before, source)
        usage = ClusterUsage(of: before.osdMap, statistics: source.statistics, digest: before.digest)
        data = DataLocation(before.osdMap, usage)
        tracker = MovementTracker(from: before.osdMap, usage)
    }

    // MARK: Steps

    mutating func noteStep(from old: OSDMap, to new: OSDMap) { data.noteStep(from: old, to: new) }

    mutating func note(_ daemons: Set<AuthEntityName>, areRunning: Bool) {
        if areRunning { stopped.subtract(daemons) } else { stopped.formUnion(daemons) }
    }

    mutating func noteGap(_ text: String) { gaps.insert(text) }

    mutating func noteUndetectedFailure(of osds: [Int32]) {
        direct.append(
            PlanRisk(
                .outage, "OSD_STAYS_UP", osds.map { "osd.\($0)" }, "failed OSD",
                "kept up by nodown or mon_osd_min_up_ratio"))
    }

    mutating func noteCommand(_ command: CommandArguments) throws {
        if command.prefix == "osd down" {
            markedDown.formUnion(try command.strings("ids").compactMap { Int32($0.trimmingPrefix("osd.")) })
        }
        direct.append(try RemovalRisks.risk(of: command, in: before.osdMap, usage))
    }

    /// - Returns: the reason why the wait never ends, if there is one.
    mutating func waitUntilClean(_ map: OSDMap) throws -> String? {
        if usage.hasStuckPGs || usage.basis == .unknown {
            gaps.insert("whether a wait ends: PGs may be down, incomplete or stale, or have unfound objects")
        }
        let limit = FullRatios(map, before.options).backfillFull
        let isTooFull = try tracker.movement(to: map).osds.contains {
            $0.isUp && $0.netGain > 0 && limit > 0 && $0.fill?.after ?? 0 > limit
        }
        let obstacle = isTooFull ? "OSDs reach the backfillfull ratio" : try data.recover(to: map)
        if obstacle != nil { gaps.insert("the steps after a wait that never ends") }

        direct.append(
            obstacle.map {
                PlanRisk(severity: .degraded, code: "NEVER_CLEAN", message: "the wait never ends: \($0)")
            })
        return obstacle
    }

    /// Assesses the state between two steps. Notices, such as a flag that is set for a while, count only at the end.
    mutating func assess(_ sandbox: MonitorSandbox, after step: String, withPlacement: Bool) throws {
        for var risk in try risks(in: sandbox, withPlacement: withPlacement) where risk.severity > .notice {
            guard !intermediate.contains(where: { $0.covers(risk) }) else { continue }
            risk.onlyAfter = step
            intermediate.removeAll(where: risk.covers)
            intermediate.append(risk)
        }
    }

    mutating func finish(_ sandbox: MonitorSandbox, into report: inout PlanReport) throws {
        let (last, after) = (try risks(in: sandbox, withPlacement: true), sandbox.state)
        let all =
            last + direct.compactMap(\.self)
            + intermediate.filter { risk in !last.contains { $0.covers(risk) } }
        report.risks = all.sorted { $0.weight > $1.weight }
        report.gaps = gaps.sorted()
        report.mappedPGs = tracker.mappedPGs
        report.clearedChecks = HealthChanges(from: before.health, to: after.health).cleared
        if after.osdMap.epoch != before.osdMap.epoch {
            report.movement = try tracker.movement(to: after.osdMap)
        }
        let isFull = after.osdMap.pools.contains { !$0.value.flags.isDisjoint(with: [.full, .eio]) }
        report.mayBeBlockedAlready =
            after.osdMap.flags.contains(.pauseWrite) || !data.areAllPGsActive || isFull
            || after.fsMap.filesystems.contains {
                $0.value.mdsMap.isDegraded && before.fsMap.filesystems[$0.key]?.mdsMap.isDegraded == true
            }
    }

    // MARK: Checks

    private mutating func risks(in sandbox: MonitorSandbox, withPlacement: Bool) throws -> [PlanRisk] {
        let after = sandbox.state
        var risks = withPlacement ? try placementRisks(after) : []
        let pools = PoolRisks(before: before.osdMap, after: after.osdMap, usage, fsMap: before.fsMap)
        let access = AccessRisks(
            before: before, after: after, clients: source.clients, hasKeys: source.missing[.keys] == nil)
        let monitors = MonitorRisks(
            before: before, after: after, quorum: source.quorum, stopped: stopped.ids(of: .mon))
        let hasDownPGs = risks.contains { $0.code == "PG_DOWN" }
        risks +=
            RemovalRisks(
                before: before, after: after, configKeys: try sandbox.changedConfigKeys(), usage: usage,
                data: data, hasDownPGs: hasDownPGs
            ).all
        risks +=
            pools.all + monitors.all
            + FilesystemRisks(before: before, after: after, stopped: stopped.ids(of: .mds)).all + access.all
        risks +=
            DaemonRisks(before: before, after: after, stoppedManagers: stopped.ids(of: .mgr)).all
            + HealthChanges(from: before.health, to: after.health).raised
        gaps.formUnion(pools.gaps + access.gaps + monitors.gaps)
        return risks
    }

    private mutating func placementRisks(_ after: SandboxState) throws -> [PlanRisk] {
        guard before.osdMap.epoch != after.osdMap.epoch || after.pgLimit != before.pgLimit else { return [] }
        let total = try tracker.movement(to: after.osdMap)
        var problems = total.problems
        if !data.isInitial {
            problems = problems.filter { if case .sharedDomain = $0.key { true } else { false } }
            problems.merge(try data.movement(to: after.osdMap).problems) { $0.union($1) }
        }
        let placement = PlacementRisks(
            movement: total, problems: problems, before: before, after: after, usage: usage,
            markedDown: markedDown.filter { !stopped.contains(AuthEntityName(.osd, "\($0)")) })
        gaps.formUnion(placement.gaps)
        return placement.all + CrushRisks(before: before.osdMap, after: after.osdMap).all
    }
}
