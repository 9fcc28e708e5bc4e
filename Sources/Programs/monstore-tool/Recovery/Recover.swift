import ArgumentParser
import ByteText
import CephCluster
import CephEncoding
import CephPlacement
import ClusterRecovery
import StoreContents
import SystemSupport
import ToolAdvice

/// `recover`
struct Recover: ConfiguredCommand {
    static let configuration = CommandConfiguration(
        commandName: "recover",
        abstract:
            "Recovers from the loss of all monitors, using the remaining stores, backups and OSDs.",
        usage: "monstore-tool recover [FILE …] [--hosts HOST …] [--dry-run] [--yes]",
        discussion: """
            Reads this monitor's own store, and the OSDs and keyrings in the standard locations of packages, cephadm, Rook, \
            Proxmox and MicroCeph. OSDs must be stopped, so that their maps can be read. --hosts adds the monitors and OSDs \
            of other hosts over ssh. You can also pass backups, archives, files of 'monstore-tool gather', mounted disks, and \
            copies of /var/lib/ceph. Other stores and backups are only listed, with the command that includes them.

            It shows what will be recovered and what is lost, and asks for confirmation. It then replaces the store, keeps \
            the old one, starts the monitor, and waits until it replies.

            If the sources belong to several clusters or histories, it stops, and prints the command for each side.

            For an encrypted archive, pass --archive-key FILE.
            """)

    @OptionGroup var settings: StoreSettings
    @Argument(help: "files of 'gather', backups, archives, keyrings or directories", completion: .directory)
    var material: [String] = []
    @Option(
        parsing: .upToNextOption,
        help: ArgumentHelp("other hosts to search, as root or with sudo", valueName: "host"))
    var hosts: [String] = []
    @Option(help: ArgumentHelp("the ssh command, such as 'ssh -p 2222 -l admin'", valueName: "command"))
    var ssh = "ssh"
    @Option(
        help: ArgumentHelp(
            "the data directory to recover into (default: the local monitor with the newest store)",
            valueName: "dir"))
    var into: String?
    @Option(
        parsing: .upToNextOption,
        help: "the new monitors, as NAME or NAME=ADDRESS (default: the recovered monitor alone)")
    var members: [String] = []
    @Option(
        help: ArgumentHelp(
            "this host's root directory, if it was booted from another disk", valueName: "dir"))
    var root = "/"
    @OptionGroup var choice: SideChoice
    @Flag(help: "only show the plan") var dryRun = false
    @Flag(help: "skip the confirmation") var yes = false
    @Flag(
        help:
            "continue although the maps of some OSDs are missing; pools that only they know are deleted"
    )
    var withoutNewerMaps = false
    @Option(
        help: ArgumentHelp(
            "the command that starts the monitor (default: the deployment's command)", valueName: "command"))
    var start: String?
    @Flag(help: "write the store, but do not start the monitor") var noStart = false
    @Flag(help: "restore the old store, unless the new monitor has committed changes") var undo = false
    @Option(
        name: .customLong("for"),
        help: ArgumentHelp(
            "the deployment (default: detected from the data directory)", valueName: "deployment"))
    var deployment: Deployment?

    private var recoverySettings: Recovery.Settings {
        var settings = Recovery.Settings()
        settings.root = root
        settings.dataDirectory = into
        settings.members = members
        settings.side = choice.chosen
        settings.deployment = deployment
        settings.ssh = ssh
        settings.startCommand = start
        settings.startsMonitor = !noStart
        settings.allowsRunningOSDs = withoutNewerMaps
        return settings
    }

    func run() throws {
        if undo {
            return Terminal.print(
                "restored \(try makeRecovery().target.undo()) to its state before the recovery")
        }
        guard let monitor = try writeStore() else { return Terminal.print("nothing changed (--dry-run)") }
        do {
            try start(monitor)
        } catch {
            show(monitor.allSteps, of: monitor)
            throw error
        }
        show(monitor.steps, of: monitor)
    }

    /// The scratch copies are gone when this returns, so the monitor has their disk space.
    /// - Returns: nil for a dry run.
    private func writeStore() throws -> RecoveredMonitor? {
        let recovery = try makeRecovery()
        defer { withExtendedLifetime(recovery) {} }
        try recovery.collect(from: material, hosts: hosts)
        try offerUnreadSources(of: recovery)
        var plan = try showPlan(of: recovery)
        let unsearched = plan.unsearchedHosts
        if !dryRun, !yes, !unsearched.isEmpty,
            Confirmation.ask("Search \(unsearched.joined(separator: ", ")) over ssh?") == .given
        {
            try recovery.search(hosts: unsearched)
            try offerUnreadSources(of: recovery)
            plan = try showPlan(of: recovery)
        }
        guard !dryRun else {
            do { try recovery.requireNoQuorum(plan) } catch { Terminal.print("WARNING: \(error)") }
            return nil
        }
        try confirm(plan.contents)
        try recovery.requireNoQuorum(plan)
        try apply(plan, of: recovery)
        return plan.monitor
    }

    private func makeRecovery() throws -> Recovery {
        do {
            return try Recovery(recoverySettings, context: .standard(settings))
        } catch let unchosen as UnchosenCluster {
            for path in unchosen.dataDirectories {
                Terminal.print(
                    "to recover the cluster of \(path): \(SideChoice.command(adding: ["--into", path]))")
            }
            throw ToolError(
                .refused,
                "nothing written: this host has monitors of several clusters; run the command of one")
        }
    }

    /// The option for the hosts that the operator has agreed to search.
    private func addedHosts(of recovery: Recovery) -> [String] {
        let added = recovery.searchedHosts.filter { !hosts.contains($0) }
        return added.isEmpty ? [] : ["--hosts"] + added
    }

    /// Lists the sources that are not read. Only the operator can leave out one that may have the newest keys.
    private func offerUnreadSources(of recovery: Recovery) throws {
        let unread = recovery.unreadSources
        for source in unread {
            let command = SideChoice.command(
                adding: addedHosts(of: recovery), sources: recovery.includedSources + [source.name])
            let remark = source.mayBeNewer ? ", which may be NEWER than every store that is read" : ""
            Terminal.print("not read: \(Escape.line(source.name))\(remark)\n  to include it: \(command)")
        }
        for source in unread where source.mayBeNewer && !dryRun {
            guard !yes else {
                throw ToolError(
                    .refused,
                    "nothing written: \(source.name) may have newer keys and options; run the command that includes it"
                )
            }
            if Confirmation.ask("Include \(Escape.line(source.name))?") == .given { recovery.include(source) }
        }
    }

    private func makePlan(of recovery: Recovery) throws -> Recovery.Plan {
        do {
            return try recovery.makePlan()
        } catch let unchosen as UnchosenSides {
            throw try choice.offer(unchosen.sides, members: members, included: recovery.includedSources) {
                side in
                let local = side.entries.first { entry in
                    recovery.localMonitors.contains(entry.source.name)
                        && entry.profile.monMap.flatMap {
                            Deployment.member(ofDirectory: entry.source.name, in: $0)
                        } != nil
                }
                let path = into ?? local?.source.name ?? recovery.target.path
                return (path, addedHosts(of: recovery) + (into == nil ? ["--into", path] : []))
            }
        }
    }

    private func showPlan(of recovery: Recovery) throws -> Recovery.Plan {
        let plan = try makePlan(of: recovery)
        let rescue = plan.contents.rescue
        var output = Output()
        try plan.contents.write(to: &output)
        let names = rescue.monMap.ranks.map { "mon.\($0)" }.joined(separator: ", ")
        try output.line(
            "plan: write a new store in \(recovery.target.path), with \(names) as the only "
                + "\(rescue.monMap.count == 1 ? "monitor" : "monitors") of cluster \(rescue.osdMap.fsid). Any old store is kept"
        )
        if let command = plan.monitor.startCommand {
            try output.line("then start the monitor with:\n\(command)")
        } else if !rescue.keptOutOSDs.isEmpty {
            try output.line(
                "the monitor is not started, because that can start the OSDs that must be kept out")
        }
        if !plan.unsearchedHosts.isEmpty {
            try output.line(
                "OSDs whose maps are missing are on other hosts; to include them, pass --hosts "
                    + plan.unsearchedHosts.joined(separator: " "))
        }
        try output.finish()
        return plan
    }

    private func confirm(_ plan: RescuePlan) throws {
        func cancelled(_ cause: String) -> ToolError {
            ToolError(.refused, "nothing written: \(cause)")
        }
        if yes {
            guard plan.mayLosePools, !withoutNewerMaps else { return }
            throw cancelled(
                "OSDs whose maps are missing may have newer pools, which would be lost; include those OSDs with --hosts or "
                    + "'gather', or pass --without-newer-maps to accept the loss")
        }
        switch Confirmation.ask(
            "After this, the other monitors must never start on their old stores. Continue?")
        {
        case .given: return
        case .declined: throw cancelled("not confirmed")
        case .notAsked: throw cancelled("stdin is not a terminal; pass --yes to continue")
        }
    }

    private func apply(_ plan: Recovery.Plan, of recovery: Recovery) throws {
        let path = recovery.target.path
        let kept = try recovery.apply(plan)
        Terminal.print(
            "wrote a new store in \(path)" + (kept.map { "; the old store is kept at \($0)" } ?? ""))
        if plan.contents.hasNewAdminKey { Terminal.print(RescuePlan.newAdminKeyNotice(in: path)) }
    }

    private func start(_ monitor: RecoveredMonitor) throws {
        guard monitor.startCommand != nil else { return }
        Terminal.print("starting mon.\(monitor.name)")
        try monitor.start()
        Terminal.print(
            "mon.\(monitor.name) has a quorum. Until a manager and the OSDs run, `ceph -s` shows their state from before the outage"
        )
    }

    private func show(_ steps: [String], of monitor: RecoveredMonitor) {
        Terminal.print("\nnext:")
        for caution in monitor.cautions { Terminal.print("  \(caution)") }
        for (number, step) in steps.enumerated() { Terminal.print("  \(number + 1). \(step)") }
    }
}
