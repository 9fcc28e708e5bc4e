import ArgumentParser
import CephEncoding
import CephTypes
import FoundationEssentials
import MonitorStore
import NIOCore
import SystemSupport

/// `get MAP` of ceph-monstore-tool, and `get PREFIX KEY [out FILE]` of ceph-kvstore-tool.
struct Get: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "get",
        abstract: "Prints a map (monmap, osdmap, mdsmap, mgr, crushmap) or the value of a key.",
        usage: """
            monstore-tool PATH get MAP [--version N] [--out FILE] [--readable | -f json]
            monstore-tool PATH get PREFIX KEY [out FILE]
            """)

    @OptionGroup var store: StoreArgument
    @Argument(help: "a map name; or a prefix and a key, optionally with 'out FILE' to save the value")
    var words: [String]
    @Option(name: .shortAndLong, help: "version of the map (default: last committed)")
    var version: UInt64?
    @Option(name: .shortAndLong, help: "file to write to (default: standard output)")
    var out: String?
    @Flag(name: .shortAndLong, help: "print the map as text, as Ceph's tools do")
    var readable = false
    @OptionGroup var format: FormatOption

    func validate() throws {
        switch words.count {
        case 1, 2: break
        case 4 where words[2] == "out": break
        case 3 where words[2] == "out": throw ValidationError("output path not specified")
        default: throw ValidationError("unrecognized subcmd '\(words.dropFirst(2).first ?? "")'")
        }
        if words.count == 1 && words[0].isEmpty {
            throw ValidationError("missing map name: expected monmap, osdmap, crushmap, mdsmap or mgr")
        }
    }

    func run() throws {
        let reader = try store.openForReading()
        if words.count == 1 {
            try getMap(words[0], from: reader)
        } else {
            try getKey(
                try URLEscape.unescape(words[0]), try URLEscape.unescape(words[1]),
                out: words.count == 4 ? words[3] : out, from: reader)
        }
    }

    private func getMap(_ name: String, from reader: any KeyValueReader) throws {
        let service = name == "crushmap" ? "osdmap" : name
        guard let version = try version ?? reader.version(service, "last_committed") else {
            throw ToolError.notFound(
                "no map named \(name) in the store; expected monmap, osdmap, crushmap, mdsmap or "
                    + "mgr. To read a key, use `get PREFIX KEY`")
        }
        let key = service == "osdmap" ? "full_\(version)" : "\(version)"
        guard let value = try reader.value(of: StoreKey(service, key)) else {
            throw ToolError.notFound(
                "\(name) version \(version) not found: key \(service)/\(key) does not exist")
        }
        guard out != nil || readable || format.style != nil || !StandardStream.output.isTerminal else {
            throw ToolError(
                status: 64,
                description: "will not write the binary \(name) to a terminal; use --readable or --out FILE")
        }
        var output = try Output(path: out)
        if readable || format.style != nil {
            try MapText(name: name, value: value, level: store.level).write(
                format.style, to: &output)
        } else {
            let bytes =
                name == "crushmap"
                ? try OSDMap.decode(from: value).crush.encoded(level: store.level) : value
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
                }
            }
        } else {
            try output.line("\(KeyName(prefix, key))\(value == nil ? " does not exist" : "")")
            if out == nil, let value {
                try value.withUnsafeReadableBytes { try HexDump.write($0, to: &output) }
                try output.write("\n")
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
}
