import ArgumentParser
import CephCluster
import CephCommon
import CephEncoding
import ClusterArchive
import MonitorStore
import StoreHistory
import SystemSupport

/// `history`: the changes of the cluster.
struct History: StoreCommand {
    static let configuration = CommandConfiguration(
        commandName: "history", abstract: "Lists the cluster's changes in chronological order.",
        discussion: """
            The changes come from the versions that the store still has. A time with '~' is estimated from nearby commits. \
            Keys are never shown, and config-key values only by their size. PG states (--service mgrstat) and commands \
            (--audit, --who) are listed only on request.

            Each line names the Paxos version that committed the change, if the log still has it. To see its transaction:
            monstore-tool PATH dump-paxos --start N --end N --decode

            --who prints one line per command, with the Paxos version of its audit line. Two identical commands of one \
            session can share a line if one has changed nothing. A change that is 'not logged as finished' may have failed, \
            had no effect, or been run by the manager, or that line was lost in a restart. 'blame' finds the \
            commands that changed one object.
            """)

    @OptionGroup var operand: StoreOrBackup
    @Option(
        name: .long, parsing: .singleValue,
        help: "only this service; may be repeated: \(StoreHistory.services.joined(separator: ", "))")
    var service: [String] = []
    @Option(
        help: ArgumentHelp(
            "start at this time (2026-11-21, 2026-11-21T08:50:03+0100; UTC without an offset), or this long before the newest change (30m, 1h, 2d)",
            valueName: "time")
    )
    var since: String?
    @Option(name: [.long, .customLong("to")], help: ArgumentHelp("stop at this time", valueName: "time"))
    var until: String?
    @Option(
        help:
            "only cluster log lines of at least this level: debug, info, sec, warn, error (default: info; debug with --audit or --who)"
    )
    var level: String?
    @Flag(help: "include the lines of the audit log, as they were written") var audit = false
    @Option(help: "only changes to this pool") var pool: String?
    @Option(
        help: ArgumentHelp(
            "only commands from this entity, such as client.nova, and changes to its key", valueName: "entity"
        )) var who: String?
    @Option(help: ArgumentHelp("start at this version of the selected service", valueName: "version"))
    var fromVersion: UInt64?
    @Option(
        help: ArgumentHelp(
            "the same as --since; a plain number is the same as --from-version", valueName: "time"))
    var from: String?
    @OptionGroup var format: FormatOption

    private var firstVersion: UInt64? { fromVersion ?? from.flatMap { UInt64($0) } }
    private var firstTime: String? { firstVersion == nil ? since ?? from : nil }

    func validate() throws {
        for name in service where !StoreHistory.services.contains(name) {
            throw ValidationError(
                "invalid --service '\(name)': expected one of \(StoreHistory.services.joined(separator: ", "))"
            )
        }
        if firstVersion != nil && Set(service).count != 1 {
            throw ValidationError(
                "a start version requires exactly one --service, because each service has its own versions")
        }
        if [from != nil, since != nil, fromVersion != nil].count(where: \.self) > 1 {
            throw ValidationError("--from, --since and --from-version cannot be combined")
        }
        for time in [firstTime, until].compactMap(\.self) where HistoryTime(time) == nil {
            throw ValidationError(
                "invalid time '\(time)': expected one such as 2026-11-21, 2026-11-21T08:50:03+0100 or 1h30m")
        }
        if let level, ClogType(level: level) == nil {
            throw ValidationError("invalid --level '\(level)': expected debug, info, sec, warn or error")
        }
    }

    func run() throws {
        var output = Output()
        if let style = format.style {
            var formatter = CephFormatter.strict(style)
            try formatter.array("history") { list in
                try forEachEvent { event in
                    list.dump("event", event)
                    try output.write(list.drain())
                }
            }
            try output.write(formatter.drain())
            if style != .jsonPretty { try output.line("") }
        } else {
            try forEachEvent { try output.line($0.description) }
        }
        try output.finish()
    }

    /// Calls `emit` with each event to print, and says so if there is none.
    private func forEachEvent(_ emit: (HistoryEvent) throws -> Void) throws {
        var isEmpty = true
        var merger = who != nil && !audit ? CommandMerger() : nil
        try forEachSelectedEvent { event in
            isEmpty = false
            try merger?.add(event, emit: emit) ?? emit(event)
        }
        try merger?.finish(emit: emit)
        if isEmpty { Terminal.note("no change in the history of \(store.path) matches the selection") }
    }

    private func forEachSelectedEvent(_ emit: (HistoryEvent) throws -> Void) throws {
        func body(_ event: HistoryEvent) throws {
            let ofPool = pool.map { event.about(pool: $0) } ?? event
            if let wanted = who.map({ ofPool?.about(entity: $0) }) ?? ofPool { try emit(wanted) }
        }
        let services = service.isEmpty ? StoreHistory.usualServices : service
        // Read commands are audited at the debug level.
        let hasAudit = audit || who != nil
        let log = LogChoice(
            hasAudit: hasAudit, level: level.flatMap { ClogType(level: $0) } ?? (hasAudit ? .debug : .info))
        let (since, until) = (firstTime.flatMap(HistoryTime.init), until.flatMap(HistoryTime.init))
        if store.isArchive {
            let archive = try settings.archives.archive(store.path)
            let atTime = try settings.archives.time(in: store.path)
            if let atTime { try settings.archives.warnIfAfterEnd(atTime, of: archive) }
            let range = HistoryRange(since: since, until: until, last: try atTime ?? archive.lastCommit?.time)
            let warn = { (text: String) in Terminal.note(text) }
            return try ArchiveHistory(archive, services: services, log: log)
                .forEach(since: range.since, until: range.end, warn: warn) { event in
                    if let atTime, let time = event.time, time > atTime { return }
                    if isWanted(event, range) { try body(event) }
                }
        }
        let reader = try store.openForReading()
        let range = HistoryRange(since: since, until: until, in: reader)
        try StoreHistory(reader: reader, services: services, log: log)
            .forEach(where: { isWanted($0, range) }, body)
    }

    private func isWanted(_ event: HistoryEvent, _ range: HistoryRange) -> Bool {
        if let firstVersion, event.version < firstVersion { return false }
        return range.includes(event)
    }
}
