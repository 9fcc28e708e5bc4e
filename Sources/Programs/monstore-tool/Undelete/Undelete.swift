import ArgumentParser
import ByteText
import CephCommands
import CephCommon
import CephEncoding
import ClusterArchive
import ClusterRecovery
import StoreUndelete
import SystemSupport
import ToolAdvice

/// `undelete`
struct Undelete: StoreCommand {
    static let configuration = CommandConfiguration(
        commandName: "undelete",
        abstract: "Lists what was deleted or changed, and prints the 'ceph' commands that restore it.",
        usage: "monstore-tool PATH undelete [WHAT …] [--from OLD] [--run] [--yes]",
        discussion: """
            PATH is the current state. OLD is an older store or backup of the same cluster; 'monctl backup' makes one from \
            a running cluster. If PATH is a backup, take a new snapshot first: its earlier snapshots are then searched, \
            but only --from reverts a change. Without WHAT, this lists what can be restored:

              monstore-tool BACKUP undelete
              monstore-tool PATH undelete --from backup

            With WHAT, it prints the commands. Paste them, or use --run, which first shows what 'plan' predicts \
            and verifies the cluster's fsid:

              monstore-tool BACKUP undelete auth client.nova
              monstore-tool PATH undelete config osd.1 debug_ms --from backup --run
              monstore-tool PATH undelete config-key x/y --from backup
              monstore-tool PATH undelete crush --from backup
              monstore-tool PATH undelete pool rbd --from backup
              monstore-tool ARCHIVE undelete crush --from 'yesterday 18:00'

            Trailing words may be omitted: 'config osd.1' selects all options of osd.1. The list shows no secrets, but the \
            commands do. If a pool was removed, act immediately: OSDs are deleting its objects, and the output explains how to save the rest.
            """)

    @OptionGroup var operand: StoreOrBackup
    @Argument(help: "the object to restore, as the list names it") var what: [String] = []
    @Option(
        help: ArgumentHelp("an older store or backup, or a time in the archive or backup", valueName: "old"),
        completion: .file())
    var from: String?
    @Flag(name: .customLong("run"), help: "run the commands after a confirmation; stop at the first failure")
    var runsCommands = false
    @Flag(help: "with --run: skip the confirmation") var yes = false
    @OptionGroup var format: FormatOption

    func validate() throws {
        if runsCommands && what.isEmpty {
            throw ValidationError("--run requires WHAT, an object from the list")
        }
        if runsCommands && format.style != nil {
            throw ValidationError("--run cannot be combined with --format")
        }
        if yes && !runsCommands { throw ValidationError("--yes requires --run") }
    }

    func run() throws {
        let scratch = ScratchDirectory.temporary()
        defer { withExtendedLifetime(scratch) {} }
        let (now, warning) = try store.openSalvaging(scratch)
        if let warning { Terminal.note(warning) }
        guard (now as? BackupStore)?.gaps.isEmpty != false else {
            throw ToolError(
                .corrupt,
                "\(store.path) is corrupt, so the objects in its lost part would count as deleted; take a new snapshot, or choose another"
            )
        }
        let found = try EarlierState(from: from, store: store, scratch: scratch).find(what, missingFrom: now)
        let lost = found.lost
        let chosen = found.items
        guard !chosen.isEmpty || what.isEmpty else { throw noMatchError(lost) }
        let isList = Self.isList(what, matching: chosen)
        if runsCommands {
            guard !isList else {
                throw ValidationError(
                    "'\(what.joined(separator: " "))' matches several objects; name one from the list")
            }
            return try RestoreRun(chosen, scratch).run(
                on: lost.fsid, state: now, options: settings.general, asking: !yes)
        }
        var output = Output()
        if let style = format.style {
            try write(chosen, withCommands: !isList, style, to: &output)
        } else if isList || what.isEmpty {
            let width = min(48, chosen.map(\.title.count).max() ?? 0)
            for restorable in chosen {
                let title = restorable.title.leftAligned(width)
                try output.line(
                    "\(title)  \(restorable.isChanged ? "changed" : "gone   ")  \(restorable.summary)")
            }
            if chosen.isEmpty, lost.otherChanges.isEmpty, lost.problems.isEmpty {
                Terminal.hint(
                    "nothing was deleted or changed\(from == nil ? " up to the newest snapshot" : "")")
            }
        } else {
            try output.write(try RestoreFiles().text(of: chosen))
        }
        try output.finish()
        if what.isEmpty { noteOtherChanges(lost.otherChanges) }
    }

    /// A type without a name lists its objects, unless the type has a single unnamed object, such as `crush`.
    static func isList(_ words: [String], matching items: [RestorableItem]) -> Bool {
        words.count < 2 && items.contains { !$0.name.isEmpty }
    }

    private func noteOtherChanges(_ changes: [String]) {
        guard !changes.isEmpty else { return }
        let more = changes.count > 20 ? ["… and \(changes.count - 20) more; see 'history'"] : []
        Terminal.note(
            (["undelete cannot revert these changes:"] + changes.prefix(20) + more).joined(separator: "\n  "))
    }

    private func noMatchError(_ lost: RestorableItems) -> ToolError {
        let name = what.map(Escape.shellWord).joined(separator: " ")
        guard RestorableItem.Kind(rawValue: what[0]) != nil else {
            let kinds = RestorableItem.Kind.allCases.map(\.rawValue).joined(separator: ", ")
            return ToolError(.usage, "invalid object type '\(what[0])': expected one of \(kinds)")
        }
        let near =
            lost.all.map(\.title).filter { $0 != name }.suggestion(for: name).map { "; \($0)" }
            ?? ""
        noteOtherChanges(lost.otherChanges.filter { what.count < 2 || $0.contains(what[1]) })
        guard let from else {
            return ToolError(
                .refused,
                "nothing to restore: \(name) is still in \(store.path), or is in no earlier snapshot. If it was deleted since, take a new "
                    + "snapshot first; to revert a change, name the earlier time with --from\(near)")
        }
        return ToolError(
            .refused,
            "nothing to restore: \(name) has no change that undelete can revert, or did not exist in \(from)\(near)"
        )
    }

    private func write(
        _ restorables: [RestorableItem], withCommands: Bool, _ style: CephFormatter.Style,
        to output: inout Output
    ) throws {
        try FormatOption.write(style, to: &output) { formatter in
            try formatter.array("lost") { list in
                for restorable in restorables {
                    try list.object("thing") { object in
                        restorable.dump(to: &object)
                        if withCommands {
                            object.string("commands", try RestoreFiles().text(of: [restorable]))
                        }
                    }
                }
            }
        }
    }
}
