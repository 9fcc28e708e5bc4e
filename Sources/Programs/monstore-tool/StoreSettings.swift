import ArgumentParser
import MonitorStore
import SystemSupport

/// The options that may appear anywhere on the command line.
///
/// ``CephArguments`` parses them, and `main` gives them to the command. They are an option group only so that a command can
/// store them.
struct StoreSettings: ParsableArguments {
    /// The path of the store, as the user gave it.
    var path: String?
    /// Whether prefixes and keys on the command line are URL-escaped, as for ceph-kvstore-tool.
    /// ceph-monstore-tool's `get-key` and `remove-key` take them literally.
    var keysAreEscaped = true
    /// `--at` and `--archive-key`
    var archives = ArchiveOptions(time: nil, keyPath: nil)
    /// `--leveldb_…`, `--rocksdb_…`
    var givenOptions: [(name: String, value: String)] = []
    /// The database options, including the given ones.
    var options = StoreOptions(rewriting: nil)
    /// `--mon-keyvaluedb`: the engine of new stores. Nil leaves the choice to the command.
    var engineOfNew: StoreEngine?
    /// Ceph's general options, which override `ceph.conf`. Most concern logging and daemons, and have no
    /// effect on this tool.
    var general: [(name: String, value: String)] = []

    init() {}
    init(from decoder: any Decoder) {}

    var snapshots: SnapshotOptions { SnapshotOptions(archives: archives) }

    /// The bytes of a prefix or key from the command line.
    func unescaped(_ text: String) throws -> String { keysAreEscaped ? try URLEscape.unescape(text) : text }

    /// Whether a given option changes how large tables are.
    var choosesTableFormat: Bool {
        let words = ["compression", "block_size", "bloom"]
        return givenOptions.contains { name, value in words.contains(where: "\(name)=\(value)".contains) }
    }

    /// Takes the compression from a database, unless the given options choose one.
    mutating func adoptCompression(of database: String) {
        options = StoreOptions(rewriting: database)
        options.rocksdb.reportRewrite = { Terminal.note($0) }
        for (name, value) in givenOptions { _ = options.set(name, to: value) }
    }
}
