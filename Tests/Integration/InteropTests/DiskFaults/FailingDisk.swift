import Foundation
import TestSupport
import Testing

/// A monitor that the quorum needs, running as the user `ceph` on a small disk of its own, and the faults of that disk.
final class FailingDisk {
    enum Fault: CaseIterable {
        case corruptBlock
        /// A read error that ends when the operator checks the disk.
        case passingReadError
        case lastingReadError
        case fullDisk
    }

    /// Trims leave their garbage, which a compaction can then free.
    private static let options = """
        paxos_min = 20
        paxos_trim_min = 10
        mon_tick_interval = 1
        mon_compact_on_trim = false
        mon_rocksdb_options = write_buffer_size=33554432,compression=kNoCompression,allow_fallocate=false
        mon_data_avail_warn = 6
        """

    let cluster: OwnCluster
    let ledger: KeyLedger
    /// The name of the monitor on this disk.
    let name: String
    /// A directory on another disk, with the programs that the user `ceph` runs.
    let other: TemporaryDirectory
    let environment: [String: String]
    private let disk: SmallDisk
    private var sectorFile: String { "\(other.path)/sector" }
    private var isReadErrorPassing = false

    var dataDirectory: String { cluster.dataDirectory(name) }

    /// - Parameter monitors: 1, or 3 of which one is dead.
    init(engine: String, monitors: Int) throws {
        other = try TemporaryDirectory()
        disk = try SmallDisk(megabytes: 128)
        let library = "\(other.path)/bad-sector.so"
        try Self.shell("gcc -shared -fPIC -o $0 $1", library, "\(Repository.scripts)/bad-sector.c")
        environment = ["LD_PRELOAD": library, "BAD_SECTOR": "\(other.path)/sector"]
        let fsid = UUID().uuidString.lowercased()
        let names = Array(["a", "b", "c"].prefix(monitors))
        name = names[monitors / 2]
        cluster = try OwnCluster(
            names, engine: engine, options: Self.options, environment: environment, fsid: fsid)
        ledger = try KeyLedger(of: cluster, fsid: fsid)
        try cluster.waitForQuorum()
        cluster.stop("c")
        cluster.stop(name)
        try Self.shell("mv $0 $1/mon; ln -s $1/mon $0", dataDirectory, disk.path)
        try Self.shell("cp $0 $1", Program.built("monstore-tool"), other.path)
        try Self.shell("chown -R ceph:ceph \"$0\" \"$@\"", cluster.directory.path, disk.path, other.path)
        try start()
        try waitForQuorum()
    }

    deinit { cluster.stop(name) }

    private static func shell(_ script: String, _ arguments: String...) throws {
        let result = try Program.run("sh", ["-ec", script] + arguments)
        try #require(result.status == 0, "\(result.errorText)")
    }

    func start() throws { try cluster.start(name, "--setuser", "ceph", "--setgroup", "ceph") }

    func waitForQuorum() throws { try cluster.waitForQuorum(of: cluster.names.filter { $0 != "c" }) }

    /// What an operator achieves with `dmesg` and a new cable.
    func check() {
        if isReadErrorPassing { try? FileManager.default.removeItem(atPath: sectorFile) }
    }

    /// Damages old Paxos values, lets a compaction meet them, and then writes until the store has grown.
    func inject(_ faults: [Fault]) async throws {
        try #require(await ledger.write((0..<30).map { "before/\($0)" }, via: name) == 30)
        // A block has up to 64 KiB. The values in between keep the keys that the monitor needs out of the damaged blocks.
        let values = try (0..<12).map { _ in try overwriteKey() }
        _ = try AdminClient.ask("compact", at: cluster.socket(name))
        for (fault, value) in zip(faults, [values[1], values[6]]) where fault != .fullDisk {
            try damage(value, by: fault)
        }
        try await grow(by: 100)
        if faults != [.fullDisk] { _ = try? AdminClient.ask("compact", at: cluster.socket(name)) }
        try await grow(by: 1600)
        if faults.contains(.fullDisk) { try await fill() }
    }

    /// Stores a value that no compression hides, and returns it.
    private func overwriteKey() throws -> Data {
        let value = Data((0..<20_000).map { _ in UInt8.random(in: 0...255) })
        try value.write(to: other.url.appending(path: "value"))
        let words = ["-c", cluster.configuration, "config-key", "set", "old", "-i", "\(other.path)/value"]
        try #require(try Program.run(Program.built("monctl"), words).status == 0)
        return value
    }

    /// Damages the last copy of a value in the tables, which is the one in the Paxos log.
    private func damage(_ value: Data, by fault: Fault) throws {
        let (table, offset) = try FileCorruption.lastCopy(of: value, in: dataDirectory)
        guard fault != .corruptBlock else {
            return try FileCorruption(.flippedBit, of: table, at: offset).apply()
        }
        isReadErrorPassing = fault == .passingReadError
        try Self.shell("stat -c \"%d %i $2\" $0 > $1", table, sectorFile, "\(offset)")
    }

    private func grow(by count: Int) async throws {
        let written = await ledger.write((0..<count).map { "new/\($0 % 20)" }, via: name)
        try #require(written == count, "\(cluster.exits) \(cluster.log(name).suffix(2000))")
    }

    private func fill() async throws {
        let writer = Task { [ledger, name] in
            await ledger.write((0..<100_000).map { "new/\($0 % 20)" }, via: name)
        }
        defer { writer.cancel() }
        // A compaction that stops frees its output, so the disk may have to be filled again.
        try await eventually("the monitor exits", every: 0.2) {
            try Program.run("sh", ["-c", "cat /dev/zero >> $0/filler", disk.path])
            return cluster.exitStatus(name, limit: 0.1) != nil
        }
        try #require(cluster.exitStatus(name) == 28, "\(cluster.log(name).suffix(2000))")
    }
}
