import ArgumentParser
import CephEncoding
import CephTypes
import FoundationEssentials
import Glibc
import MonitorStore
import StoreAnalysis

/// `recover`
struct Recover: ParsableCommand {
    static let configuration = CommandConfiguration(
        abstract:
            "Recovers from the loss of all monitors: finds what is left, shows a plan, and runs it.",
        usage: "monstore-tool recover [FILE …] [--hosts HOST …] [--dry-run] [--yes]",
        discussion: """
            Finds monitor stores, backups, archives, OSDs and keyrings on this host, in the standard locations of packages, \
            cephadm, Rook, Proxmox and MicroCeph. --hosts searches other hosts over ssh. You can also pass files of \
            'monstore-tool gather', mounted disks, copies of /var/lib/ceph, and backups. OSDs must be stopped, so that \
            their maps can be read.

            It shows what will be recovered and what is lost, and asks for confirmation. It then replaces the store, keeps \
            the old one, starts the monitor, and waits until it replies.
            """)

    @Argument(help: "files from other hosts, backups and archives", completion: .directory) var material:
        [String] =
            []
    @Option(
        parsing: .upToNextOption,
        help: ArgumentHelp("other hosts to search, as root or with sudo", valueName: "host"))
    var hosts: [String] = []
    @Option(help: ArgumentHelp("the ssh command, such as 'ssh -p 2222 -l admin'", valueName: "command"))
    var ssh = "ssh"
    @Option(help: ArgumentHelp("the monitor's data directory (default: this host's)", valueName: "dir"))
    var into: String?
    @Option(
        parsing: .upToNextOption, help: "the new monitors, as NAME or NAME=ADDRESS")
    var members: [String] = []
    @Option(
        help: ArgumentHelp(
            "this host's root directory, if it was booted from another disk", valueName: "dir"))
    var root = "/"
    @Flag(help: "only show the plan") var dryRun = false
    @Flag(help: "skip the confirmation") var yes = false
    @Flag(help: "with --yes: continue even if absent OSDs may have newer pools, which are then lost")
    var withoutNewerMaps = false
    @Option(
        help: ArgumentHelp(
            "the command that starts the monitor (default: by deployment)", valueName: "command"))
    var start: String?
    @Flag(help: "write the store, and start nothing") var noStart = false
    @Flag(help: "restore the old store, unless the new monitor has committed") var undo = false
    @Option(
        name: .customLong("for"),
        help: "systemd, cephadm, rook, proxmox or microceph (default: by the data directory)")
    var deployment: Deployment?

    mutating func run() throws {
        var found = HostSearch(root: root)
        let target = try chooseTarget(found)
        found.keepCluster(of: target)
        let place = MonitorPlace(path: target)
        if undo { return try place.putBack() }
        found.dropUnreadableArchives()

        let scratch = ScratchFolder("\(target).recover")
        defer { withExtendedLifetime(scratch) {} }
        var others = OtherHosts(scratch)
        for path in material { found.add(try search(path, &others)) }
        try refuseRunning(found, target)
        try ask(hosts, &others, &found, target)
        var plan = try makePlan(found, others, place, scratch)
        try show(plan, target)
        let unread = hostsLeft(plan)
        if !dryRun, !yes, !unread.isEmpty, Self.isWatched,
            try Terminal.confirms("Ask \(unread.joined(separator: ", ")) over ssh?")
        {
            hosts += unread
            try ask(unread, &others, &found, target)
            plan = try makePlan(found, others, place, scratch)
            try show(plan, target)
        }
        guard !dryRun else { return print("nothing changed (--dry-run)") }
        try waitForYes(plan.rescue)
        try carryOut(plan, place)
    }

    /// Adds what other hosts have.
    private func ask(
        _ hosts: [String], _ others: inout OtherHosts, _ found: inout HostSearch, _ target: String
    ) throws {
        for folder in try others.fetch(hosts, by: ssh) {
            var more = HostSearch(root: folder)
            more.keepCluster(of: target)
            more.dropUnreadableArchives()
            found.add(more)
        }
    }

    private struct Plan {
        let material: RescueMaterial
        let rescue: Rescue
        let hasNewAdministrator: Bool
        let monitor: RecoveredMonitor
    }

    private func makePlan(
        _ found: HostSearch, _ others: OtherHosts, _ place: MonitorPlace, _ scratch: ScratchFolder
    ) throws -> Plan {
        let material = try RescueMaterial(
            osdMaps: found.osds.map(\.path), old: found.stores + place.earlier, keyrings: found.keyrings,
            scratch: scratch, name: others.name)
        let (rescue, hasNewAdministrator) = try material.rescue(
            members: members, default: Deployment.member(ofFolder: place.path))
        let monitor = RecoveredMonitor(
            rescue, in: place.path, of: deployment ?? Deployment(dataFolder: place.path), start: start,
            isElsewhere: noStart || (root != "/" && start == nil))
        return Plan(
            material: material, rescue: rescue, hasNewAdministrator: hasNewAdministrator, monitor: monitor)
    }

    private func carryOut(_ plan: Plan, _ place: MonitorPlace) throws {
        let rescue = plan.rescue
        let folder = RescuedFolder(
            path: place.path,
            monitorKey: plan.material.monitorKey ?? RescueMaterial.newKey(rescue.kindOfNewKeys),
            keepsAdministratorKey: plan.hasNewAdministrator)
        let kept = try place.write(folder, rescue)
        print("\(place.path) has a new store" + (kept.map { "; the old one: \($0)" } ?? ""))
        if plan.hasNewAdministrator {
            print("client.admin has a new key: \(place.path)/ceph.client.admin.keyring")
        }
        try plan.monitor.run(rescue, in: place.path)
        showNext(plan.monitor.steps, rescue)
    }

    /// Hosts with OSDs whose maps are missing, and that were not asked yet.
    private func hostsLeft(_ plan: Plan) -> [String] {
        var own = utsname()
        uname(&own)
        let here = withUnsafeBytes(of: &own.nodename) { String(cephBytes: Array($0.prefix { $0 != 0 })) }
        return plan.rescue.hostsOfUnreadOSDs.filter { $0 != here && !hosts.contains($0) }
    }

    private static var isWatched: Bool { isatty(0) == 1 && Terminal.isInteractive }

    /// What is in a file or folder from another host.
    private func search(_ path: String, _ others: inout OtherHosts) throws -> HostSearch {
        let isPacked = OtherHosts.isPacked(path)
        var more = HostSearch(given: isPacked ? try others.unpack(path, from: path) : path)
        if isPacked { more.dropUnreadableArchives() }
        guard more.isEmpty else { return more }
        throw ToolError(
            status: 66, description: "\(path): neither a store, a backup, an OSD nor a keyring is in it")
    }

    /// The folder of the monitor that will run: of several, that with the newest store.
    private func chooseTarget(_ found: HostSearch) throws -> String {
        if let into { return into.count > 1 && into.hasSuffix("/") ? String(into.dropLast()) : into }
        if found.monitors.count == 1 { return found.monitors[0] }
        let scratch = ScratchFolder.temporary()
        defer { withExtendedLifetime(scratch) {} }
        let sources = found.monitors.compactMap {
            try? StoreArgument.source(at: $0, scratch: scratch.newPath())
        }
        // A copy beside it, like ceph-a.old, has the name of no member.
        let own = StoreRanking(sources).entries.first { entry in
            entry.profile.monMap.map { Deployment.member(ofFolder: entry.source.name, in: $0) != nil }
                ?? false
        }
        guard let own else {
            throw ToolError(
                status: 64,
                description:
                    "which monitor will it be? Give its data directory, and its address if that is new: "
                    + "--into /var/lib/ceph/mon/ceph-NAME --members NAME=ADDRESS")
        }
        return own.source.name
    }

    private func refuseRunning(_ found: HostSearch, _ target: String) throws {
        if let directory = try? MonitorDirectory(path: target),
            let holder = try StoreHolder.find(of: directory.database)
        {
            throw ToolError(
                status: 75,
                description:
                    "\(target) is open in \(holder). If `ceph -s` answers, nothing has to be recovered; else stop it first"
            )
        }
        if !withoutNewerMaps { try found.refuseRunningOSDs(deployment ?? Deployment(dataFolder: target)) }
    }

    private func show(_ plan: Plan, _ target: String) throws {
        var output = Output()
        let rescue = plan.rescue
        try rescue.describe(plan.material, to: &output)
        let names = rescue.monMap.ranks.map { "mon.\($0)" }.joined(separator: ", ")
        try output.line(
            "plan: \(names) \(rescue.monMap.count == 1 ? "alone is the monitor" : "are the monitors") of cluster \(rescue.osdMap.fsid), in "
                + "\(target). What is there now stays beside it")
        if let start = plan.monitor.start { try output.line("to start it:\n\(start)") }
        let unread = hostsLeft(plan)
        if !unread.isEmpty {
            try output.line(
                "OSDs whose maps are missing are on other hosts: --hosts \(unread.joined(separator: " ")) asks them"
            )
        }
        try output.finish()
    }

    private func waitForYes(_ rescue: Rescue) throws {
        if yes {
            guard !rescue.mayLosePools || withoutNewerMaps else {
                throw ToolError(
                    status: 1,
                    description:
                        "nothing written: newer pools may be lost. Give the maps of those OSDs, or add --without-newer-maps"
                )
            }
            return
        }
        guard isatty(0) == 1 else {
            throw ToolError(
                status: 1, description: "nothing written: stdin is not a terminal; pass --yes to continue")
        }
        guard try Terminal.confirms("The other monitors must never start again on their old stores. Go on?")
        else {
            throw ToolError(status: 1, description: "nothing written")
        }
    }

    private func showNext(_ steps: [String], _ rescue: Rescue) {
        var steps = steps
        if !rescue.losses.isEmpty { steps.append("go through the list of what is missing") }
        steps.append("add monitors until there are three, each with an empty data directory")
        print("\nnext:")
        for (number, step) in steps.enumerated() { print("  \(number + 1). \(step)") }
    }
}
