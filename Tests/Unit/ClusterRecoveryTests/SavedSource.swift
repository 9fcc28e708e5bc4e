import ByteText
import CLevelDB
import CephCommon
import Foundation
import MonitorHarness
import MonitorStore
import NIOCore
import TestSupport
import Testing

/// A leftover of a cluster's life on a disk: a monitor's data directory, or the maps of an OSD as `gather` packs them.
struct SavedSource {
    enum Damage: CaseIterable {
        case deletedFile, zeroedFile, zeroedSector, syncForce, ownDestructiveRepair, cephsDestructiveRepair
    }

    static let tool = Program.built("monstore-tool")

    let truth: Leftover
    let path: String
    /// The number of the OSD; nil for a monitor.
    let osd: Int?
    private(set) var damage: Damage?

    private var database: String { "\(path)/store.db" }

    /// The config-keys get a table of their own, so that a loss can leave a consistent store.
    init(_ truth: Leftover, at path: String, osd: Int? = nil) throws {
        self.truth = truth
        self.path = path
        self.osd = osd
        let directory = try MonitorDirectory.create(path: path)
        var first = StoreTransaction()
        var later = StoreTransaction()
        try truth.store.forEach { prefix, name, value in
            let key = StoreKey(String(cephBytes: prefix), String(cephBytes: name))
            if osd == nil, key.prefix == StorePrefix.configKeys {
                later.put(key, .init(bytes: value))
            } else if osd == nil || key.prefix == StorePrefix.osdMap {
                first.put(key, .init(bytes: value))
            }
            return true
        }
        var options = StoreOptions()
        options.createIfMissing = true
        // Each opening moves the log into a table.
        for transaction in [first, later, StoreTransaction()] {
            try directory.open(options: options).apply(transaction, sync: false)
        }
        guard let osd else { return }
        let epoch = try #require(try truth.store.version(.lastCommitted(StorePrefix.osdMap)))
        let map = try #require(truth.store.value(of: .full(StorePrefix.osdMap, epoch)))
        try Data(map.readableBytesView).write(to: URL(filePath: "\(path)/osd.\(osd).newest-map"))
    }

    mutating func suffer(_ damage: Damage, using random: inout some RandomNumberGenerator) throws {
        self.damage = damage
        let names = try FileManager.default.contentsOfDirectory(atPath: database).sorted().filter {
            !$0.hasPrefix("LO") && ($0.hasSuffix(".ldb") || [.deletedFile, .zeroedFile].contains(damage))
        }
        let file = URL(filePath: "\(database)/\(try #require(names.randomElement(using: &random)))")
        var bytes = try Data(contentsOf: file)
        let sector = Int.random(in: 0...bytes.count / 512, using: &random) * 512
        switch damage {
        case .deletedFile:
            try FileManager.default.removeItem(at: file)
        case .zeroedFile:
            try Data(count: bytes.count).write(to: file)
        case .syncForce:
            var mark = StoreTransaction()
            mark.put(.forceSync, version: 1)
            try MonitorDirectory(path: path).open().apply(mark)
        case .zeroedSector, .ownDestructiveRepair:
            bytes.resetBytes(in: sector..<min(sector + 512, bytes.count))
            try bytes.write(to: file)
            guard damage == .ownDestructiveRepair else { return }
            try #require(try Program.run(Self.tool, [path, "destructive-repair"]).status == 0)
        case .cephsDestructiveRepair:
            try bytes.prefix(bytes.count / 2).write(to: file)
            let options = leveldb_options_create()
            defer { leveldb_options_destroy(options) }
            var message: UnsafeMutablePointer<CChar>?
            leveldb_repair_db(options, database, &message)
            try #require(message == nil)
        }
    }
}
