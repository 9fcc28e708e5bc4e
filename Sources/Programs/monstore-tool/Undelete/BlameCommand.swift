import ArgumentParser
import CephCommon
import ClusterRecovery
import StoreAnalysis
import SystemSupport

/// `blame`
struct BlameCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "blame",
        abstract: "Shows who last changed an object: the command, the entity and its address.",
        usage: "monstore-tool PATH blame WHAT NAME [PART]",
        discussion: """
            monstore-tool PATH blame pool rbd size
            monstore-tool PATH blame pool rbd            each setting with its last change
            monstore-tool PATH blame config osd debug_ms
            monstore-tool PATH blame auth client.nova
            monstore-tool PATH blame flag noout

            Other objects: config-key KEY, rule NAME, crush, profile NAME, osd N, fs NAME [SETTING] and module NAME. A command \
            is named if it finished when the object changed and its arguments match the change. Monitors do not log the arguments of \
            'config set' and 'config-key set', so only their sender is known. A time with '~' is estimated from nearby commits.
            """)

    @OptionGroup var store: StoreArgument
    @Argument(help: "pool rbd size, config osd debug_ms, auth client.nova, …") var what: [String]
    @OptionGroup var format: FormatOption

    private func blame(_ subject: BlameSubject, _ scratch: ScratchDirectory) throws -> Blame {
        if store.isArchive {
            // The Paxos log repeats the other prefixes, and no command causes statistics.
            let (archive, state) = try ArchiveOptions.state(of: store.path)
            let (reader, order) = try archive.ancestry(
                of: state, without: [StorePrefix.paxos, StorePrefix.mgrStat]
            ) {
                Terminal.note("\($0); changes in the unreadable part are not considered")
            }
            return try Blame(subject, in: reader, order: order)
        }
        let (reader, warning) = try store.openSalvaging(scratch)
        if let warning { Terminal.note(warning) }
        return try Blame(subject, in: reader)
    }

    func run() throws {
        let subject: BlameSubject
        do {
            subject = try BlameSubject(what)
        } catch {
            throw ToolError(status: 64, description: error.description)
        }
        let scratch = ScratchDirectory.temporary()
        defer { withExtendedLifetime(scratch) {} }
        let changes = try blame(subject, scratch).changes()
        guard !changes.isEmpty else {
            let part = subject.part.map { " \($0)" } ?? ""
            throw ToolError.notFound("no version in the store has \(subject.title)\(part)")
        }
        var output = Output()
        if let style = format.style {
            try FormatOption.write(style, to: &output) { $0.dump("blame", each: "change", changes) }
        } else {
            // Consecutive changes by the same command share one attribution.
            for (index, change) in changes.enumerated() {
                if index == 0 || changes[index - 1].timeAndVersion != change.timeAndVersion
                    || changes[index - 1].verdict != change.verdict
                {
                    for line in change.culprits { try output.line(line) }
                    try output.line("  \(change.timeAndVersion)")
                }
                try output.line("  \(change.title)")
            }
        }
        try output.finish()
    }
}
