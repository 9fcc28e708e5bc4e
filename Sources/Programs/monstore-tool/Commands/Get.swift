import ArgumentParser
import CephCommon
import CephEncoding
import CephPlacement
import FoundationEssentials
import MonitorStore
import NIOCore
import SystemSupport
import ToolAdvice

/// `get MAP` of ceph-monstore-tool, and `get PREFIX KEY [out FILE]` of ceph-kvstore-tool.
struct Get: StoreCommand {
    static let configuration = CommandConfiguration(
        commandName: "get",
        abstract: "Prints a map (monmap, osdmap, mdsmap, mgr, crushmap, pgmap) or the value of a key.",
        usage: """
            monstore-tool PATH get MAP [--version N] [--out FILE] [--readable | --decode | -f json]
            monstore-tool PATH get PREFIX KEY [--decode] [out FILE]
            monstore-tool PATH get PREFIX/KEY [--decode] [out FILE]
            """,
        discussion: """
            monstore-tool PATH get osdmap --version 12 --readable   the full map
            monstore-tool PATH get osdmap/12 --decode               the changes of epoch 12

            'dump-keys' lists the keys, and 'dump-paxos osdmap/12' shows the Paxos version that wrote one.
            """)

    @OptionGroup var operand: StoreOrBackup
    @Argument(help: "a map name; or a prefix and a key, optionally with 'out FILE' to save the value")
    var words: [String]
    @Option(name: .shortAndLong, help: "version of the map (default: last committed)")
    var version: UInt64?
    @Option(name: .shortAndLong, help: "file to write to (default: standard output)")
    var out: String?
    @Flag(help: "show the value as a decoded record, as 'dump --decode' does") var decode = false
    @Flag(
        name: .shortAndLong,
        help: "print the map as text, as Ceph's tools do, or the key's value as a decoded record")
    var readable = false
    @OptionGroup var format: FormatOption

    /// Whether the arguments end with `out FILE`.
    private var hasOutWords: Bool { words.count > 2 && words[words.count - 2] == "out" }
    private var mapStyle: CephFormatter.Style? { format.style ?? (decode ? .jsonPretty : nil) }

    func validate() throws {
        switch words.count {
        case 1, 2: break
        case 3 where hasOutWords && words[0].contains("/"): break
        case 4 where hasOutWords: break
        case 3 where words[2] == "out": throw ValidationError("output path not specified")
        default: throw ValidationError("unrecognized subcmd '\(words.dropFirst(2).first ?? "")'")
        }
        if words.count == 1 && words[0].isEmpty {
            throw ValidationError("missing map name: expected monmap, osdmap, crushmap, mdsmap or mgr")
        }
    }

    func run() throws {
        let reader = try store.openForReading()
        let names = words.dropLast(hasOutWords ? 2 : 0)
        let selection = try KeySelection(
            prefix: names.first, key: names.dropFirst().first, in: reader, settings)
        guard let key = selection.single else {
            return try getMap(selection.prefix ?? words[0], from: reader)
        }
        guard version == nil else {
            throw ValidationError("--version selects a version of a map, and cannot be combined with a key")
        }
        if decode, let style = format.style {
            try dump(selection, from: reader, style)
        } else {
            try getKey(key.prefix, key.key, out: hasOutWords ? words.last : out, from: reader)
        }
    }

    /// Writes a key as one element of the list of `dump --decode`.
    private func dump(
        _ selection: KeySelection, from reader: any KeyValueReader, _ style: CephFormatter.Style
    )
        throws
    {
        let listing = KeyListing(reader: reader, selection: selection, fields: [.value, .record])
        let isFound = try selection.forEach(in: reader) { prefix, key, value in
            var output = try Output(path: hasOutWords ? words.last : out)
            try FormatOption.write(style, to: &output) { formatter in
                formatter.object("key") { listing.dump(prefix, key, value, to: &$0) }
            }
            try output.finish()
        }
        if !isFound { try selection.reportEmpty(selection.explainAbsence(in: reader)) }
    }

    private func getMap(_ name: String, from reader: any KeyValueReader) throws {
        if name == "pgmap" { return try getStatistics(from: reader) }
        let service = name == "crushmap" ? "osdmap" : name
        guard let version = try version ?? reader.version(.lastCommitted(service)) else {
            throw ToolError(
                .refused,
                "no map named \(name) in the store; expected monmap, osdmap, crushmap, mdsmap, "
                    + "pgmap or mgr. To read a key, use `get PREFIX KEY`")
        }
        let key = service == "osdmap" ? StoreKeyName.full(version) : "\(version)"
        guard let value = try reader.value(of: StoreKey(service, key)) else {
            throw ToolError(
                .refused, "\(name) version \(version) not found: key \(service)/\(key) does not exist")
        }
        try write(name, version: version, value)
    }

    /// Up to jewel, the `pgmap` service has a report for each PG. Since luminous, `mgrstat` has the manager's digest of them.
    private func getStatistics(from reader: any KeyValueReader) throws {
        let isDigest = try reader.version(.lastCommitted(StorePrefix.mgrStat)) != nil
        let service = isDigest ? "mgrstat" : "pgmap"
        guard let newest = try reader.version(.lastCommitted(service)),
            let value = try reader.value(of: StoreKey(service, "\(version ?? newest)"))
        else {
            throw ToolError(
                .refused, "no PG statistics\(version.map { " of version \($0)" } ?? "") in the store")
        }
        // Ceph's tool writes a pgmap version as it is stored: a list of the reports that changed.
        guard isDigest || readable || mapStyle != nil else {
            return try write("pgmap", version: version ?? newest, value)
        }
        guard isDigest || version ?? newest == newest else {
            throw ToolError(
                .refused, "the store has the PG statistics of only its newest pgmap version, \(newest)")
        }
        let record: any CephRecord =
            try isDigest ? MgrStat.decode(from: value).digest : PGMap(storedIn: PGMapSource(reader: reader))
        guard readable || mapStyle != nil else {
            return try write("pgmap", version: version ?? newest, record.encoded(level: store.release))
        }
        var output = try Output(path: out)
        try output.write(
            CephFormatter.format(record, as: mapStyle ?? .jsonPretty, named: "pgmap", release: store.release))
        try output.finish()
    }

    private func write(_ name: String, version: UInt64, _ value: ByteBuffer) throws {
        guard out != nil || readable || mapStyle != nil || !StandardStream.output.isTerminal else {
            throw ToolError(
                .usage, "will not write the binary \(name) to a terminal; use --readable or --out FILE")
        }
        var output = try Output(path: out)
        if readable || mapStyle != nil {
            try MapText(name: name, value: value, release: store.release).write(
                mapStyle, to: &output)
        } else {
            let bytes =
                name == "crushmap"
                ? try OSDMap.decode(from: value).crush.encoded(level: store.release) : value
            try output.write(bytes.readableBytesView)
        }
        try output.finish()
        if let out, out != "-" { Terminal.print("wrote \(name) version \(version) to \(out)") }
    }

    private func getKey(_ prefix: String, _ key: String, out: String?, from reader: any KeyValueReader) throws
    {
        let value = try reader.value(of: StoreKey(prefix, key))
        var output = Output()
        if let style = format.style, let value {
            try FormatOption.write(style, to: &output) { formatter in
                formatter.object("key") {
                    $0.string("prefix", prefix)
                    $0.string("key", key)
                    $0.int("size", value.readableBytes)
                    $0.string("value", Hexadecimal.string(value.readableBytesView))
                    if readable {
                        $0.object("decoded") { DecodedValue.dump(value, of: StoreKey(prefix, key), to: &$0) }
                    }
                }
            }
        } else {
            try output.line("\(KeyName(prefix, key))\(value == nil ? " does not exist" : "")")
            if out == nil || readable || decode, let value {
                try value.withUnsafeReadableBytes { try write($0, of: StoreKey(prefix, key), to: &output) }
            }
        }
        try output.finish()
        guard let value else { throw ToolExit.notFound }
        if let out {
            var file = try Output(path: out)
            try file.write(value.readableBytesView)
            try file.finish()
        }
    }

    private func write(_ value: UnsafeRawBufferPointer, of key: StoreKey, to output: inout Output) throws {
        if readable || decode, try DecodedValue.write(value, of: key, to: &output) { return }
        if readable || decode, !DecodedValue.isKnown(key) {
            Terminal.note(
                "no record type is known for \(KeyName(key.prefix, key.key)), so its bytes are shown")
        }
        try HexDump.write(value, to: &output)
        try output.write("\n")
    }
}

private struct PGMapSource: PGMapStorage.Source {
    let reader: any KeyValueReader

    func value(prefix: String, key: String) throws -> ByteBuffer? {
        try reader.value(of: StoreKey(prefix, key))
    }

    func entries(prefix: String) throws -> [(key: String, value: ByteBuffer)] {
        try reader.keys(of: prefix).compactMap { key in try value(prefix: prefix, key: key).map { (key, $0) }
        }
    }
}
