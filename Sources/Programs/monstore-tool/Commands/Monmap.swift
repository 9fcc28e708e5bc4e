import ArgumentParser
import ByteText
import CephCluster
import CephEncoding
import CephTypes
import ClusterRecovery
import DatabaseReader
import FoundationEssentials
import MonitorStore
import StoreCheck
import StoreContents
import StoreEditing
import SystemSupport
import ToolAdvice

/// `monmap`
struct Monmap: StoreWritingCommand {
    static let configuration = CommandConfiguration(
        commandName: "monmap",
        abstract: "Shows the monmap of a store, or edits it while the monitor is stopped.",
        discussion: """
            After a permanent loss of quorum, --only NAME turns one surviving monitor into a \
            single-monitor cluster. It then serves clients, and new monitors can join. If several \
            monitors remain, make the same change in each of their stores.

            If the cluster kept running after this store was last written, OSDs will delete the pools \
            created since. If an OSD on this host has a newer osdmap, or is stopped and has one of another \
            history, the command requires confirmation or --yes. Otherwise it asks only on a terminal.

            An edit checks the store first. Errors and recorded gaps require confirmation or --yes, and a \
            store with a pending sync is refused.

            The old database is kept next to the new one, and --undo restores it byte for byte.
            """)

    @OptionGroup var operand: StoreOrBackup
    @Option(help: ArgumentHelp("keep only these monitors", valueName: "a,b"))
    var only: String?
    @Option(help: ArgumentHelp("remove these monitors", valueName: "a,b"))
    var remove: String?
    @Option(
        help: ArgumentHelp(
            "add a monitor; ports are optional", valueName: "name=addr"))
    var add: [String] = []
    @Option(
        help: ArgumentHelp(
            "change a monitor's address; it keeps its ports unless you give new ones", valueName: "name=addr")
    )
    var move: [String] = []
    @Flag(help: "restore the database from before the last change") var undo = false
    @Flag(help: "show the change without making it") var dryRun = false
    @Flag(help: "continue even if this store is outdated or 'check' finds defects, and data is lost")
    var yes = false
    @Option(
        name: .customLong("for"),
        help: ArgumentHelp(
            "the deployment to print next steps for (default: detected from PATH)", valueName: "deployment"))
    var deployment: Deployment?
    @OptionGroup var format: FormatOption

    var recordsLosses: Bool { true }

    func validate() throws {
        let hasChange = only != nil || remove != nil || !add.isEmpty || !move.isEmpty
        if undo, hasChange || dryRun {
            throw ValidationError("--undo cannot be combined with a change or with --dry-run")
        }
    }

    func run() throws {
        if try store.isBackup && !undo && makeChange().isEmpty {
            return try show(StoredMonMap(in: store.openForReading()))
        }
        let directory = try store.directory
        if undo { return try restore(directory) }
        let change = try makeChange()
        let stored = try StoredMonMap(in: SnapshotStore(path: directory.database))
        if change.isEmpty { return try show(stored) }
        try SnapshotStore(path: directory.database).requireKnownRelease(named: store.path)
        let new = try change.apply(to: stored.map)
        let report = try reportCondition(directory)
        // The removed monitors may have committed versions that this store lacks.
        let editor = MonMapEditor(directory)
        let former = try editor.lastMembers(before: stored.map)
        let isAlone = former.ranks.filter(new.contains).count < former.majority
        let age = try isAlone ? reportAge(directory) : nil
        try describe(stored.map, new)
        guard !dryRun else { return Terminal.print("nothing changed (--dry-run)") }
        guard
            report.isComplete || yes
                || Confirmation.ask("Use this store in spite of these findings?") == .given
        else {
            throw ToolError(
                .corrupt,
                "nothing changed: \(store.path) may lack data; use another monitor's store or `\(ToolCommand.recover)`, "
                    + "or pass --yes to accept the findings")
        }
        try age?.requireConfirmation(unless: yes, asksIfUnknown: true)
        let kept = try editor.write(new, over: stored, options: settings.options, name: store.path)
        Terminal.print("monmap updated; old database kept at \(kept)")
        Terminal.print("to undo: \(ToolCommand.undoMonMap.on(store.path))")
        try printSteps(stored.map, new, directory)
    }

    /// Checks the store, and prints the findings. A pending sync would discard the edit together with all data.
    private func reportCondition(_ directory: MonitorDirectory) throws -> CheckReport {
        let report = try CheckReport(of: directory)
        if !report.isClean { report.brief(of: store.path).forEach { Terminal.note($0) } }
        guard let sync = report.pendingSync else { return report }
        throw ToolError(
            .corrupt,
            "cannot edit the monmap of \(store.path): \(sync.sentence), and a monitor clears such a store at "
                + "startup; use another monitor's store, or `\(ToolCommand.recover)`")
    }

    /// Prints the age of the store. If an outdated store runs alone, OSDs delete the pools that it lacks.
    private func reportAge(_ directory: MonitorDirectory) throws -> StoreAge {
        let snapshot = try SnapshotStore(path: directory.database)
        let profile = StoreProfile(snapshot)
        let now = UTime.now.seconds
        let last = profile.lastChange.map { time in
            let minutes = (now > time.seconds ? now - time.seconds : 0) / 60
            let age =
                minutes < 120
                ? "\(minutes) minutes" : minutes < 2880 ? "\(minutes / 60) hours" : "\(minutes / 1440) days"
            return "\(time.toTheSecond) UTC, \(age) ago"
        }
        let age = StoreAge(of: snapshot) { Terminal.note($0) }
        let meaning =
            switch age {
            case .old(let evidence):
                "The store is OUTDATED: \(evidence). OSDs will DELETE the pools created since"
            case .unknown:
                "If the cluster kept running after that, OSDs will DELETE the pools created "
                    + "since; in that case use `\(ToolCommand.recover)`"
            }
        var output = Output()
        try output.line(
            "last change in this store: \(last ?? "unknown"), osdmap "
                + "e\(profile.osdMap?.epoch ?? 0). \(meaning)"
        )
        try output.finish()
        return age
    }

    private func makeChange() throws -> MonMapChange {
        func names(_ list: String) -> [String] { list.split(separator: ",").map(String.init) }
        func pairs(_ option: String, _ words: [String]) throws -> [(name: String, address: String)] {
            try words.map { word in
                guard let equals = word.firstIndex(of: "="), equals != word.startIndex else {
                    throw ValidationError(
                        "invalid --\(option) '\(word)': expected NAME=ADDRESS, such as b=10.0.0.7")
                }
                return (String(word[..<equals]), String(word[word.index(after: equals)...]))
            }
        }
        var change = MonMapChange()
        change.only = only.map(names)
        change.removed = remove.map(names) ?? []
        change.moved = try pairs("move", move)
        change.added = try pairs("add", add)
        return change
    }

    private func show(_ stored: StoredMonMap) throws {
        var output = Output()
        if let style = format.style {
            try FormatOption.write(style, to: &output) { formatter in
                formatter.object("monmap") { stored.map.dump(to: &$0) }
            }
        } else {
            try output.write(stored.map.text(at: stored.map.encodingLevel))
            if stored.hasUnfinishedSync {
                try output.line("(the store's sync from another monitor did not finish)")
            }
        }
        try output.finish()
    }

    /// Prints the change for each monitor, and the new quorum size.
    private func describe(_ old: MonMap, _ new: MonMap) throws {
        var rows: [[String]] = []
        for name in old.ranks + new.ranks.filter({ !old.contains($0) }) {
            let (before, after) = (old.monitors[name]?.publicAddresses, new.monitors[name]?.publicAddresses)
            let what = after == nil ? "remove" : before == nil ? "add" : before == after ? "keep" : "move"
            let addresses =
                before == after || before == nil || after == nil
                ? "\(after ?? before ?? EntityAddressVector())"
                : "\(before ?? EntityAddressVector()) → \(after ?? EntityAddressVector())"
            rows.append(["mon.\(name)", what, addresses])
        }
        var output = Output()
        try output.table(rows)
        try output.line(
            "quorum requires \(new.majority) of \(new.count) monitors (was \(old.majority) of "
                + "\(old.count))")
        if old.stretchModeEnabled, !new.stretchModeEnabled {
            try output.line(
                "the monitors leave stretch mode; see 'Stretch clusters' in docs/operating/monitors-are-dead.md"
            )
        }
        try output.finish()
    }

    private func printSteps(_ old: MonMap, _ new: MonMap, _ directory: MonitorDirectory) throws {
        let dataDirectory = directory.path ?? store.path
        let member =
            Deployment.member(ofDirectory: dataDirectory, in: new) ?? (new.count == 1 ? new.ranks.first : nil)
        let isMoved = new.ranks.contains { name in
            old.contains(name) && old.monitors[name]?.publicAddresses != new.monitors[name]?.publicAddresses
        }
        Terminal.print("\nnext:")
        let others = new.ranks.filter { $0 != member && old.contains($0) }
        let gone = old.ranks.filter { !new.contains($0) }
        var steps = (deployment ?? Deployment(dataDirectory: dataDirectory))
            .steps(startOf: member ?? "NAME", new, isMoved: isMoved, retiring: gone)
        if isMoved { steps += try networkSteps(SnapshotStore(path: directory.database)) }
        if !others.isEmpty {
            steps.insert(
                "with all monitors stopped, make the same change in the stores of "
                    + "\(others.joined(separator: " and "))",
                at: 0)
        }
        if old.stretchModeEnabled,
            let osdMap = try StoreProfile(SnapshotStore(path: directory.database)).osdMap
        {
            steps += SuspendedStretchMode(new, osdMap)?.steps ?? []
        }
        for (number, step) in steps.enumerated() { Terminal.print("  \(number + 1). \(step)") }
        if !gone.isEmpty {
            Terminal.print(
                "Never start \(gone.joined(separator: " or ")) again with the old store: "
                    + (gone.count >= old.majority
                        ? "the removed monitors could form a second quorum for the same OSDs."
                        : "it still has the old monmap.")
                    + " Redeploying with an empty data directory is safe.")
        }
        if deployment == nil {
            Terminal.print("(for other deployments, pass --for cephadm, rook, proxmox or microceph)")
        }
    }

    /// No OSD starts on a host that has no address in these networks.
    private func networkSteps(_ store: SnapshotStore) throws -> [String] {
        try store.keys(of: StorePrefix.configKeys).filter { $0.hasPrefix(ConfigMap.keyPrefix) }.compactMap {
            key in
            let (who, name) = ConfigMap.parseKey(String(key.dropFirst(ConfigMap.keyPrefix.count)))
            guard ["public_network", "cluster_network"].contains(name),
                let value = try store.value(of: StoreKey(StorePrefix.configKeys, key))
            else { return nil }
            return
                "\(name) is still \(value.cephText); if that has changed, OSDs start only after: ceph config set \(Escape.shellWord(who)) \(name) SUBNET"
        }
    }

    /// Stops an undo that would roll back osdmaps which OSDs may already have received.
    private func refuseOlderMaps(_ kept: String, _ directory: MonitorDirectory) throws {
        func newest(_ path: String) -> UInt64? {
            do { return try SnapshotStore(path: path).version(.lastCommitted(StorePrefix.osdMap)) } catch {
                Terminal.note("cannot check whether the undo rolls back osdmaps: \(error)")
                return nil
            }
        }
        guard let old = newest(kept), let new = newest(directory.database), old < new else { return }
        let evidence = "the monitor has since committed osdmap e\(new), and the old database ends at e\(old)"
        try StoreAge.old(evidence).requireConfirmation(unless: yes, asksIfUnknown: false)
    }

    private func restore(_ directory: MonitorDirectory) throws {
        let editor = MonMapEditor(directory)
        guard let kept = editor.databasesBeforeEdits.last else {
            throw ToolError(
                .refused,
                "nothing to undo: no database from before a monmap change exists next to "
                    + "\(directory.database)")
        }
        try refuseOlderMaps(kept, directory)
        let replaced = try editor.restore(kept)
        Terminal.print("restored \(directory.database) to its state before the last monmap change")
        if let replaced {
            Terminal.print("the replaced database has later writes, so it is kept at \(replaced)")
        }
    }
}
