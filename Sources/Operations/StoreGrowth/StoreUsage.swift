import ByteText
import CephCommon
import MonitorStore

/// The keys and bytes of each prefix of a store, before compression.
package struct StoreUsage {
    package struct Prefix {
        package let name: String
        package private(set) var keys: UInt64 = 0
        /// The size of prefixes, keys and values.
        package private(set) var bytes: UInt64 = 0
        package private(set) var largestKey = ""
        package private(set) var largestBytes: UInt64 = 0
        /// The sizes of the keys `N` and `full_N`, which a trim of version N erases.
        private var versions: [(number: UInt64, bytes: UInt64)] = []

        fileprivate init(name: String) { self.name = name }

        fileprivate mutating func add(_ key: UnsafeRawBufferPointer, size: UInt64, valueSize: UInt64) {
            let name = String(cephBytes: key)
            keys += 1
            bytes += size
            if valueSize > largestBytes || largestKey.isEmpty {
                largestBytes = valueSize
                largestKey = name
            }
            if let number = UInt64(name) ?? StoreKeyName.version(ofFull: name) {
                versions.append((number, size))
            }
        }

        func bytes(ofVersions range: Range<UInt64>) -> UInt64 {
            versions.reduce(0) { $0 + (range.contains($1.number) ? $1.bytes : 0) }
        }
    }

    /// The prefixes in the order of the store.
    package private(set) var prefixes: [Prefix] = []

    package var keys: UInt64 { prefixes.reduce(0) { $0 + $1.keys } }
    package var bytes: UInt64 { prefixes.reduce(0) { $0 + $1.bytes } }

    /// Reads a whole store.
    package init(_ reader: any KeyValueReader) throws {
        var current: [UInt8] = []
        try reader.forEachKeyAndSize { combined, valueSize in
            let (prefix, key) = StoreKey.split(combined)
            if prefixes.isEmpty || !prefix.elementsEqual(current) {
                current = Array(prefix)
                prefixes.append(Prefix(name: String(cephBytes: prefix)))
            }
            let size = prefix.count + 1 + key.count + valueSize
            prefixes[prefixes.count - 1].add(key, size: UInt64(size), valueSize: UInt64(valueSize))
        }
    }

    /// The usage of one prefix, which is empty if the store lacks it.
    subscript(name: String) -> Prefix { prefixes.first { $0.name == name } ?? Prefix(name: name) }
}
