import Foundation
import SeededRandom
import Testing

/// A random corruption of one file of a monitor's store.
struct FileCorruption: CustomStringConvertible {
    enum Kind: CaseIterable { case flippedBit, zeroedBlock, randomBlock, truncation, deletion }

    let path: String
    let kind: Kind
    let offset: Int

    var description: String { "\(kind) of \(path) at byte \(offset)" }

    /// Chooses among the database's files and the small files next to it, except the keyring. Logs and the MANIFEST have triple
    /// weight, because there are many tables.
    init(in dataDirectory: String, using random: inout SeededRandom) throws {
        let names = try FileManager.default.contentsOfDirectory(atPath: "\(dataDirectory)/store.db").sorted()
        let weighted = names.flatMap { name in
            Array(
                repeating: "store.db/\(name)",
                count: name.hasSuffix(".log") || name.hasPrefix("MANIFEST") ? 3 : 1)
        }
        let others = try FileManager.default.contentsOfDirectory(atPath: dataDirectory).sorted()
            .filter { !$0.hasPrefix("store.db") && $0 != "keyring" }
        let name = try #require((weighted + others).randomElement(using: &random))
        path = "\(dataDirectory)/\(name)"
        kind = try #require(Kind.allCases.randomElement(using: &random))
        let size = FileManager.default.contents(atPath: path)?.count ?? 0
        offset = Int.random(in: 0..<max(size, 1), using: &random)
    }

    init(_ kind: Kind, of path: String, at offset: Int) {
        (self.path, self.kind, self.offset) = (path, kind, offset)
    }

    /// Finds the last copy of a random value in a monitor's tables, which is the one in the Paxos log.
    static func lastCopy(of value: Data, in dataDirectory: String) throws -> (table: String, offset: Int) {
        let database = "\(dataDirectory)/store.db"
        let copies = try FileManager.default.contentsOfDirectory(atPath: database).sorted()
            .filter { $0.hasSuffix(".ldb") || $0.hasSuffix(".sst") }.map { "\(database)/\($0)" }
            .compactMap { table in
                FileManager.default.contents(atPath: table)?
                    .range(of: value[10_000..<10_020], options: .backwards).map { (table, $0.lowerBound) }
            }
        return try #require(copies.last)
    }

    /// Changes the file in place, so that a running monitor sees the change. A file that a compaction has just
    /// removed stays removed.
    func apply() throws {
        guard let file = FileHandle(forUpdatingAtPath: path), let old = try file.readToEnd(),
            offset < old.count
        else {
            return
        }
        let block = offset / 4096 * 4096..<min(offset / 4096 * 4096 + 4096, old.count)
        try file.seek(toOffset: UInt64(kind == .flippedBit ? offset : block.lowerBound))
        switch kind {
        case .flippedBit: try file.write(contentsOf: [old[offset] ^ 1 << (offset % 8)])
        case .zeroedBlock: try file.write(contentsOf: Data(count: block.count))
        case .randomBlock:
            try file.write(contentsOf: block.map { UInt8(truncatingIfNeeded: $0 &* 2_654_435_761 >> 11) })
        case .truncation: try file.truncate(atOffset: UInt64(offset))
        case .deletion: unlink(path)
        }
    }
}
