import CephEncoding
import CephPlacement
import NIOCore
import TestClusters
import Testing

@testable import CephCommands
@testable import MonitorServices

/// Unusual arguments, with the results that ceph-mon has for them.
@Suite struct ArgumentEdgeTests {

    @Test(arguments: [
        ("compression_algorithm", "brotli", "zstd"), ("compression_algorithm", "random", "none"),
        ("fingerprint_algorithm", "none", "sha1"), ("dedup_chunk_algorithm", "none", "fastcdc"),
    ])
    func `a pool refuses an algorithm that OSDs lack`(variable: String, bad: String, good: String) throws {
        let world = try OSDCluster(osds: 2)
        _ = try world.monitor.ask("osd pool create", ["pool": "p", "pg_num": .int(8)])
        let codes = try [bad, good, "unset"].map {
            try world.monitor.ask(
                "osd pool set", ["pool": "p", "var": .string(variable), "val": .string($0)]
            )
            .code
        }
        #expect(codes == [-22, 0, 0])
    }

    @Test(arguments: [("0", -22), ("2147483648", -22), ("109951162777600", -22), ("8192", 0)])
    func `an erasure pool needs a stripe width that fits in the map`(unit: String, code: Int) throws {
        let world = try OSDCluster(osds: 4, settings: ["osd_pool_erasure_code_stripe_unit": unit])
        let reply = try world.monitor.ask(
            "osd pool create", ["pool": "p", "pg_num": .int(8), "pool_type": "erasure"])
        #expect(Int(reply.code) == code, "\(reply.status)")
        #expect(world.map.pools.count == (code == 0 ? 1 : 0))
    }

    @Test(arguments: ["64K", "64Ki", "64KiB"])
    func `a pool gets the stripe unit of its profile, however it is written`(unit: String) throws {
        let world = try OSDCluster(osds: 4, release: .tentacle)
        func setProfile(_ unit: String) throws -> Int32 {
            try world.monitor.ask(
                "osd erasure-code-profile set",
                ["name": "e", "profile": .strings(["k=4", "m=2", "stripe_unit=\(unit)"])]
            ).code
        }
        #expect(try [setProfile("1GiB"), setProfile(unit)] == [-22, 0])
        _ = try world.monitor.ask(
            "osd pool create",
            ["pool": "p", "pg_num": .int(8), "pool_type": "erasure", "erasure_code_profile": "e"])
        #expect(world.map.pools.values.map(\.stripeWidth) == [4 * 65536])
    }

    @Test(arguments: [(CephRelease.reef, "allow r", 0), (.reef, "allow q", -22), (.tentacle, "allow q", 0)])
    func `auth caps keeps the first value of a repeated service`(
        release: CephRelease, second: String, code: Int
    ) throws {
        let (monitor, _) = try StubMonitor.newCluster(release: release)
        _ = try monitor.ask("auth add", ["entity": "client.x", "caps": .strings(["mon", "allow rw"])])
        let reply = try monitor.ask(
            "auth caps", ["entity": "client.x", "caps": .strings(["mon", "allow rw", "mon", second])])
        #expect(Int(reply.code) == code)
        #expect(
            String(buffer: try monitor.ask("auth get", ["entity": "client.x"]).output).contains(
                #"mon = "allow rw""#))
    }

    @Test func `the last weight counts if reweightn names an OSD twice`() throws {
        let world = try OSDCluster(osds: 2)
        _ = try world.monitor.ask("osd reweightn", ["weights": "{'1': '0', '1': '32768'}"])
        #expect(world.map.weight(of: 1) == 32768)
    }

    @Test func `a file system cannot require clients of a later release than the cluster`() throws {
        let world = try OSDCluster(osds: 2, release: .reef)
        for pool in ["meta", "data"] {
            _ = try world.monitor.ask("osd pool create", ["pool": .string(pool), "pg_num": .int(8)])
        }
        _ = try world.monitor.ask("fs new", ["fs_name": "a", "metadata": "meta", "data": "data"])
        let codes = try ["squid", "reef"].map {
            try world.monitor.ask("fs set", ["fs_name": "a", "var": "min_compat_client", "val": .string($0)])
                .code
        }
        #expect(codes == [-22, 0])
    }

    @Test(arguments: ["feature-pinging", "elector-pinging"])
    func `the pinging feature is set by either of its names`(name: String) throws {
        let (monitor, _) = try StubMonitor.newCluster()
        let reply = try monitor.ask(
            "mon feature set", ["feature_name": .string(name), "yes_i_really_mean_it": .bool(true)])
        #expect(reply.code == 0)
    }

    @Test func `monitor features with values are a list in JSON`() throws {
        let (monitor, _) = try StubMonitor.newCluster(release: .reef)
        let reply = try monitor.ask("mon feature ls", ["with_value": .bool(true), "format": "json"])
        #expect(String(buffer: reply.output).contains(#""supported":["kraken(1)","luminous(2)","#))
    }

    @Test(arguments: [CephRelease.pacific, .reef, .tentacle])
    func `config set refuses text after an address, except at 16.2`(release: CephRelease) throws {
        let (monitor, _) = try StubMonitor.newCluster(release: release)
        func set(_ name: String, _ value: String) throws -> Int32 {
            try monitor.ask("config set", ["who": "osd", "name": .string(name), "value": .string(value)]).code
        }
        for name in ["public_addr", "cluster_addr", "public_bind_addr"] {
            for value in ["-1", "192.0.2.1 x", "192.0.2.1,192.0.2.2"] {
                #expect(try set(name, value) == (release == .pacific ? 0 : -22), "\(name) \(value)")
            }
            #expect(try set(name, "v2:192.0.2.1:6800/1") == 0)
        }
        // Address vectors may have trailing text at every release.
        #expect(try set("public_addrv", "192.0.2.1 x") == 0)
    }
}
