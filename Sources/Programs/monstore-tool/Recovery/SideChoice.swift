import ArgumentParser
import ByteText
import CephCluster
import CephEncoding
import CephPlacement
import ClusterRecovery
import StoreContents
import SystemSupport
import ToolAdvice

/// The operator's choice among several clusters or histories.
struct SideChoice: ParsableArguments {
    @Option(
        help: ArgumentHelp(
            "if the sources have several clusters or histories, recover the one with this source",
            valueName: "source"))
    var side: [String] = []
    @Flag(
        help:
            "take the osdmap from the OSDs, and only the keys, options and file systems from the stores of the side"
    )
    var osdmapFromOsds = false

    var chosen: ChosenSide { ChosenSide(sources: side, takesOSDMapFromOSDs: osdmapFromOsds) }

    /// Prints each side with the command that recovers from it.
    /// - Parameters:
    ///   - included: the sources that the command line lacks so far.
    ///   - destination: returns the data directory for a side, and the options that the command lacks so far.
    /// - Returns: the error with which to stop.
    func offer(
        _ sides: [RecoverySide], members: [String], included: [String] = [],
        destination: (RecoverySide) -> (path: String, options: [String])
    ) throws -> ToolError {
        var output = Output()
        for (number, side) in sides.enumerated() {
            try output.line("side \(number + 1): cluster \(side.cluster?.description ?? "unknown")")
            for line in Self.sources(of: side) { try output.line("  \(line)") }
            try output.line("  only on this side: \(side.items(notIn: sides))")
            if !side.strayOSDs.isEmpty {
                try output.line(
                    "  keeps out: \(side.strayOSDs.sorted().map { "osd.\($0)" }.joined(separator: ", "))")
            }
            let (path, options) = destination(side)
            let monitors = Self.monitors(members, in: path, on: side, of: sides)
            let words = options + ["--members"] + monitors + side.selection.map { "--side=\($0)" }
            try output.line("  to recover from it: \(Self.command(adding: words, sources: included))")
            guard !side.strayOSDs.isEmpty, side.sideOfAllOSDs(among: sides) != nil else { continue }
            let withOSDs = Self.command(adding: words + ["--osdmap-from-osds"], sources: included)
            try output.line(
                "  or, if no OSD has ever followed this side, to keep its keys and options with the OSDs' osdmap: \(withOSDs)"
            )
        }
        try output.finish()
        let cause =
            side.isEmpty
            ? "the sources belong to \(Set(sides.compactMap(\.cluster)).count > 1 ? "several clusters" : "several histories")"
            : "--side \(side.joined(separator: ", ")) does not select exactly one side"
        return ToolError(.refused, "nothing written: \(cause); run the command of the side that you want")
    }

    private static func sources(of side: RecoverySide) -> [String] {
        let stores = side.entries.map { entry in
            "\(Escape.line(entry.source.name)): \(entry.condition); monitors \(entry.profile.members.joined(separator: ", ")); "
                + "osdmap e\(entry.profile.osdMap?.epoch ?? 0); last change \(entry.profile.lastChange?.toTheSecond ?? "unknown")"
        }
        let osds = Dictionary(grouping: side.osds, by: \.map.epoch).sorted { $0.key > $1.key }.map {
            epoch, osds in
            osds.map { "osd.\($0.osd)" }.joined(separator: ", ") + ": osdmap e\(epoch)"
        }
        let newest = side.newestMap.map { "newest osdmap: e\($0.epoch) of \($0.modified.toTheSecond)" }
        return stores + osds + [newest].compactMap(\.self)
    }

    /// The new monitors. One that the side's monmap lacks gets the address that it has on another side.
    private static func monitors(
        _ members: [String], in path: String, on side: RecoverySide, of sides: [RecoverySide]
    )
        -> [String]
    {
        let own = side.entries.compactMap(\.profile.monMap).max { $0.epoch < $1.epoch }
        let maps = sides.flatMap(\.entries).compactMap(\.profile.monMap)
        return RescuePlan.parse(members, dataDirectory: path).map { name, address in
            if let address { return "\(name)=\(address)" }
            guard own?.contains(name) != true else { return name }
            let known = maps.lazy.compactMap { $0.monitors[name]?.publicAddresses }.first
            return "\(name)=\(known?.description ?? "ADDRESS")"
        }
    }

    /// Returns this process's command line with more sources and options. The options replace an earlier --side and --members.
    static func command(adding options: [String], sources: [String] = []) -> String {
        let arguments = Invocation.arguments
        // The command for a dry run's side must still ask before it writes.
        let dropped =
            ["--osdmap-from-osds"] + (arguments.contains("--dry-run") ? ["--dry-run", "--yes"] : [])
        let replaced = ["--side", "--members"].filter { name in options.contains { $0.hasPrefix(name) } }
        var words: [String] = []
        var rest = arguments[...]
        while let word = rest.popFirst() {
            let name = String(word.prefix { $0 != "=" })
            if !replaced.contains(name) {
                if !dropped.contains(word) { words.append(word) }
            } else if name == "--members" {
                rest = rest.drop { !$0.hasPrefix("-") }
            } else if name == word {
                rest = rest.dropFirst()
            }
        }
        // After an option such as --hosts, a source would be one of its values.
        if let command = words.firstIndex(of: "recover") {
            words.insert(contentsOf: sources, at: command + 1)
        }
        return (words + options).map(Escape.shellWord).joined(separator: " ")
    }
}
