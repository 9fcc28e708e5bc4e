import Foundation
import TestSupport
import Testing

/// Options of ceph-mon whose effect other programs can observe, and `--check`.
@Suite(.tier(.ceph), .enabled(if: CephMonitor.isInstalled, "Ceph's programs are not installed"), .serialized)
struct CephOptionsTests {
    private func check(_ cluster: OwnCluster, _ words: String...) throws -> ProgramResult {
        try Program.run(
            Program.built("swift-ceph-mon"), ["-c", cluster.configuration, "-i", "a", "--check"] + words)
    }

    @Test func `clients without checksums connect in every mode`() throws {
        let cluster = try OwnCluster(options: "ms_crc_data = false\nms_crc_header = false")
        let legacy = try #require(cluster.addresses[0].dropLast().split(separator: ",").last)
        for words in [["--ms-mon-client-mode=secure"], ["--ms-mon-client-mode=crc"], ["-m", String(legacy)]] {
            #expect(try cluster.ceph(words + ["fsid"]).status == 0, "\(words)")
        }
    }

    @Test func `options for files, counters and the store take effect, and the others are named`() throws {
        let cluster = try OwnCluster(engine: "rocksdb", options: "mon_cpu_threads = 2")
        let directory = cluster.directory.path
        for name in ["mon_compact_on_start", "ms_die_on_bug"] {
            try #require(try cluster.ceph("config", "set", "mon", name, "true").status == 0)
        }
        cluster.stop()
        try cluster.start(
            "a", "--chdir=\(directory)", "--heartbeat-file=alive", "--service-unique-id=first",
            "--throttler-perf-counter", "false",
            "--mon-rocksdb-options=compaction_threads=2, flusher_threads=1;disableWAL=true",
            "--mon-debug-dump-transactions", "--mon-debug-dump-json", "--mon-debug-dump-location=dump")
        try #require(try cluster.ceph("config-key", "set", "color", "blue").status == 0)
        // collectd asks for the counters and their schema by these numbers.
        for number in ["1", "2"] {
            let groups = try AdminClient.object(number, at: cluster.socket())
            #expect(groups["mon"] != nil && (groups["service_unique_id"] as? [String: Any])?["first"] != nil)
            #expect(!groups.keys.contains { $0.hasPrefix("throttle-") })
        }
        cluster.stop()
        #expect(
            cluster.log().contains(
                "swift-ceph-mon: mon_cpu_threads, mon_rocksdb_options (disableWAL), ms_die_on_bug\n"))
        #expect(cluster.log().contains(/\.\d{3}[+-]\d{4} \w+ +0 done compacting/))
        let dump = try JSONSerialization.jsonObject(
            with: Data(contentsOf: URL(filePath: "\(directory)/dump")))
        #expect("\(dump)".contains("color"))
        for (name, mode) in ["alive": 0o644, "dump": 0o600, "mon.a.cluster.log": 0o600] {
            let attributes = try FileManager.default.attributesOfItem(atPath: "\(directory)/\(name)")
            #expect((attributes[.posixPermissions] as? NSNumber)?.intValue == mode, "\(name)")
        }
    }

    @Test func `the check examines a running ceph-mon, fails where a start would, and changes nothing`()
        throws
    {
        let cluster = try OwnCluster(originals: ["a"], engine: "rocksdb")
        try #require(try cluster.ceph("config", "set", "mon", "mon_osd_cache_size", "100").status == 0)
        let passed = try check(cluster)
        #expect(passed.status == 0, "\(passed.text)")
        for text in [
            "would bind [v2:127.0.0.1:", "without effect: mon_osd_cache_size", "way back: ok: ceph-mon 16.2",
        ] {
            #expect(passed.text.contains(text), "\(passed.text)")
        }
        cluster.stop()
        let before = try FileState.all(below: cluster.dataDirectory())
        #expect(try check(cluster).status == 0)
        for (word, subject) in [
            ("--public-bind-addr=192.0.2.1", "address"), ("--mon-rocksdb-options=fly=1", "options"),
            ("--ms-type=async+rdma", "options"), ("--mon-data-avail-crit=100", "files"),
            ("--mon-data=/nowhere", "store"),
        ] {
            let result = try check(cluster, word)
            #expect(
                result.status == 1 && result.text.contains("\(subject): FAILED"), "\(word): \(result.text)")
        }
        #expect(try FileState.all(below: cluster.dataDirectory()) == before)
    }
}
