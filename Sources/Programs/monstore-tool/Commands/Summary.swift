import ArgumentParser
import ByteText
import CephCommon
import CephEncoding
import ClusterRecovery
import Consensus
import DatabaseReader
import MonitorStore
import StoreAnalysis
import SystemSupport

/// `summary`: the contents of a store, a row for each prefix.
struct Summary: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "summary", abstract: "Shows a store's cluster, last write and space usage.")

    @OptionGroup var store: StoreArgument
    @OptionGroup var format: FormatOption

    func run() throws {
        let scratch = ScratchDirectory.temporary()
        defer { withExtendedLifetime(scratch) {} }
        let (reader, warning) = try store.openSalvaging(scratch)
        let files = try StoreFiles(store, reader)
        let prefixes = try PrefixSummary.collect(from: reader)
        var output = Output()
        if let warning { Terminal.note(warning) }
        if let style = format.style {
            try FormatOption.write(style, to: &output) { formatter in
                formatter.object("summary") { Self.dump(files, reader, prefixes, to: &$0) }
            }
        } else {
            try Self.writeText(files, reader, prefixes, to: &output)
        }
        try output.finish()
    }

    private static func dump(
        _ files: StoreFiles, _ reader: any KeyValueReader, _ prefixes: [PrefixSummary],
        to formatter: inout CephFormatter
    ) {
        formatter.string("path", files.path)
        formatter.string("kv_backend", files.directory?.backend ?? "")
        formatter.string("min_mon_release", files.directory?.minMonRelease ?? "")
        formatter.object("database") { files.dump(to: &$0) }
        formatter.int("keys", prefixes.reduce(0) { $0 + $1.keys })
        formatter.int("bytes", prefixes.reduce(0) { $0 + $1.bytes })
        formatter.dump("prefixes", each: "prefix", prefixes)
        formatter.array("reasons") { list in
            for reason in growth(files, reader, prefixes).reasons {
                list.object("reason") {
                    $0.string("sentence", reason.sentence)
                    $0.string("advice", reason.advice)
                }
            }
        }
    }

    private static func writeText(
        _ files: StoreFiles, _ reader: any KeyValueReader, _ prefixes: [PrefixSummary],
        to output: inout Output
    ) throws {
        let path = files.path
        let bytes = prefixes.reduce(0) { $0 + $1.bytes }
        try writeIdentity(StoreProfile(reader), path: path, to: &output)
        if let release = files.directory?.minMonRelease {
            try output.line("requires   \(release) or later")
        }
        try output.line("on disk    \(CephUnits.bytes(files.bytes)), \(files.kind)")
        try output.line("live       \(prefixes.reduce(0) { $0 + $1.keys }) keys, \(CephUnits.bytes(bytes))")
        if let directory = files.directory, let holder = try StoreHolder.find(of: directory.database) {
            try output.line("in use by  \(holder)")
        }
        try output.line("next       monstore-tool \(Escape.shellWord(path)) check")
        try output.line("")
        let growth = growth(files, reader, prefixes)
        for reason in growth.reasons {
            try output.line("\(reason.sentence)")
            try output.line("  → \(reason.advice.replacing("PATH", with: Escape.shellWord(path)))")
        }
        if !growth.reasons.isEmpty { try output.line("") }
        let rows = prefixes.sorted { $0.bytes > $1.bytes }.map { $0.row(total: bytes) }
        try output.table([PrefixSummary.headings] + rows, alignment: PrefixSummary.alignment)
    }

    /// Prints the store's cluster, its monitors and the time of its last write.
    private static func writeIdentity(_ profile: StoreProfile, path: String, to output: inout Output) throws {
        let own = profile.monMap.flatMap { Deployment.member(ofDirectory: path, in: $0) }
        try output.line("store      \(path)" + (own.map { ", mon.\($0)" } ?? ""))
        if let map = profile.monMap {
            try output.line("cluster    \(map.fsid), \(map.minMonRelease.name)")
            try output.line("monitors   \(profile.members.joined(separator: ", "))")
        }
        if profile.hasUnfinishedSync {
            try output.line("state      unusable: its sync from another monitor did not finish")
        }
        var last = "Paxos version \(profile.lastCommitted)"
        if let time = profile.lastChange { last = "\(time.toTheSecond) UTC, " + last }
        if let version = profile.uncommitted {
            last += " (\(version) is accepted, and other monitors may have committed it)"
        }
        try output.line("last write \(last)")
    }

    private static func growth(
        _ files: StoreFiles, _ reader: any KeyValueReader, _ prefixes: [PrefixSummary]
    ) -> StoreGrowth {
        StoreGrowth(
            reader, sizes: Dictionary(prefixes.map { ($0.prefix, $0.bytes) }, uniquingKeysWith: +),
            onDisk: files.snapshot == nil ? 0 : files.bytes)
    }
}

/// One prefix's share of a store.
struct PrefixSummary: CephDumpable {
    let prefix: String
    var keys: UInt64 = 0
    /// The size of prefixes, keys and values, before compression.
    var bytes: UInt64 = 0
    var largestKey = ""
    var largestBytes: UInt64 = 0
    var firstCommitted: UInt64?
    var lastCommitted: UInt64?

    static func collect(from reader: any KeyValueReader) throws -> [PrefixSummary] {
        var summaries: [PrefixSummary] = []
        var current: [UInt8] = []
        try reader.forEach { prefix, key, value in
            if summaries.isEmpty || !prefix.elementsEqual(current) {
                current = Array(prefix)
                summaries.append(PrefixSummary(prefix: String(cephBytes: prefix)))
            }
            summaries[summaries.count - 1].add(key, value, prefixSize: prefix.count)
            return true
        }
        for index in summaries.indices {
            summaries[index].firstCommitted = try? reader.version(.firstCommitted(summaries[index].prefix))
            summaries[index].lastCommitted = try? reader.version(.lastCommitted(summaries[index].prefix))
        }
        return summaries
    }

    private mutating func add(_ key: UnsafeRawBufferPointer, _ value: UnsafeRawBufferPointer, prefixSize: Int)
    {
        keys += 1
        bytes += UInt64(prefixSize + 1 + key.count + value.count)
        if UInt64(value.count) > largestBytes || largestKey.isEmpty {
            largestBytes = UInt64(value.count)
            largestKey = String(cephBytes: key)
        }
    }

    func dump(to formatter: inout CephFormatter) {
        formatter.string("prefix", prefix)
        formatter.int("keys", keys)
        formatter.int("bytes", bytes)
        if let firstCommitted { formatter.int("first_committed", firstCommitted) }
        if let lastCommitted { formatter.int("last_committed", lastCommitted) }
        formatter.object("largest") {
            $0.string("key", largestKey)
            $0.int("bytes", largestBytes)
        }
    }

    static let headings = ["PREFIX", "KEYS", "BYTES", "SHARE", "", "VERSIONS", "LARGEST", "VALUE"]
    static let alignment: [TextTable.Alignment] = [
        .left, .right, .right, .right, .left, .left, .right, .left,
    ]

    func row(total: UInt64) -> [String] {
        let share = total == 0 ? 0 : Double(bytes) / Double(total)
        let versions =
            switch (firstCommitted, lastCommitted) {
            case (let first?, let last?): "\(first)…\(last)"
            case (nil, let last?): "…\(last)"
            default: ""
            }
        return [
            URLEscape.escape(prefix), "\(keys)", CephUnits.bytes(bytes),
            CephNumber.fixed(share * 100, precision: 1) + "%", Self.bar(share, width: 20), versions,
            CephUnits.bytes(largestBytes), URLEscape.escape(largestKey),
        ]
    }

    /// A fraction as a bar, with a precision of an eighth of a character.
    private static func bar(_ share: Double, width: Int) -> String {
        let eighths = Int((share * Double(width) * 8).rounded())
        let partial = ["", "▏", "▎", "▍", "▌", "▋", "▊", "▉"][eighths % 8]
        let drawn = String(repeating: "█", count: eighths / 8) + partial
        return drawn.isEmpty && share > 0 ? "▏" : drawn
    }
}
