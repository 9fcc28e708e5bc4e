import ArgumentParser
import CephCommon
import CephEncoding
import FoundationEssentials
import MonitorStore
import NIOCore
import ToolAdvice

/// `exists`
struct Exists: StoreCommand {
    static let configuration = CommandConfiguration(
        commandName: "exists", abstract: "Tests whether a key, or any key with a prefix, exists.")

    @OptionGroup var operand: StoreOrBackup
    @Argument(help: "the key prefix, such as osdmap") var prefix: String
    @Argument(help: "the key within the prefix, such as last_committed") var key: String = ""
    @OptionGroup var format: FormatOption

    func run() throws {
        let prefix = try settings.unescaped(prefix)
        let key = try settings.unescaped(key)
        let reader = try store.openForReading()
        let exists =
            key.isEmpty
            ? try reader.contains(prefix: prefix) : try reader.value(of: StoreKey(prefix, key)) != nil
        var output = Output()
        if let style = format.style {
            try FormatOption.write(style, to: &output) { formatter in
                formatter.object("key") {
                    $0.string("prefix", prefix)
                    $0.string("key", key)
                    $0.bool("exists", exists)
                }
            }
        } else {
            try output.line("\(KeyName(prefix, key)) \(exists ? "exists" : "does not exist")")
        }
        try output.finish()
        if !exists { throw ToolExit.notFound }
    }
}

/// A key as ceph-kvstore-tool names it: `(prefix, key)`.
struct KeyName: CustomStringConvertible {
    let description: String
    init(_ prefix: String, _ key: String) {
        description = "(\(URLEscape.escape(prefix)), \(URLEscape.escape(key)))"
    }
}

/// `crc`: a value's checksum.
struct CRC: StoreCommand {
    static let configuration = CommandConfiguration(
        commandName: "crc", abstract: "Prints the checksum of a value.")

    @OptionGroup var operand: StoreOrBackup
    @Argument(help: "the key prefix, such as osdmap") var prefix: String
    @Argument(help: "the key within the prefix, such as last_committed") var key: String
    @OptionGroup var format: FormatOption

    func run() throws {
        let prefix = try settings.unescaped(prefix)
        let key = try settings.unescaped(key)
        let value = try store.openForReading().value(of: StoreKey(prefix, key))
        var output = Output()
        if let style = format.style, let value {
            try FormatOption.write(style, to: &output) { formatter in
                formatter.object("key") {
                    $0.string("prefix", prefix)
                    $0.string("key", key)
                    $0.int("crc", CRC32C.checksum(value, seed: 0))
                }
            }
        } else {
            let result = value.map { "crc \(CRC32C.checksum($0, seed: 0))" } ?? "does not exist"
            // Two spaces, as in Ceph's output.
            try output.line("\(KeyName(prefix, key))  \(result)")
        }
        try output.finish()
        if value == nil { throw ToolExit.notFound }
    }
}

/// `get-size`: the size of the database, and of a value.
struct GetSize: StoreCommand {
    static let configuration = CommandConfiguration(
        commandName: "get-size",
        abstract: "Prints the size of the database files, and optionally of one value.")

    @OptionGroup var operand: StoreOrBackup
    @Argument(help: "the key prefix, such as osdmap") var prefix: String?
    @Argument(help: "the key within the prefix, such as last_committed") var key: String?
    @OptionGroup var format: FormatOption

    func validate() throws {
        if prefix != nil && key == nil { throw ValidationError("missing key after the prefix") }
    }

    func run() throws {
        // Ceph sorts the files by extension, and counts only .sst as tables.
        var sizes: [String: UInt64] = ["log": 0, "misc": 0, "sst": 0]
        for file in try store.filesAndSizes() {
            let ending = String(file.name.split(separator: ".").last ?? "")
            sizes[ending == "log" || ending == "sst" ? ending : "misc", default: 0] += file.size
        }
        let total = sizes.values.reduce(0, +)
        let prefix = try prefix.map(settings.unescaped)
        let key = try key.map(settings.unescaped)
        var value: ByteBuffer?
        if let prefix, let key { value = try store.openForReading().value(of: StoreKey(prefix, key)) }
        var output = Output()
        if let style = format.style {
            try FormatOption.write(style, to: &output) { formatter in
                formatter.object("size") { item in
                    for (name, size) in sizes.sorted(by: { $0.key < $1.key }) { item.int(name, size) }
                    item.int("total", total)
                    if let value { item.int("value", value.readableBytes) }
                }
            }
        } else {
            try output.write("estimated store size: ")
            for (name, size) in sizes.sorted(by: { $0.key < $1.key }) { try output.line("\(name) - \(size)") }
            try output.write("total - \(total)\ntotal: \(total)\n\(total)\n")
            if let value, let prefix, let key {
                let size = CephUnits.bytes(UInt64(value.readableBytes))
                try output.line("(\(URLEscape.escape(prefix)),\(URLEscape.escape(key))) size \(size)")
            }
        }
        try output.finish()
        if let prefix, let key, value == nil {
            throw ToolError(.refused, "(\(URLEscape.escape(prefix)),\(URLEscape.escape(key))) does not exist")
        }
    }
}
