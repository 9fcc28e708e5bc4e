import ArgumentParser
import ByteText
import CephCommon
import ClusterArchive
import StoreContents
import SystemSupport
import ToolAdvice

/// `snapshots`
struct Snapshots: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "snapshots", abstract: "Lists the snapshots of a backup, and verifies their checksums.",
        discussion: """
            It needs no key. Run 'check' on a snapshot to examine its contents too.

            Exit status: 0 no snapshot is corrupt, 65 otherwise.
            """)

    @Argument(help: "a backup of 'monctl backup' or of ceph-mon", completion: .file()) var path: String
    @OptionGroup var format: FormatOption

    private struct Row {
        let snapshot: SnapshotSeries.Snapshot
        let isIntact: Bool

        var state: String { isIntact ? "intact" : "corrupt" }
        var version: UInt64? { snapshot.label.flatMap { $0.isFinal ? $0.version : nil } }
    }

    func run() throws {
        let series = try SnapshotSeries(reading: path)
        guard !series.snapshots.isEmpty else {
            throw ToolError(
                .noInput, "\(path) is not a backup; pass the file that '\(ToolCommand.backup) --to' writes")
        }
        let rows = series.snapshots.map { Row(snapshot: $0, isIntact: $0.isIntact) }
        var output = Output()
        if let style = format.style {
            try FormatOption.write(style, to: &output) { Self.dump(rows, to: &$0) }
        } else {
            let cells = rows.map {
                [
                    $0.snapshot.time.toTheSecond, $0.version.map { "\($0)" } ?? "-", $0.state,
                    Escape.line($0.snapshot.path),
                ]
            }
            try output.table([["TIME (UTC)", "PAXOS VERSION", "STATE", "FILE"]] + cells)
        }
        try output.finish()
        guard series.current != nil else {
            throw ToolError(.corrupt, "\(path) itself is missing, or is no backup any more")
        }
        if !rows.allSatisfy(\.isIntact) { throw ExitCode(65) }
    }

    private static func dump(_ rows: [Row], to formatter: inout CephFormatter) {
        formatter.array("snapshots") { list in
            for row in rows {
                list.object("snapshot") { fields in
                    fields.string("path", row.snapshot.path)
                    fields.stream("time", row.snapshot.time)
                    if let version = row.version {
                        fields.int("paxos_version", version)
                    } else {
                        fields.null("paxos_version")
                    }
                    fields.string("state", row.state)
                }
            }
        }
    }
}
