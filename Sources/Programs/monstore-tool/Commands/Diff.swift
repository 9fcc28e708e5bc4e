import ArgumentParser
import CephCommon
import CephEncoding
import ClusterArchive
import MonitorStore
import StoreContents
import StoreHistory
import ToolAdvice

/// `diff`: two versions of a map, field by field.
struct Diff: StoreCommand {
    static let configuration = CommandConfiguration(
        commandName: "diff", abstract: "Compares two versions of a map, field by field.",
        usage:
            "monstore-tool PATH diff MAP OLD NEW [--format FORMAT]\nmonstore-tool ARCHIVE diff MAP --from TIME [--to TIME]",
        discussion: """
            The fields are those of Ceph's JSON dump of the map. 'path: old → new' is a changed field, '+ path: value' an \
            added one, and '- path' a removed one. If the store has no full map for a version, it is rebuilt from an \
            earlier full map and the incrementals.
            """)

    @OptionGroup var operand: StoreOrBackup
    @Argument(help: "\(MapVersions.maps.joined(separator: ", ")); crushmap uses osdmap epochs")
    var map: String
    @Argument(help: "the older version") var old: UInt64?
    @Argument(help: "the newer version") var new: UInt64?
    @Option(
        help: ArgumentHelp(
            "for an archive, the time of the older version, such as 'yesterday 18:00'", valueName: "time"))
    var from: String?
    @Option(
        help: ArgumentHelp(
            "for an archive, the time of the newer version (default: the newest)", valueName: "time")) var to:
        String?
    @OptionGroup var format: FormatOption

    func validate() throws {
        guard MapVersions.maps.contains(map) else {
            throw ValidationError(
                "invalid map '\(map)': expected one of \(MapVersions.maps.joined(separator: ", "))")
        }
        for time in [from, to].compactMap(\.self) where HistoryTime(time) == nil {
            throw ValidationError(
                "invalid time '\(time)': expected one such as '2026-11-21 08:50', 'yesterday 18:00' or 1h30m")
        }
        guard from != nil ? old == nil : old != nil && new != nil && to == nil else {
            throw ValidationError("expected either two versions or --from TIME")
        }
    }

    func run() throws {
        let differences = ValueDifference.all(from: try older(), to: try newer())
        var output = Output()
        if let style = format.style {
            try FormatOption.write(style, to: &output) { $0.dump("diff", each: "difference", differences) }
        } else {
            for difference in differences { try output.line(difference.description) }
        }
        try output.finish()
    }

    private func older() throws -> ValueTree {
        if let from { return try tree(at: from) }
        return try tree(old ?? 0, in: MapVersions(reader: store.openForReading()))
    }

    private func newer() throws -> ValueTree {
        if from != nil { return try tree(at: to) }
        return try tree(new ?? 0, in: MapVersions(reader: store.openForReading()))
    }

    /// Returns the map at a time in the archive or backup; nil selects the newest.
    private func tree(at time: String?) throws -> ValueTree {
        guard store.isBackup else {
            throw ValidationError(
                "--from requires an archive or a backup, and \(store.path) is neither; pass two versions instead"
            )
        }
        let reader = try store.state(at: time)
        let service = map == "crushmap" ? "osdmap" : map
        return try tree(reader.version(.lastCommitted(service)) ?? 0, in: MapVersions(reader: reader))
    }

    private func tree(_ version: UInt64, in versions: MapVersions) throws -> ValueTree {
        do {
            return ValueTree(of: ComparedMap(try versions.map(map, version: version)), release: .newest)
        } catch let error as MapVersionError {
            throw ToolError(.refused, error.description)
        }
    }
}
