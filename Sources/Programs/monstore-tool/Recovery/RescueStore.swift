import ArgumentParser
import CephCluster
import CephEncoding
import CephPlacement
import ClusterRecovery
import MonitorStore
import SystemSupport
import ToolAdvice

/// `rescue`
struct RescueStore: ConfiguredCommand {
    static let configuration = CommandConfiguration(
        commandName: "rescue",
        abstract:
            "Builds a new store from OSDs and old stores, after the loss of all monitors. 'recover' automates this.",
        usage:
            "monstore-tool NEW rescue --osd-maps DIR … [--old STORE …] [--keyrings DIR …] [--members NAME=ADDRESS …]",
        discussion: """
            OSDs have the newest osdmaps. Only monitor stores have the cephx keys, the configuration, the disk keys of \
            encrypted OSDs and the FSMap, so pass every remaining store and backup, however old or corrupt. Each part is \
            taken from its newest intact version. The inputs are not changed.

            Prints what was found and what is missing, then writes NEW, a data directory for one monitor. Other monitors \
            can join it with empty data directories.
            """)

    @OptionGroup var settings: StoreSettings
    @Argument(help: "the new data directory, such as /var/lib/ceph/mon/ceph-a", completion: .directory)
    var path: String
    @Option(
        parsing: .upToNextOption,
        help: ArgumentHelp(
            "data directories of stopped OSDs, or stores that ceph-objectstore-tool --op update-mon-db has filled",
            valueName: "dir")
    )
    var osdMaps: [String] = []
    @Option(
        parsing: .upToNextOption,
        help: ArgumentHelp("monitor data directories, backups or archives", valueName: "store"))
    var old: [String] = []
    @Option(
        parsing: .upToNextOption,
        help: ArgumentHelp("keyrings, or directories that contain keyrings", valueName: "path"))
    var keyrings: [String] = []
    @Option(
        parsing: .upToNextOption,
        help:
            "the new monitors, as NAME, or NAME=ADDRESS if no old store has the address (default: the monitor that NEW is named after)"
    )
    var members: [String] = []
    @OptionGroup var choice: SideChoice
    @Flag(help: "only show what would be recovered and what is missing") var dryRun = false
    @Flag(help: "do not ask for confirmation if newer osdmaps may exist") var yes = false
    @Option(
        name: .customLong("for"),
        help: ArgumentHelp(
            "the deployment to print next steps for (default: detected from NEW)", valueName: "deployment"))
    var deployment: Deployment?

    func validate() throws {
        guard !osdMaps.isEmpty || !old.isEmpty else {
            throw ValidationError(
                "nothing to recover from: pass --osd-maps /var/lib/ceph/osd/ceph-*, and --old with the old monitors' data directories"
            )
        }
    }

    func run() throws {
        let target = RecoveryTarget(path: path).path
        try Self.requireEmpty(target)
        let context = RecoveryContext.standard(settings)
        let sources = try openSources(for: target, context)
        let plan = try RescuePlan(sources, members: members, dataDirectory: target)
        defer { withExtendedLifetime(plan) {} }
        let rescue = plan.rescue
        var output = Output()
        try plan.write(to: &output)
        guard !dryRun else {
            try output.line("\nnothing written (--dry-run)")
            return try output.finish()
        }
        try output.flush()
        if plan.mayLosePools, !yes {
            switch Confirmation.ask("Continue without the missing OSDs' maps?") {
            // A script continues: the store goes into an empty directory, and no monitor is started on it.
            case .given, .notAsked: break
            case .declined: throw ToolError(.refused, "nothing written: not confirmed")
            }
        }
        try output.line("\nwriting \(target)")
        try output.flush()
        try NewDataDirectory(plan, context: context).create(at: target, engine: context.newEngine ?? .rocksdb)
        try output.line(
            "done: wrote a store for \(rescue.monMap.ranks.map { "mon.\($0)" }.joined(separator: ", ")) of cluster \(rescue.osdMap.fsid)"
        )
        if plan.hasNewAdminKey { try output.line(RescuePlan.newAdminKeyNotice(in: target)) }
        try writeSteps(rescue, target, to: &output)
        try output.finish()
    }

    private func openSources(for target: String, _ context: RecoveryContext) throws -> RecoverySources {
        let opener = SourceOpener(context, scratch: ScratchDirectory(beside: target))
        defer { withExtendedLifetime(opener) {} }
        do {
            return try RecoverySources(
                osdMaps: osdMaps, old: old, keyrings: keyrings, side: choice.chosen, opener: opener)
        } catch let unchosen as UnchosenSides {
            throw try choice.offer(unchosen.sides, members: members) { _ in (target, []) }
        }
    }

    private static func requireEmpty(_ target: String) throws {
        guard
            !FileSystem.exists(target)
                || (try? FileSystem.names(in: target))?.allSatisfy({
                    $0 == "lost+found"
                }) == true
        else {
            throw ToolError(
                .usage,
                "cannot create a store in \(target): the directory is not empty; move its contents to another directory "
                    + "and pass that with --old, or use `\(ToolCommand.recover)`")
        }
    }

    private func writeSteps(_ rescue: Rescue, _ target: String, to output: inout Output) throws {
        let map = rescue.monMap
        let own = Deployment.member(ofDirectory: target, in: map) ?? map.ranks.first ?? "NAME"
        try output.line("\nnext:")
        let deployment = deployment ?? Deployment(dataDirectory: target)
        var steps =
            [deployment.chownCommand(for: target)].compactMap(\.self)
            + deployment.rescueSteps(rescue, startOf: own)
        let others = map.ranks.filter { $0 != own }
        if !others.isEmpty {
            steps.insert(
                "copy \(target) to the hosts of \(others.joined(separator: ", ")), before any monitor starts",
                at: 0)
        }
        steps.append("once `ceph -s` works, work through the list 'missing or changed' above")
        steps += rescue.suspendedStretchMode?.steps ?? []
        for (number, step) in steps.enumerated() { try output.line("  \(number + 1). \(step)") }
        try output.line(
            "Never start an old monitor on its old store again. Redeploying it with an empty data directory is safe."
        )
    }
}
