import ArgumentParser
import CephEncoding
import Foundation
import MonitorStore
import SeededRandom

/// `monfuzz stores`: passes stores with corrupted files to the reader.
struct FuzzStores: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "stores", abstract: "Reads copies of a real store, each with one random file corrupted.")

    @Option(help: "a monitor's data directory; not modified") var store: String
    @Option(help: "number of corrupted copies") var count = 10_000
    @Option(help: "random seed") var seed: UInt64 = 1
    @Option(help: "directory for the copies") var directory = "/dev/shm"

    func run() throws {
        let source = try MonitorDirectory(path: store).database
        let copy = "\(directory)/monfuzz-\(getpid())"
        let files = FileManager.default
        try files.createDirectory(atPath: copy, withIntermediateDirectories: true)
        defer { try? files.removeItem(atPath: copy) }
        let names = try files.contentsOfDirectory(atPath: source).filter { $0 != "LOCK" && $0 != "LOG" }
            .sorted()
        var originals: [String: [UInt8]] = [:]
        for name in names { originals[name] = Array(files.contents(atPath: "\(source)/\(name)") ?? Data()) }
        for (name, bytes) in originals { try Self.write(bytes, to: "\(copy)/\(name)") }
        Limits.boundMemory(extra: 1 << 30)
        let watchdog = Watchdog(limit: .seconds(10))
        var clean = 0
        for index in 0..<count {
            var random = SeededRandom(seed: seed &* 1_000_003 &+ UInt64(index))
            let name = names[Int.random(in: 0..<names.count, using: &random)]
            let original = originals[name] ?? []
            watchdog.begin("\(name) seed \(seed) input \(index)")
            try Self.write(random.damage(original), to: "\(copy)/\(name)")
            if Self.reads(copy) { clean += 1 }
            try Self.write(original, to: "\(copy)/\(name)")
        }
        watchdog.end()
        print(
            "\(count) corrupted stores from seed \(seed): \(clean) read completely, \(count - clean) rejected"
        )
        print("\(count) passed, 0 failed")
    }

    private static func write(_ bytes: [UInt8], to path: String) throws {
        guard FileManager.default.createFile(atPath: path, contents: Data(bytes)) else {
            throw ValidationError("cannot write \(path)")
        }
    }

    /// Returns whether every key could be read. A thrown error is an acceptable outcome; a trap is not.
    private static func reads(_ path: String) -> Bool {
        do {
            let reader = try SnapshotStore(path: path)
            var checksum: UInt32 = 0
            try reader.forEach { _, key, value in
                checksum = CRC32C.checksum(value, seed: CRC32C.checksum(key, seed: checksum))
                return true
            }
            return true
        } catch {
            return false
        }
    }
}
