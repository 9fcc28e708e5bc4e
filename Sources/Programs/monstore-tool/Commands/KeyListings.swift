import ArgumentParser
import CephCommon
import CephEncoding
import MonitorStore
import NIOCore

/// `dump-keys`: prints one `prefix / key` line for each key.
struct DumpKeys: StoreCommand {
    static let configuration = CommandConfiguration(
        commandName: "dump-keys", abstract: "Lists keys as 'prefix / key'.",
        discussion: """
            monstore-tool PATH dump-keys
            monstore-tool PATH dump-keys osdmap

            'dump' adds the values, and 'dump-paxos' shows the transactions that wrote them.
            """)

    @OptionGroup var operand: StoreOrBackup
    @OptionGroup var selection: KeySelectionArguments
    @OptionGroup var format: FormatOption

    func run() throws {
        try KeyListing.print(store, selection, fields: .unescaped, format)
    }
}

/// `list`: prints each prefix and key, URL-escaped and separated by a tab.
struct List: StoreCommand {
    static let configuration = CommandConfiguration(
        commandName: "list", abstract: "Lists all keys, or those with one prefix, URL-escaped.")

    @OptionGroup var operand: StoreOrBackup
    @OptionGroup var selection: KeySelectionArguments
    @OptionGroup var format: FormatOption

    func run() throws {
        try KeyListing.print(store, selection, fields: [], format)
    }
}

/// `list-crc`: as `list`, with a checksum of prefix, key and value.
struct ListCRC: StoreCommand {
    static let configuration = CommandConfiguration(
        commandName: "list-crc", abstract: "Lists keys with a checksum of prefix, key and value.")

    @OptionGroup var operand: StoreOrBackup
    @OptionGroup var selection: KeySelectionArguments
    @OptionGroup var format: FormatOption

    func run() throws {
        try KeyListing.print(store, selection, fields: .crc, format)
    }
}

/// `dump`: as `list`, with each value in hexadecimal after its key.
struct Dump: StoreCommand {
    static let configuration = CommandConfiguration(
        commandName: "dump", abstract: "Lists keys with their values, as a hex dump or decoded.",
        discussion: """
            monstore-tool PATH dump monmap --decode
            monstore-tool PATH dump osdmap/12 --decode        the changes of epoch 12
            monstore-tool PATH dump osdmap/full_12 --decode   the full map

            'dump-paxos osdmap/12' shows the Paxos version that wrote a key.
            """)

    @OptionGroup var operand: StoreOrBackup
    @OptionGroup var selection: KeySelectionArguments
    @Flag(help: "show each value of a known type as a decoded record") var decode = false
    @OptionGroup var format: FormatOption

    func run() throws {
        try KeyListing.print(store, selection, fields: decode ? [.value, .record] : .value, format)
    }
}

/// `store-crc`: one checksum over everything, and a file with the listing and each key's checksum.
struct StoreCRC: StoreCommand {
    static let configuration = CommandConfiguration(
        commandName: "store-crc",
        abstract: "Prints a checksum of the store, and writes each key's checksum to a file.")

    @OptionGroup var operand: StoreOrBackup
    @Argument(help: "output file for the keys and their checksums") var out: String
    @OptionGroup var format: FormatOption

    func run() throws {
        var listing = try Output(path: out)
        var keys = KeyListing(reader: try store.openForReading(), selection: .all, fields: [.crc, .total])
        let crc = try keys.write(to: &listing)
        try listing.finish()
        var output = Output()
        if let style = format.style {
            try FormatOption.write(style, to: &output) { formatter in
                formatter.object("store_crc") {
                    $0.string("list", out)
                    $0.int("crc", crc)
                }
            }
        } else {
            try output.line("store at '\(out)' crc \(crc)")
        }
        try output.finish()
    }
}

/// Writes all keys with the requested fields.
struct KeyListing {
    struct Fields: OptionSet {
        let rawValue: Int
        static let crc = Fields(rawValue: 1)
        static let value = Fields(rawValue: 2)
        /// The decoded value. In plain text it replaces the hex dump.
        static let record = Fields(rawValue: 4)
        /// Plain text has the names as ceph-monstore-tool prints them, `prefix / key`.
        static let unescaped = Fields(rawValue: 8)
        /// One checksum over all keys and values.
        static let total = Fields(rawValue: 16)
    }

    let reader: any KeyValueReader
    let selection: KeySelection
    let fields: Fields
    /// Whether any key has been written.
    var hasKeys = false

    static func print(
        _ store: StoreArgument, _ arguments: KeySelectionArguments, fields: Fields, _ format: FormatOption
    ) throws {
        let reader = try store.openForReading()
        let selection = try arguments.resolved(in: reader, store.settings)
        var listing = KeyListing(reader: reader, selection: selection, fields: fields)
        var output = Output()
        if let style = format.style {
            try listing.write(style, to: &output)
        } else if fields.isSubset(of: .unescaped), selection.single == nil {
            try listing.writeNames(to: &output)
        } else {
            _ = try listing.write(to: &output)
        }
        try output.finish()
        if !listing.hasKeys { try selection.reportEmpty(selection.explainAbsence(in: reader)) }
    }

    /// Writes the list as Ceph's tools do.
    /// - Returns: the checksum over everything that was listed, if the fields have `total`.
    mutating func write(to output: inout Output) throws -> UInt32 {
        var total = UInt32.max
        hasKeys = try selection.forEach(in: reader) { prefix, key, value in
            try writeName(prefix, key, to: &output)
            if fields.contains(.total) { total = Self.crc(prefix, key, value, seed: total) }
            if fields.contains(.crc) { try output.write("\t\(Self.crc(prefix, key, value, seed: 0))") }
            try output.write("\n")
            let isDecoded =
                try fields.contains(.record)
                && DecodedValue.write(
                    value, of: StoreKey(String(cephBytes: prefix), String(cephBytes: key)), to: &output)
            if !isDecoded, fields.contains(.value) {
                try HexDump.write(value, to: &output)
                try output.write("\n")
            }
        }
        return total
    }

    /// Writes a list that needs no values, which several threads can read.
    private mutating func writeNames(to output: inout Output) throws {
        var isFound = false
        try reader.forEachKeyAndSize(prefix: selection.prefix) { combined, _ in
            let (prefix, key) = StoreKey.split(combined)
            try writeName(prefix, key, to: &output)
            try output.write("\n")
            isFound = true
        }
        hasKeys = isFound
    }

    private func writeName(
        _ prefix: UnsafeRawBufferPointer, _ key: UnsafeRawBufferPointer, to output: inout Output
    ) throws {
        if fields.contains(.unescaped) {
            try output.write(prefix)
            try output.write(" / ")
            try output.write(key)
        } else {
            try URLEscape.escape(prefix, into: &output)
            output.write(byte: UInt8(ascii: "\t"))
            try URLEscape.escape(key, into: &output)
        }
    }

    mutating func write(_ style: CephFormatter.Style, to output: inout Output) throws {
        var formatter = CephFormatter.strict(style)
        // The output is streamed, because the list may be larger than memory.
        try formatter.array("keys") { list in
            hasKeys = try selection.forEach(in: reader) { prefix, key, value in
                list.object("key") { dump(prefix, key, value, to: &$0) }
                try output.write(list.drain())
            }
        }
        try output.write(formatter.drain())
        if style != .jsonPretty { try output.line("") }
    }

    func dump(
        _ prefix: UnsafeRawBufferPointer, _ key: UnsafeRawBufferPointer, _ value: UnsafeRawBufferPointer,
        to item: inout CephFormatter
    ) {
        let name = StoreKey(String(cephBytes: prefix), String(cephBytes: key))
        item.string("prefix", name.prefix)
        item.string("key", name.key)
        item.int("size", value.count)
        if fields.contains(.crc) { item.int("crc", Self.crc(prefix, key, value, seed: 0)) }
        if fields.contains(.record), DecodedValue.isKnown(name) {
            DecodedValue.dump(ByteBuffer(bytes: value), of: name, to: &item)
        } else if fields.contains(.value) {
            item.string("value", Hexadecimal.string(value))
        }
    }

    private static func crc(
        _ prefix: UnsafeRawBufferPointer, _ key: UnsafeRawBufferPointer, _ value: UnsafeRawBufferPointer,
        seed: UInt32
    ) -> UInt32 {
        CRC32C.checksum(value, seed: CRC32C.checksum(key, seed: CRC32C.checksum(prefix, seed: seed)))
    }
}

/// Bytes as hexadecimal digits, because JSON has no type for bytes.
enum Hexadecimal {
    static func string(_ bytes: some Sequence<UInt8>) -> String {
        let digits = Array("0123456789abcdef".utf8)
        var text: [UInt8] = []
        for byte in bytes {
            text.append(digits[Int(byte >> 4)])
            text.append(digits[Int(byte & 15)])
        }
        return String(decoding: text, as: UTF8.self)
    }
}
