import DamagedStores
import Foundation
import TestSupport
import Testing

/// Whatever `mon_rocksdb_options` says, ceph-mon can take the store back. The host's 16.2 has the oldest RocksDB.
@Suite(.tier(.ceph), .enabled(if: CephMonitor.isInstalled, "Ceph's programs are not installed"), .serialized)
struct PortableStoreTests {
    private let cluster: OwnCluster

    init() throws { cluster = try OwnCluster(engine: "rocksdb") }

    @discardableResult
    private func monctl(_ words: String...) throws -> String {
        let result = try Program.run(Program.built("monctl"), ["-c", cluster.configuration] + words)
        try #require(result.status == 0, "\(words): \(result.errorText)")
        return result.text.trimmingCharacters(in: .newlines)
    }

    private func check(_ words: String...) throws -> String {
        try Program.run(OwnCluster.executable, ["-c", cluster.configuration, "-i", "a", "--check"] + words)
            .text
    }

    private func switchBack() throws {
        cluster.stop()
        cluster.originals = ["a"]
        try cluster.start()
    }

    @Test func `options for files that ceph-mon cannot read are named, and cost no commit`() throws {
        let option =
            "--mon-rocksdb-options=wal_compression=kZSTD,compression=kZSTD,enable_blob_files=true,"
            + "persist_stats_to_disk=true,table_factory={id=BlockBasedTable;checksum=kXXH3}"
        cluster.stop()
        try cluster.start("a", option)
        try monctl("config-key", "set", "acknowledged", "yes")
        #expect(try check(option).contains("mon_rocksdb_options (wal_compression)"))
        #expect(cluster.log().contains("mon_rocksdb_options (wal_compression)"))
        try switchBack()
        #expect(try monctl("config-key", "get", "acknowledged") == "yes")
    }

    @Test(arguments: [
        ("wal_compression=kZSTD", "compressed log"), ("persist_stats_to_disk=true", "column famil"),
    ])
    func `one start makes a store of an earlier version safe for ceph-mon`(settings: String, finding: String)
        throws
    {
        cluster.stop()
        try NativeRocksDB.set("old", to: "yes", in: cluster.dataDirectory(), settings: settings)
        #expect(try check().contains(finding))
        try cluster.start("a", "--mon-rocksdb-options=\(settings)")
        #expect(try monctl("config-key", "get", "old") == "yes")
        #expect(try check().contains("way back: ok"))
        try switchBack()
        #expect(try monctl("config-key", "get", "old") == "yes")
    }

    @Test func `the check names tables that ceph-mon cannot read, and its remedy rewrites them`() throws {
        cluster.stop()
        try NativeRocksDB.set(
            "old", to: "yes", in: cluster.dataDirectory(), settings: "compression=kZSTD", rewritesTables: true
        )
        let remedy = try #require(try check().firstMatch(of: /compressed with ZSTD; .* 'monstore-tool (.*)'/))
            .1
        let words = remedy.split(separator: " ").map(String.init)
        #expect(try Program.run(Program.built("monstore-tool"), words).status == 0)
        try switchBack()
        #expect(try monctl("config-key", "get", "old") == "yes")
    }
}
