import ArgumentParser
import CephCluster
import CephCommon
import CephEncoding
import CephPlacement
import ClusterRecovery
import Consensus
import FoundationEssentials
import MonitorStore
import StoreCheck
import StoreContents
import SystemSupport

/// `compare`
struct Compare: ConfiguredCommand {
    static let configuration = CommandConfiguration(
        commandName: "compare", abstract: "Compares stores and recommends the best one to recover from.",
        usage: "monstore-tool STORE compare STORE …",
        discussion: """
            Use it on the stores, copies and backups of a cluster whose monitors are stopped or lost. STATE \
            is the verdict of 'check', and a store with an error, a recorded gap or a pending sync is never recommended. The \
            ACCEPTED column shows a Paxos version that the monitor accepted but did not commit. Other \
            monitors may have committed it, and a monitor that starts alone commits it.
            """)

    @OptionGroup var settings: StoreSettings
    @Argument(help: "monitor data directories or backups", completion: .directory) var stores: [String]
    @OptionGroup var format: FormatOption

    func run() throws {
        let opener = SourceOpener(.standard(settings), scratch: .temporary())
        defer { withExtendedLifetime(opener) {} }
        var sources: [StoreSource] = []
        var failure: StoreError?
        var skipped: [String] = []
        for path in stores {
            do {
                sources.append(try opener.source(at: path))
            } catch let error as StoreError {
                // One unreadable store must not prevent comparing the others.
                Terminal.note("skipped: \(error)")
                failure = failure ?? error
                skipped.append(path)
            }
        }
        if let failure, sources.isEmpty { throw failure }
        let ranking = StoreRanking(sources)
        var output = Output()
        if let style = format.style {
            try FormatOption.write(style, to: &output) { formatter in
                formatter.object("compare") { Self.dump(ranking, skipped: skipped, to: &$0) }
            }
        } else {
            try Self.write(ranking, to: &output)
            for path in skipped { try output.line("\(path) could not be read, and may be newer") }
        }
        try output.finish()
    }

    private static func dump(_ ranking: StoreRanking, skipped: [String], to formatter: inout CephFormatter) {
        formatter.array("stores") { list in
            for entry in ranking.entries {
                list.object("store") { item in
                    item.string("path", entry.source.name)
                    item.int("last_committed", entry.profile.lastCommitted)
                    if let version = entry.profile.uncommitted { item.int("uncommitted", version) }
                    if let time = entry.profile.lastChange { item.stream("last_change", time) }
                    item.int("osdmap", entry.profile.osdMap?.epoch ?? 0)
                    item.int("monmap", entry.profile.monMap?.epoch ?? 0)
                    if let version = ranking.divergence(of: entry) { item.int("differs_at", version) }
                    if let first = ranking.contrasts.first(where: { $0.other.source === entry.source })?.first
                    {
                        let (own, best) = (StoreInventory(entry.source), StoreInventory(first.source))
                        item.strings("only_here", each: "item", own.items(notIn: best))
                        item.strings("only_in_first", each: "item", best.items(notIn: own))
                    }
                    item.strings("faults", each: "fault", entry.source.report?.faults.map(\.summary) ?? [])
                }
            }
        }
        if !skipped.isEmpty { formatter.strings("unreadable", each: "path", skipped) }
        formatter.string("advice", ranking.advice)
    }

    private static func write(_ ranking: StoreRanking, to output: inout Output) throws {
        var rows = [["STORE", "COMMITTED", "ACCEPTED", "LAST CHANGE", "OSDMAP", "STATE"]]
        for entry in ranking.entries {
            let profile = entry.profile
            var state = [entry.condition]
            if let version = ranking.divergence(of: entry) { state.append("diverged at version \(version)") }
            rows.append([
                entry.source.name, "\(profile.lastCommitted)", profile.uncommitted.map { "\($0)" } ?? "",
                profile.lastChange?.toTheSecond ?? "?", profile.osdMap.map { "\($0.epoch)" } ?? "?",
                state.joined(separator: ", "),
            ])
        }
        try output.table(rows, alignment: [.left, .right, .right, .left, .right, .left])
        try output.line("")
        for source in ranking.entries.map(\.source) {
            guard let report = source.report, !report.isClean else { continue }
            for line in report.brief(of: source.name) { try output.line(line) }
        }
        if ranking.clusters.count > 1 {
            try output.line("clusters: \(ranking.clusters.map(\.description).joined(separator: ", "))")
        }
        let views = ranking.memberships
        for view in views {
            try output.line(
                "members: \(view.members)"
                    + (views.count > 1 ? "  according to \(view.stores.joined(separator: ", "))" : ""))
        }
        for (first, other) in ranking.contrasts {
            for line in StoreInventory.contrast(first.source, other.source) { try output.line(line) }
        }
        try output.line(ranking.advice)
    }
}
