import CephCommon
import DatabaseReader
import MonitorStore
import NIOCore
import SeededRandom

/// A random set of faults to inject into a store's files and counters.
package struct StoreDamage: Sendable, CustomStringConvertible {
    /// The byte ranges that were overwritten or truncated, with their files.
    private(set) var bytes: [(file: String, range: Range<Int>)] = []
    /// The new contents of each changed file; nil for a deleted file.
    private(set) var files: [String: [UInt8]?] = [:]
    /// Counters that are set to a wrong value with a valid checksum.
    private(set) var counters: [StoreKey: UInt64] = [:]
    /// Whether a log is truncated. Nothing in the files shows how much of it is missing.
    private(set) var cutsLog = false
    package private(set) var description = ""

    init(_ random: inout SeededRandom, _ store: PreparedStore) {
        let kind = Int.random(in: 0..<13, using: &random)
        switch kind {
        case 10: goBack(store)
        case 11: takeOldTable(&random, store)
        case 12: cutManifest(&random, store)
        case 1...9: damageFile(&random, store)
        default: break
        }
        if kind < 3 { setCounter(&random, store) }
        if kind < 2 { setCounter(&random, store) }
    }

    /// Makes CURRENT name an old MANIFEST, as after a partly restored backup. No data is lost.
    private mutating func goBack(_ store: PreparedStore) {
        for (name, bytes) in store.oldFiles where name == "CURRENT" || name.hasPrefix("MANIFEST") {
            files[name] = bytes
        }
        description += "CURRENT names an old MANIFEST "
    }

    /// Replaces a table with an earlier table, whose checksums are all valid.
    private mutating func takeOldTable(_ random: inout SeededRandom, _ store: PreparedStore) {
        func tables(_ files: [String: [UInt8]]) -> [String] {
            files.keys.filter { $0.hasSuffix(".ldb") || $0.hasSuffix(".sst") }.sorted()
        }
        guard let name = tables(store.files).randomElement(using: &random),
            let old = tables(store.oldFiles).randomElement(using: &random)
        else { return }
        files[name] = store.oldFiles[old]
        bytes.append((name, 0..<(store.files[name]?.count ?? 0)))
        description += "\(name) is an older table "
    }

    private mutating func cutManifest(_ random: inout SeededRandom, _ store: PreparedStore) {
        guard let name = store.files.keys.first(where: { $0.hasPrefix("MANIFEST") }),
            let old = store.files[name]
        else { return }
        let count = Int.random(in: 0..<max(1, old.count), using: &random)
        files[name] = Array(old.prefix(count))
        description += "\(name) cut at \(count) "
    }

    /// Whether the corruption overlaps the given log record or table block.
    func hits(_ place: EntryLocations.Location) -> Bool {
        bytes.contains { $0.file == place.file && $0.range.overlaps(place.bytes) }
    }

    private mutating func damageFile(_ random: inout SeededRandom, _ store: PreparedStore) {
        // Prefer logs and tables, which hold the data.
        let names = store.files.keys.filter { !$0.hasPrefix("OPTIONS") && $0 != "IDENTITY" }.sorted()
        let large = names.filter { $0.hasSuffix(".log") || $0.hasSuffix(".ldb") || $0.hasSuffix(".sst") }
        let isLarge = Int.random(in: 0..<8, using: &random) > 0
        guard let name = (isLarge ? large : names).randomElement(using: &random), let old = store.files[name],
            !old.isEmpty
        else { return }
        let at = Int.random(in: 0..<old.count, using: &random)
        var new = old
        switch Int.random(in: 0..<8, using: &random) {
        case 0..<4:
            for _ in 0..<Int.random(in: 1...3, using: &random) {
                let at = Int.random(in: 0..<old.count, using: &random)
                new[at] ^= 1 << UInt8.random(in: 0..<8, using: &random)
                bytes.append((name, at..<at + 1))
            }
            description += "bits of \(name) at \(bytes.map(\.range.lowerBound)) "
        case 4, 5:
            // Disks lose a sector or a few pages at a time.
            let size = [512, 4096, 16384].randomElement(using: &random) ?? 512
            let range = at - at % size..<min(at - at % size + size, old.count)
            let filler: UInt8 = Bool.random(using: &random) ? 0 : UInt8.random(in: 0...255, using: &random)
            for index in range { new[index] = filler }
            bytes.append((name, range))
            description += "\(name) filled with \(filler) in \(range) "
        case 6:
            new.removeLast(old.count - at)
            bytes.append((name, at..<old.count))
            cutsLog = name.hasSuffix(".log")
            description += "\(name) cut at \(at) "
        default:
            guard !name.hasSuffix(".log") else { return damageFile(&random, store) }
            bytes.append((name, 0..<old.count))
            files[name] = .some(nil)
            description += "\(name) removed "
            return
        }
        files[name] = new
    }

    private mutating func setCounter(_ random: inout SeededRandom, _ store: PreparedStore) {
        let keys = store.contents.keys.filter {
            [
                StoreKeyName.firstCommitted, StoreKeyName.lastCommitted, StoreKeyName.fullLatest,
                StoreKeyName.pendingVersion,
            ].contains($0.key)
        }.sorted { StoreKey.precedes($0, $1) }
        guard let key = keys.randomElement(using: &random) else { return }
        let old = store.number(key) ?? 0
        counters[key] =
            [0, 1, old &- 1, old &+ 1, old &+ 100, old / 2, .max].randomElement(using: &random) ?? 0
        description += "\(key) set to \(counters[key] ?? 0) "
    }
}

extension PreparedStore {
    func number(_ key: StoreKey) -> UInt64? {
        contents[key].flatMap { $0.getInteger(at: $0.readerIndex, endianness: .little) }
    }
}
