import CephCluster
import CephEncoding
import CephMessages
import CephPlacement
import Consensus
import ConsensusTypes
import NIOCore
import TestClusters
import Testing

@testable import CephCommands
@testable import MonitorServices

/// Commands that the OSD map refuses, which must then leave it as it was.
@Suite struct MapRefusalTests {
    private let cluster: OSDCluster
    private var monitor: StubMonitor { cluster.monitor }

    init() throws {
        cluster = try OSDCluster(osds: 2, release: .tentacle)
        try cluster.createPool("p")
    }

    private func refuses(
        _ prefix: String, _ arguments: [String: CommandValue], _ reason: String,
        sourceLocation: SourceLocation = #_sourceLocation
    ) throws {
        let epoch = cluster.map.epoch
        let status = try monitor.refusal(prefix, arguments) ?? "accepted"
        #expect(status.contains(reason), sourceLocation: sourceLocation)
        #expect(cluster.map.epoch == epoch, sourceLocation: sourceLocation)
    }

    @Test func `numbers below their range are refused`() throws {
        try refuses("osd create", ["id": -1], "invalid osd id value")
        try refuses("osd reweight", ["id": 0, "weight": .float(-1)], "weight must be >= 0")
        try refuses(
            "osd pool set", ["pool": "p", "var": "compression_required_ratio", "val": "-1"], "out of range")
        try refuses("osd new", ["uuid": .string("\(CephUUID.zero)")], "invalid UUID")
        try refuses("osd down", ["ids": .strings(["65536"])], "too large")
    }

    @Test func `a ratio that underflows is refused`() throws {
        try refuses(
            "osd pool set", ["pool": "p", "var": "target_size_ratio", "val": "1e-400"],
            "strict_strtod: floating point overflow or underflow parsing '1e-400'")
    }

    @Test func `empty names are refused`() throws {
        try refuses("osd pool application enable", ["pool": "p", "app": ""], "name must be provided")
        try refuses(
            "osd crush rule rename", ["srcname": "replicated_rule", "dstname": ""], "must specify both")
        try refuses("osd set-group", ["flags": "noout", "who": .strings([])], "at least one")
        #expect(try monitor.ask("osd pool create", ["pool": ""]).code == -22)
    }

    @Test func `an application's metadata is bounded`() throws {
        try monitor.run("osd pool application enable", ["pool": "p", "app": "a"])
        func entry(_ key: String, _ value: String) -> [String: CommandValue] {
            ["pool": "p", "app": "a", "key": .string(key), "value": .string(value)]
        }
        try refuses("osd pool application set", entry("", "v"), "key must be provided")
        try refuses("osd pool application set", entry("k", String(repeating: "v", count: 129)), "too long")
        for key in 0..<64 { try monitor.run("osd pool application set", entry("k\(key)", "v")) }
        try refuses("osd pool application set", entry("k", "v"), "too many keys")
        try monitor.run("osd pool application set", entry("k0", String(repeating: "v", count: 128)))
    }

    @Test func `buckets are swapped only if the source is an orphan, or with consent`() throws {
        let destination = cluster.map.crush.item(named: "host1")
        try refuses("osd crush swap-bucket", ["source": "host0", "dest": "host1"], "not an orphan")
        try monitor.run(
            "osd crush swap-bucket", ["source": "host0", "dest": "host1", "yes_i_really_mean_it": true])
        #expect(cluster.map.crush.parent(of: 0) == destination)
    }

    @Test func `straw buckets have no weight sets until they are converted`() throws {
        try monitor.run("osd crush tunables", ["profile": "firefly"])
        try monitor.run("osd crush add-bucket", ["name": "old", "type": "host"])
        try refuses("osd crush weight-set create-compat", [:], "not straw2")
        try refuses(
            "osd crush swap-bucket", ["source": "old", "dest": "host1"], "straw != dest bucket alg straw2")
        try monitor.run("osd crush set-all-straw-buckets-to-straw2")
        try monitor.run("osd crush weight-set create-compat")
    }

    @Test func `features that old clients lack need a newer minimum release`() throws {
        try monitor.editOSDMap { $0.draft.requireClients(.dumpling) }
        try refuses("osd crush weight-set create", ["pool": "p", "mode": "flat"], "< luminous")
        try refuses("osd primary-affinity", ["id": 0, "weight": .float(0.5)], "< firefly")
    }

    @Test func `a device moves like a bucket`() throws {
        try monitor.run("osd crush move", ["name": "osd.0", "args": .strings(["host=host1"])])
        #expect(cluster.map.crush.parent(of: 0) == cluster.map.crush.item(named: "host1"))
    }

    @Test func `an erasure rule needs the device class of its profile, and then takes only that class`()
        throws
    {
        try monitor.run(
            "osd erasure-code-profile set",
            ["name": "fast", "profile": .strings(["k=2", "m=1", "crush-device-class=ssd"])])
        try refuses(
            "osd crush rule create-erasure", ["name": "e", "profile": "fast"], "class ssd does not exist")
        try monitor.run("osd crush set-device-class", ["class": "ssd", "ids": .strings(["0"])])
        try monitor.run("osd crush rule create-erasure", ["name": "e", "profile": "fast"])
        #expect(try monitor.output("osd crush rule dump", ["name": "e"]).contains("default~ssd"))
    }

    @Test(arguments: ["osd crush rule create-erasure", "osd pool create"])
    func `the default profile comes back when it is needed`(_ command: String) throws {
        try monitor.run("osd erasure-code-profile rm", ["name": "default"])
        try monitor.run(command, ["name": "e", "pool": "e", "pool_type": "erasure", "pg_num": 1])
        #expect(cluster.map.erasureCodeProfiles.contains("default"))
    }

    @Test func `a stripe unit must fit the code's alignment`() throws {
        let profile = CommandValue.strings(["plugin=isa", "k=2", "m=1", "stripe_unit=4097"])
        try refuses(
            "osd erasure-code-profile set", ["name": "odd", "profile": profile, "force": true],
            "Would be padded")
    }

    @Test func `a stretched pool needs a rule of its kind and sensible sizes`() throws {
        try monitor.run("osd crush rule create-erasure", ["name": "e"])
        let valid: [String: CommandValue] = [
            "pool": "p", "peering_crush_bucket_count": 2, "peering_crush_bucket_target": 2,
            "peering_crush_bucket_barrier": "host", "crush_rule": "replicated_rule", "size": 2, "min_size": 1,
        ]
        let faults: [(String, CommandValue, String)] = [
            ("peering_crush_bucket_barrier", "", "must be provided"), ("crush_rule", "", "must be provided"),
            ("crush_rule", "e", "type does not match"), ("size", -1, "non-negative"),
            ("min_size", -1, "non-negative"), ("min_size", 0, "between 1 and size"),
        ]
        for (name, value, reason) in faults {
            try refuses("osd pool stretch set", valid.merging([name: value]) { $1 }, reason)
        }
        try monitor.run("osd pool stretch set", valid)
    }

    @Test func `an OSD twice in an upmap counts once`() throws {
        try monitor.run(
            "osd set-require-min-compat-client", ["version": "luminous", "yes_i_really_mean_it": true])
        let status = try monitor.run("osd pg-upmap", ["pgid": "1.0", "id": .ints([1, 1])])
        #expect(status == "osd.1 already exists, set 1.0 pg_upmap mapping to [1]")
    }

    @Test func `a release is required of the OSDs only if those that are up have it`() throws {
        try monitor.editOSDMap {
            $0.draft.requireOSDs(.squid)
            $0.draft.withXInfo(of: 0, in: $0.next) { $0.features = CephFeatures.reef.rawValue }
        }
        try refuses("osd require-osd-release", ["release": "tentacle"], "not all up OSDs")
        try monitor.run("osd down", ["ids": .strings(["0", "1"])])
        try refuses("osd require-osd-release", ["release": "tentacle"], "no OSDs are up")
    }

    @Test func `a repeated osd new must bring the same secrets`() throws {
        func new(_ secrets: String) throws -> Int32 {
            try monitor.ask(
                "osd new", ["uuid": .string("\(OSDCluster.uuid(7))")],
                input: ByteBuffer(string: "{\(secrets)}")
            ).code
        }
        let key = "\"AQD8hAFrSx3pOhAAS0fXSdbCvbx+r+dCE2FnYA==\""
        let lockbox = #""cephx_secret": \#(key), "cephx_lockbox_secret": \#(key)"#
        #expect(try new(lockbox) == -22)
        #expect(
            try [new(lockbox + #", "dmcrypt_key": "x""#), new(lockbox + #", "dmcrypt_key": "x""#)] == [0, 0])
        #expect(try new(lockbox + #", "dmcrypt_key": "y""#) == -17)
        try monitor.run("auth rm", ["entity": "osd.2"])
        #expect(try new(lockbox + #", "dmcrypt_key": "x""#) == -17)
    }

    @Test func `a minimum client release is refused while an older client is connected`() throws {
        let old = Session(
            connection: ConnectionID(99), name: EntityName(.client, 1),
            features: CephRelease.jewel.clientFeatures(at: .tentacle))
        monitor.sessionOpened(old)
        try refuses("osd set-require-min-compat-client", ["version": "luminous"], "1 connected client(s)")
    }

    @Test func `many identical and different dumps at once all get a reply`() throws {
        var answers: [Int32] = []
        monitor.turn {
            for epoch: Int64 in [1, 1, 2, 2] {
                for format: CommandValue in ["plain", "json", "json-pretty", "xml", "xml-pretty"] {
                    let arguments = CommandArguments(
                        prefix: "osd dump", ["epoch": .int(epoch), "format": format])
                    monitor.execute(arguments, session: cluster.client()) { answers.append($0.code) }
                }
            }
        }
        try cluster.environment.advance(by: .seconds(1))
        #expect(answers == Array(repeating: 0, count: 20))
    }
}
