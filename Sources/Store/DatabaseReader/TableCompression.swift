/// The compression with which RocksDB has written a table, according to the table's properties.
package struct TableCompression: Hashable, Sendable {
    /// RocksDB's name of the algorithm, such as "Snappy", "ZSTD" or "NoCompression".
    package internal(set) var name = ""
    /// Nil if the table does not record a level.
    package internal(set) var level: Int?

    /// Whether the RocksDB that Ceph builds has the algorithm.
    package var isReadByCeph: Bool { name != "BZip2" && !name.hasPrefix("ZSTD") }

    /// - Parameter options: a list like "window_bits=-14; level=3; strategy=0; ".
    mutating func read(options: String) {
        level = options.split(separator: "; ").first { $0.hasPrefix("level=") }
            .flatMap { Int32($0.dropFirst("level=".count)) }.map(Int.init)
    }
}

extension DatabaseSnapshot {
    /// The compression of a table that `ceph-mon` cannot read; nil if there is no such table.
    package var compressionThatCephLacks: String? {
        bytesByCompression.keys.filter { !$0.isReadByCeph }.map(\.name).min()
    }

    /// The size of the tables with each compression. Tables that cannot be read are left out.
    package var bytesByCompression: [TableCompression: UInt64] {
        var sizes: [TableCompression: UInt64] = [:]
        for table in tables.joined() {
            guard let layout = try? TableLayout(table, table.open(), verifyChecksums: true) else { continue }
            sizes[layout.compression, default: 0] &+= UInt64(table.meta.size)
        }
        return sizes
    }
}
