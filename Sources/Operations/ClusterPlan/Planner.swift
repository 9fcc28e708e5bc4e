import CephCluster
import CephCommands
import CephEncoding
import CephPlacement
import Monitor

/// Runs a plan's steps on a sandboxed monitor, and assesses the cluster's state after each of them.
package struct Planner {
    private let source: PlanSource
    private let sandbox: MonitorSandbox
    private let before: SandboxState
    private var runner: CommandRunner
    private var assessment: RiskAssessment
    private var steps: [PlanStep] = []
    private var unplannedIndex: Int?
    private var notes: [String] = []
    /// The OSDs that commands have created. Each boots once it has a CRUSH location.
    private var newOSDs: Set<Int32> = []

    private lazy var hosts = Result { try source.daemonHosts() }

    /// The PG mappings that the steps of a plan may take together, which is about a minute of CPU time.
    private static let mappingBudget = 5_000_000

    /// - Throws: ``PlanError``, or the errors of a corrupt store.
    package static func plan(_ request: PlanRequest, on source: PlanSource) throws -> PlanReport {
        var planner = try Planner(source)
        try planner.run(request)
        return try planner.report(gate: request.gate)
    }

    private init(_ source: PlanSource) throws {
        self.source = source
        do {
            sandbox = try MonitorSandbox(on: source.store, for: source)
        } catch MonitorSandbox.Failure.invalidOption(let name, let value) {
            throw PlanError(
                usage:
                    "invalid --\(name)=\(value): the cluster's release does not accept this option or value")
        }
        before = sandbox.state
        runner = CommandRunner(source, sandbox)
        assessment = RiskAssessment(from: before, source)
    }

    private var hardware: HardwareEvents { HardwareEvents(sandbox: sandbox) }
    private var firstUnplanned: String? { unplannedIndex.map { steps[$0].title } }
    private var hasStopped: Bool { steps.last.map { $0.verdict.isRefusal || $0.verdict == .notRun } ?? false }

    private mutating func run(_ request: PlanRequest) throws {
        let pgs = before.osdMap.pools.reduce(1) { $0 + Int($1.value.pgNum) }
        let isLong = request.commands.count > Self.mappingBudget / pgs
        var previous: [String] = []
        for command in request.commands {
            // Scripts of balancers have thousands of similar lines.
            let family = Array(command.words.prefix { $0.allSatisfy { $0.isLetter || $0 == "-" } })
            let isGrouped = isLong && family == previous && command.kind == .ceph
            if isGrouped {
                assessment.noteGap(
                    "the PGs within each series of similar commands: the plan is too long; split it")
            }
            try assessLastStep(withPlacement: !isGrouped)
            previous = family
            let map = sandbox.osdMap
            steps.append(hasStopped ? runner.notRun(command) : try run(command))
            if unplannedIndex == nil, steps.last?.verdict == .unsupported { unplannedIndex = steps.count - 1 }
            if command.isAcknowledged { notes.append("Lines marked 'plan: harmless' are taken on trust.") }

            assessment.noteStep(from: map, to: sandbox.osdMap)
        }
        guard let first = request.failures.first else { return }
        try assessLastStep(withPlacement: true)
        let command = PlannedCommand(
            .event(.fail(first)), request.failures.flatMap { ["--fail", $0.type, $0.name] })
        assessment.noteStep(from: sandbox.osdMap, to: sandbox.osdMap)
        steps.append(
            hasStopped
                ? PlanStep(command, .notRun) : PlanStep(command, .simulated, try fail(request.failures)))
    }

    private mutating func assessLastStep(withPlacement: Bool) throws {
        guard let step = steps.last, [.accepted, .simulated, .notJudged].contains(step.verdict) else {
            return
        }
        try assessment.assess(
            sandbox, after: step.line.map { "line \($0)" } ?? "step \(steps.count)",
            withPlacement: withPlacement)
    }

    private mutating func run(_ command: PlannedCommand) throws -> PlanStep {
        switch command.kind {
        case .idle: return PlanStep(command, .skipped)
        case .shell:
            return PlanStep(command, .unsupported, "the line needs a shell; write out plain commands")
        case .unknownEvent:
            var step = PlanStep(
                command, .skipped,
                "unknown event; expected '# plan:' and then fail, start, add, harmless or 'wait until clean'")
            step.coverage = .notJudged
            return step
        case .event(let event): return PlanStep(command, .simulated, try simulate(event))
        case .ceph, .bare:
            let map = sandbox.osdMap
            let (step, accepted) = try runner.run(command, after: firstUnplanned)
            if let accepted {
                try assessment.noteCommand(accepted)
                try simulateDaemons(after: accepted, on: map)
            }
            return step
        }
    }

    /// New OSDs boot, and down OSDs that lose the protection of `noout` are marked out.
    private mutating func simulateDaemons(after command: CommandArguments, on old: OSDMap) throws {
        let map = sandbox.osdMap
        if ["osd new", "osd create"].contains(command.prefix) {
            newOSDs.formUnion(
                map.osdNumbers.filter {
                    map.exists($0) && !map.isDestroyed($0) && (!old.exists($0) || old.isDestroyed($0))
                })
        }
        let ready = newOSDs.filter(map.crush.isHeld)
        if !ready.isEmpty {
            try sandbox.boot(ready.sorted())
            newOSDs = newOSDs.filter { !sandbox.osdMap.isUp($0) }
        }
        let flags =
            command.prefix.hasPrefix("osd unset") ? try command.string("key") ?? command.string("flags") : nil
        if command.prefix == "osd rm-noout" || flags?.contains("noout") == true {
            try sandbox.markDownOSDsOut()
        }
    }

    private mutating func simulate(_ event: PlanEvent) throws -> String {
        switch event {
        case .fail(let target): return try fail([target])
        case .start(let target): return try start(target)
        case .add(let disks): return try hardware.add(disks)
        case .waitUntilClean:
            try sandbox.markDownOSDsOut()
            return try assessment.waitUntilClean(sandbox.osdMap).map { "never ends: \($0)" } ?? ""
        }
    }

    private mutating func fail(_ targets: [PlanEvent.Target]) throws -> String {
        var daemons: Set<AuthEntityName> = []
        for target in targets.map(hardware.normalized) {
            let affected = try hardware.affected(by: target, hosts.get())
            daemons.formUnion(affected.daemons)
            if !affected.unlocated.isEmpty {
                assessment.noteGap(
                    "whether \(target.type) \(target.name) runs \(abbreviated(affected.unlocated)): the location is unknown"
                )
            }
            if target.type != "osd" {
                notes.append(
                    "Not modelled: clients, and gateways such as RGW and NFS, that run on a failed host.")
            }
        }
        let osds = hardware.osds(among: daemons)
        assessment.noteUndetectedFailure(
            of: osds.filter { sandbox.osdMap.isUp($0) && !sandbox.mayMarkDown($0) })
        assessment.note(daemons, areRunning: false)
        return try hardware.fail(osds)
            + daemons.filter { $0.type != .osd }.map { ", \($0) down" }.sorted().joined()
    }

    private mutating func start(_ target: PlanEvent.Target) throws -> String {
        let daemons = try hardware.affected(by: hardware.normalized(target), hosts.get()).daemons
        assessment.note(daemons, areRunning: true)
        let (osds, old) = (hardware.osds(among: daemons), before.osdMap)
        // An OSD that was down while its neighbors ran has a fault that a reboot does not fix.
        return try hardware.start(
            osds.contains(where: old.isUp) ? osds.filter { old.isUp($0) || !old.exists($0) } : osds)
    }

    private mutating func report(gate: Severity?) throws -> PlanReport {
        let after = sandbox.state
        var report = PlanReport(
            fsid: before.monMap.fsid, epoch: before.osdMap.epoch, steps: steps, gate: gate)
        try assessment.finish(sandbox, into: &report)
        report.changes = MapChange.all(from: before, to: after, configKeys: try sandbox.changedConfigKeys())
        var seen: Set<String> = []
        report.notes = (source.notes + runner.notes + notes + (report.movement?.notes ?? [])).filter {
            seen.insert($0).inserted
        }
        return report
    }
}
