import Foundation
import TestSupport
import Testing

/// Runs Ceph's programs on RocksDB stores that this project wrote. Uses the installed release, and any later
/// releases whose roots the environment names.
@Suite(.tier(.ceph), .enabled(if: CephMonitor.isInstalled, "Ceph's programs are not installed"), .serialized)
struct RocksDBStoreTests {
    private let directory: TemporaryDirectory

    init() throws { directory = try TemporaryDirectory() }

    private func tool(_ arguments: String...) throws -> ProgramResult {
        try Program.run(Program.built("monstore-tool"), arguments)
    }

    /// Compares the checksums that each release's tools compute. The tools get copies, because they write to
    /// any store that they open.
    private func expectSame(_ store: String, _ engine: String, as expected: Data) throws {
        let database = "\(directory.path)/theirs"
        func checksums(_ run: ([String]) throws -> ProgramResult) throws -> Data {
            _ = try directory.copy(of: "\(store)/store.db", as: "theirs")
            defer { try? FileManager.default.removeItem(atPath: database) }
            return try run(["ceph-kvstore-tool", engine, database, "list-crc"]).output
        }
        #expect(expected.count > 100)
        #expect(try checksums { try Program.run($0[0], Array($0.dropFirst())) } == expected, "\(store)")
        guard engine == "rocksdb" else { return }
        for root in CephRoot.all {
            #expect(try checksums { try root.run($0) } == expected, "\(store) in \(root.path)")
        }
    }

    /// The fixture store, and the data directories below `MONITOR_STORES`.
    private static let stores: [String] = {
        let fixture = "\(Fixtures.directory)/stores/small"
        guard let root = ProcessInfo.processInfo.environment["MONITOR_STORES"] else { return [fixture] }
        let found = (FileManager.default.subpaths(atPath: root) ?? []).filter { $0.hasSuffix("/kv_backend") }
        return [fixture] + found.sorted().map { "\(root)/\($0.dropLast("/kv_backend".count))" }
    }()

    @Test(arguments: stores)
    func `Ceph's tools read a store after conversion in each direction`(original: String) throws {
        let store = try directory.copy(of: original, as: "mon")
        let expected = try tool(store, "list-crc").output
        let old = try String(contentsOfFile: "\(store)/kv_backend", encoding: .utf8)
            .trimmingCharacters(in: .newlines)
        for engine in [old == "leveldb" ? "rocksdb" : "leveldb", old] {
            let converted = try tool(store, "convert", "--to", engine)
            #expect(converted.status == 0, "\(converted.errorText)")
            try expectSame(store, engine, as: expected)
        }
    }

    @Test(.enabled(if: CephRoot.reef != nil, "CEPH_REEF_ROOT is not set"))
    func `ceph-mon 18 runs on a converted store of release 16`() throws {
        let store = try directory.copy(of: "\(Fixtures.directory)/stores/small", as: "mon")
        let pools = try tool(store, "ask", "osd", "pool", "ls").text
        #expect(try tool(store, "convert", "--to", "rocksdb").status == 0)
        let monitor = try CephMonitor(dataDirectory: store, root: CephRoot.reef)
        #expect(try monitor.ceph("versions").text.contains("reef (stable)"))
        #expect(try monitor.ceph("osd", "pool", "ls").text == pools)
        #expect(try monitor.ceph("config-key", "set", "after", "conversion").status == 0)
        monitor.stop()
        #expect(try tool(store, "exists", "mon_config_key", "after").status == 0)
    }
}
