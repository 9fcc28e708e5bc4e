import ArgumentParser
import CephCommon
import ClusterArchive
import ClusterRecovery
import StoreBlame
import SystemSupport
import ToolAdvice

/// `blame`
struct BlameCommand: StoreCommand {
    static let configuration = CommandConfiguration(
        commandName: "blame",
        abstract: "Shows who changed an object: the commands, their entities and addresses.",
        usage: "monstore-tool PATH blame WHAT NAME [FIELD] [--last COUNT]",
        discussion: """
            monstore-tool PATH blame pool rbd size
            monstore-tool PATH blame pool rbd              every setting
            monstore-tool PATH blame osd 3 weight          the CRUSH weight
            monstore-tool PATH blame config debug_ms       in every section
            monstore-tool PATH blame config osd debug_ms
            monstore-tool PATH blame auth client.nova
            monstore-tool PATH blame flag noout

            Other objects: config SECTION, config-key KEY, rule NAME, crush, profile NAME, fs NAME [SETTING] and module NAME. \
            An OSD has the fields weight, location (its own bucket), class, reweight (0 when it is out), primary-affinity and exists.

            The last changes of each field are shown, newest first. If daemons made them all, the last change by a client \
            is added. A command \
            is named if it finished when the object changed and its arguments match the change. Monitors do not log the arguments of \
            'config set' and 'config-key set', so only their sender is known. A time with '~' is estimated from nearby commits.
            """)

    @OptionGroup var operand: StoreOrBackup
    @Argument(help: "pool rbd size, config osd debug_ms, auth client.nova, …") var what: [String]
    @Option(help: ArgumentHelp("show this many changes of each field", valueName: "count")) var last = 3
    @OptionGroup var format: FormatOption

    func validate() throws {
        guard last > 0 else { throw ValidationError("--last takes a number from 1") }
    }

    private func blame(_ subject: BlameSubject, _ scratch: ScratchDirectory) throws -> Blame {
        if store.isArchive {
            // The Paxos log repeats the other prefixes, and no command causes statistics.
            let (archive, state) = try settings.archives.state(of: store.path)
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
            throw ToolError(.usage, error.description)
        }
        let scratch = ScratchDirectory.temporary()
        defer { withExtendedLifetime(scratch) {} }
        let (changes, omitted) = try blame(subject, scratch).changes(last: last)
        guard !changes.isEmpty else {
            let part = subject.part.map { " \($0)" } ?? ""
            let limit = subject.kind == .configKey ? "; config-keys have versions only since Ceph 16.2" : ""
            throw ToolError(.refused, "no version in the store has \(subject.title)\(part)\(limit)")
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
        if omitted > 0 { Terminal.note("earlier changes not shown: \(omitted); raise --last to see them") }
    }
}
