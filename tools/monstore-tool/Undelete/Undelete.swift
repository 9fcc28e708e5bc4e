import ArgumentParser
import CephTypes
import StoreAnalysis

/// `undelete`
struct Undelete: ParsableCommand {
    static let configuration = CommandConfiguration(
        abstract: "Lists what was deleted or changed, and prints the 'ceph' commands that restore it.",
        usage: "monstore-tool PATH undelete [WHAT …] --from OLD [--run] [--yes]",
        discussion: """
            PATH is the current state. OLD is an older store or backup of the same cluster; 'monctl backup' makes one from \
            a running cluster. Without WHAT, this lists what can be restored:

              monstore-tool PATH undelete --from backup

            With WHAT, it prints the commands. Paste them, or use --run, which first verifies the cluster's fsid:

              monstore-tool PATH undelete auth client.nova --from backup
              monstore-tool PATH undelete config osd.1 debug_ms --from backup --run
              monstore-tool PATH undelete config-key x/y --from backup
              monstore-tool PATH undelete crush --from backup
              monstore-tool PATH undelete pool rbd --from backup
              monstore-tool ARCHIVE undelete crush --from 'yesterday 18:00'

            Trailing words may be omitted: 'config osd.1' selects all options of osd.1. The list shows no secrets, but the \
            commands do. The objects of a removed pool are being deleted: the output says how to save the rest, and it is urgent.
            """)

    @OptionGroup var store: StoreArgument
    @Argument(help: "the object to restore, as the list names it") var what: [String] = []
    @Option(
        help: ArgumentHelp("an older store or backup, or a time in the archive", valueName: "old"),
        completion: .file())
    var from: String
    @Flag(name: .customLong("run"), help: "run the commands after a confirmation; stop at the first failure")
    var isToRun = false
    @Flag(help: "with --run: skip the confirmation") var yes = false
    @OptionGroup var format: FormatOption

    func validate() throws {
        if isToRun && what.isEmpty { throw ValidationError("--run requires WHAT, an object from the list") }
        if isToRun && format.style != nil { throw ValidationError("--run and --format exclude each other") }
        if yes && !isToRun { throw ValidationError("--yes requires --run") }
    }

    func run() throws {
        let scratch = ScratchFolder.temporary()
        defer { withExtendedLifetime(scratch) {} }
        let (before, oldDamage) = try FormerState.open(from, of: store, scratch)
        let (now, damage) = try store.openRemains(scratch)
        let lost = try LostThings(before: before, now: now)
        for problem in [oldDamage, damage].compactMap(\.self) + lost.problems { Terminal.note(problem) }
        let chosen = lost.named(what)
        guard !chosen.isEmpty || what.isEmpty else { throw notLost(lost) }
        // A kind alone means its list, unless there is only one thing of the kind.
        let isList = what.count < 2 && chosen.contains { !$0.name.isEmpty }
        if isToRun {
            guard !isList else {
                throw ValidationError(
                    "'\(what.joined(separator: " "))' matches several objects; name one from the list")
            }
            return try RestoreRun(chosen, scratch).run(on: lost.fsid, asking: !yes)
        }
        var output = Output()
        if let style = format.style {
            try write(chosen, withCommands: !isList, style, to: &output)
        } else if isList || what.isEmpty {
            let width = min(48, chosen.map(\.title.count).max() ?? 0)
            for thing in chosen {
                let title = thing.title.padding(to: width)
                try output.line("\(title)  \(thing.isChanged ? "changed" : "gone   ")  \(thing.summary)")
            }
            if chosen.isEmpty { Terminal.remark("nothing is gone or changed") }
        } else {
            try output.write(try RestoreFiles().text(of: chosen))
        }
        try output.finish()
    }

    private func notLost(_ lost: LostThings) -> ToolError {
        let name = what.map(ShellWord.quoted).joined(separator: " ")
        guard LostThing.Kind(rawValue: what[0]) != nil else {
            let kinds = LostThing.Kind.allCases.map(\.rawValue).joined(separator: ", ")
            return ToolError(status: 64, description: "'\(what[0])' is none of \(kinds)")
        }
        let near = lost.all.map(\.title).nearest(to: name).map { "; did you mean '\($0)'?" } ?? ""
        return .notFound("\(name) is as it was then, or was not there\(near)")
    }

    private func write(
        _ things: [LostThing], withCommands: Bool, _ style: CephFormatter.Style, to output: inout Output
    ) throws {
        try FormatOption.write(style, to: &output) { formatter in
            try formatter.array("lost") { list in
                for thing in things {
                    try list.object("thing") { object in
                        thing.dump(to: &object)
                        if withCommands { object.string("commands", try RestoreFiles().text(of: [thing])) }
                    }
                }
            }
        }
    }
}

extension String {
    fileprivate func padding(to width: Int) -> String {
        self + String(repeating: " ", count: Swift.max(0, width - count))
    }
}
