import ByteText

/// LevelDB's file naming scheme.
package enum FileNames {
    package static let current = "CURRENT"
    /// The file in which RocksDB stores a database's unique id.
    static let identity = "IDENTITY"
    private static let manifestPrefix = "MANIFEST-"

    /// The number in "000042.log"; nil for any other name.
    package static func logNumber(_ name: String) -> UInt64? {
        guard name.hasSuffix(".log") else { return nil }
        return number(name.dropLast(4))
    }

    /// The names that table 42 can have: "000042.ldb", and "000042.sst" in old stores and RocksDB's.
    static func table(_ number: UInt64) -> [String] {
        let padded = String(zeroPadded: number, width: 6)
        return [padded + ".ldb", padded + ".sst"]
    }

    /// The number in "000042.ldb" or "000042.sst"; nil for any other name.
    static func tableNumber(_ name: String) -> UInt64? {
        guard name.hasSuffix(".ldb") || name.hasSuffix(".sst") else { return nil }
        return number(name.dropLast(4))
    }

    static func isManifest(_ name: String) -> Bool {
        name.hasPrefix(manifestPrefix) && number(name.dropFirst(manifestPrefix.count)) != nil
    }

    /// Returns the number in "000042.ldb", "000042.log", "000042.dbtmp" or "MANIFEST-000042": the files that
    /// LevelDB creates, and deletes once they are obsolete. Returns nil for all other names.
    package static func number(inNameOfOwn name: String) -> UInt64? {
        if name.hasPrefix(manifestPrefix) { return number(name.dropFirst(manifestPrefix.count)) }
        guard let dot = name.lastIndex(of: "."), ownSuffixes.contains(name[dot...]) else { return nil }
        return number(name[..<dot])
    }

    private static let ownSuffixes: Set<Substring> = [".log", ".ldb", ".sst", ".dbtmp"]

    private static func number(_ digits: Substring) -> UInt64? {
        guard digits.utf8.allSatisfy({ (0x30...0x39).contains($0) }) else { return nil }
        return UInt64(digits)
    }
}
