import ArgumentParser
import CephCommon
import CephEncoding
import CephTypes
import FoundationEssentials
import MonitorStore
import NIOCore
import SystemSupport
import ToolAdvice

/// `decode`: the counterpart to `ceph-dencoder`, which needs no store.
struct Decode: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "decode", abstract: "Decodes or re-encodes a record from a file, like ceph-dencoder.",
        usage: """
            monstore-tool decode TYPE FILE [-f json] [--skip N] [--reencode OUT]
            monstore-tool decode --list
            monstore-tool decode --corpus DIR
            """)

    @Argument(help: "Ceph's name of the type, such as OSDMap::Incremental") var type: String?
    @Argument(help: "file with the encoded record, or - for stdin") var file: String?
    @Flag(help: "list the supported types") var list = false
    @Option(help: "decode and re-encode every object in a ceph-object-corpus directory")
    var corpus: String?
    @Option(help: "number of bytes to skip at the start of the file") var skip = 0
    @Option(help: "write the record to this file, in the encoding of Ceph 16.2") var reencode: String?
    @Option(help: "feature bits to encode with, such as 0x3f01cfbdfffdffff") var features: String?
    @OptionGroup var format: FormatOption

    static let types: [any CephRecord.Type] =
        (RecordCatalog.all + [StoreTransaction.self, StoreTransaction.Operation.self])
        .sorted { $0.cephTypeName.utf8.lexicographicallyPrecedes($1.cephTypeName.utf8) }

    func validate() throws {
        guard list || corpus != nil || (type != nil && file != nil) else {
            throw ValidationError("expected TYPE and FILE, --list, or --corpus DIR")
        }
        if skip < 0 { throw ValidationError("--skip must not be negative") }
    }

    func run() throws {
        if list {
            var output = Output()
            for type in Self.types { try output.line(type.cephTypeName) }
            return try output.finish()
        }
        if let corpus { return try CorpusReport(directory: corpus, format: format).run() }
        try decodeFile(type ?? "", file ?? "")
    }

    private func decodeFile(_ name: String, _ path: String) throws {
        guard let type = Self.types.first(where: { $0.cephTypeName == name }) else {
            throw ValidationError(
                "unknown type '\(name)'; `\(ToolCommand.listTypes)` shows the supported types")
        }
        let bytes = ByteBuffer(bytes: try Self.contents(of: path).dropFirst(skip))
        let record = try type.decode(from: bytes)
        if let reencode {
            var output = try Output(path: reencode)
            try output.write(record.encoded(features: try featureBits).readableBytesView)
            try output.finish()
        }
        var output = Output()
        try FormatOption.write(format.style ?? .jsonPretty, to: &output, imitatesCeph: true) {
            $0.dump(name, record)
        }
        try output.finish()
    }

    private var featureBits: CephFeatures {
        get throws {
            guard let features else { return .all }
            let digits = features.hasPrefix("0x") ? String(features.dropFirst(2)) : features
            guard let bits = UInt64(digits, radix: 16) else {
                throw ValidationError("invalid --features '\(features)': expected a hexadecimal number")
            }
            return CephFeatures(rawValue: bits)
        }
    }

    private static func contents(of path: String) throws -> Data {
        Data(try FileSystem.contents(ofArgument: path))
    }
}

/// `decode --corpus`: a row for every type and version, with the results for its objects.
private struct CorpusReport {
    struct Row: CephDumpable {
        let type: String
        let version: String
        var objects = 0
        var decoded = 0
        var equal = 0
        var firstProblem = ""

        func dump(to formatter: inout CephFormatter) {
            formatter.string("type", type)
            formatter.string("version", version)
            formatter.int("objects", objects)
            formatter.int("decoded", decoded)
            formatter.int("reencoded_equal", equal)
            if !firstProblem.isEmpty { formatter.string("problem", firstProblem) }
        }
    }

    let directory: String
    let format: FormatOption

    func run() throws {
        let rows = try collect()
        guard !rows.isEmpty else {
            throw ToolError(
                .noInput, "\(directory) has no VERSION/objects/TYPE directories of supported types")
        }
        var output = Output()
        if let style = format.style {
            try FormatOption.write(style, to: &output) { $0.dump("corpus", each: "row", rows) }
        } else {
            let cells = rows.map {
                [$0.type, $0.version, "\($0.objects)", "\($0.decoded)", "\($0.equal)", $0.firstProblem]
            }
            try output.table(
                [["TYPE", "VERSION", "OBJECTS", "DECODED", "EQUAL", ""]] + cells,
                alignment: [.left, .left, .right, .right, .right, .left])
        }
        try output.finish()
        if rows.contains(where: { $0.decoded < $0.objects }) { throw ToolExit.notFound }
    }

    /// Orders versions numerically, so that 9.2.1 precedes 14.2.0.
    private func precedes(_ one: String, _ other: String) -> Bool {
        func numbers(_ text: String) -> [Int] { text.split { !$0.isNumber }.map { Int($0) ?? 0 } }
        return numbers(one).lexicographicallyPrecedes(numbers(other))
    }

    private func collect() throws -> [Row] {
        let root = FileSystem.exists("\(directory)/archive") ? "\(directory)/archive" : directory
        guard let versions = try? FileSystem.names(in: root) else {
            throw ToolError(.noInput, "cannot read \(root): missing, unreadable or not a directory")
        }
        var rows: [Row] = []
        for type in Decode.types {
            for version in versions.sorted(by: precedes) {
                let objects = "\(root)/\(version)/objects/\(type.cephTypeName)"
                guard let names = try? FileSystem.names(in: objects), !names.isEmpty else {
                    continue
                }
                var row = Row(type: type.cephTypeName, version: version)
                for name in names.sorted() {
                    row.note(
                        type,
                        ByteBuffer(bytes: FileSystem.contents(ofRegularFile: "\(objects)/\(name)") ?? []),
                        name)
                }
                rows.append(row)
            }
        }
        return rows
    }
}

extension CorpusReport.Row {
    fileprivate mutating func note(_ type: any CephRecord.Type, _ bytes: ByteBuffer, _ name: String) {
        objects += 1
        do {
            let record = try type.decode(from: bytes)
            decoded += 1
            if record.encoded() == bytes { equal += 1 }
        } catch {
            if firstProblem.isEmpty { firstProblem = "\(name): \(error)" }
        }
    }
}
