import CephCluster
import CephEncoding
import ConsensusTypes
import MonitorStore
import NIOCore
import SeededRandom
import TestClusters
import TestSupport
import Testing

@testable import CephCommands
@testable import MonitorServices

/// Two different byte strings never name the same object.
@Suite struct ByteNameTests {
    /// Commands in which `@` stands for a name.
    struct Kind: CustomTestStringConvertible {
        let create: String
        let remove: String
        /// A command that succeeds only if the object exists.
        let probe: String

        var testDescription: String { create }
    }

    private static let kinds = [
        Kind(
            create: #""osd pool create","pool":@,"pg_num":1"#,
            remove: #""osd pool rm","pool":@,"pool2":@,"yes_i_really_really_mean_it":true"#,
            probe: #""osd pool get","pool":@,"var":"size""#),
        Kind(
            create: #""config-key set","key":@,"val":"v""#, remove: #""config-key rm","key":@"#,
            probe: #""config-key get","key":@"#),
        Kind(
            create: #""osd crush add-bucket","name":@,"type":"host""#, remove: #""osd crush rm","name":@"#,
            probe: #""osd crush ls","node":@"#),
        Kind(
            create: #""osd crush rule create-replicated","name":@,"root":"default","type":"host""#,
            remove: #""osd crush rule rm","name":@"#, probe: #""osd crush rule dump","name":@"#),
        Kind(
            create: #""osd erasure-code-profile set","name":@"#,
            remove: #""osd erasure-code-profile rm","name":@"#,
            probe: #""osd erasure-code-profile get","name":@"#),
        Kind(
            create: #""osd pool application enable","pool":"p","app":@,"yes_i_really_mean_it":true"#,
            remove: #""osd pool application disable","pool":"p","app":@,"yes_i_really_mean_it":true"#,
            probe: #""osd pool application get","pool":"p","app":@"#),
        Kind(
            create: #""auth add","entity":"client.@,"caps":["mon","allow r"]"#,
            remove: #""auth rm","entity":"client.@"#,
            probe: #""auth get","entity":"client.@"#),
    ]

    private let monitor: StubMonitor

    init() throws {
        var options = MonitorOptions()
        _ = try options.set("mon_allow_pool_delete", to: "true", at: .override)
        monitor = try StubMonitor.newCluster(options: options).0
        #expect(try run(#""osd pool create","pool":"p","pg_num":1"#, []).code == 0)
    }

    private func run(_ template: String, _ name: [UInt8]) throws -> CommandReply {
        let quoted = AwkwardBytes.json(name)
        var json = Array(#"{"prefix":"#.utf8)
        for byte in template.utf8 {
            json +=
                byte != UInt8(ascii: "@")
                ? [byte] : json.last == UInt8(ascii: ".") ? Array(quoted.dropFirst()) : quoted
        }
        return try monitor.ask(json: String(cephBytes: json + [UInt8(ascii: "}")]))
    }

    @Test(arguments: kinds) func `a lookalike neither finds nor removes an object`(kind: Kind) throws {
        var random = SeededRandom(seed: 4)
        var created = 0
        for (one, other) in AwkwardBytes.lookalikes + AwkwardBytes.lookalikes.map({ ($1, $0) }) {
            for start in [[0x6e], [0x6e] + AwkwardBytes.random(using: &random)] as [[UInt8]] {
                // Ceph restricts the characters of some names.
                guard try run(kind.create, start + one).code == 0 else { continue }
                created += 1
                #expect(try run(kind.probe, start + other).code != 0, "\(start + other)")
                _ = try run(kind.remove, start + other)
                #expect(try run(kind.probe, start + one).code == 0, "\(start + one)")
                #expect(try run(kind.remove, start + one).code == 0)
            }
        }
        #expect(created > 0)
    }

    @Test func `a capability for one key does not cover a lookalike`() throws {
        for (one, other) in AwkwardBytes.lookalikes {
            func arguments(_ key: [UInt8]) throws -> [String: String] {
                let json = Array(#"{"prefix":"x","key":"#.utf8) + AwkwardBytes.json(key) + [UInt8(ascii: "}")]
                return try CommandArguments(json: [String(cephBytes: json)]).values.mapValues(\.text)
            }
            let text = Array(#"allow command "config-key get" with key="#.utf8) + AwkwardBytes.json(one)
            let caps = try MonCap(String(cephBytes: text))
            let allowed = try [one, other].map {
                caps.isCapable(
                    AuthEntityName(.client, "u"), service: "config-key", command: "config-key get",
                    arguments: try arguments($0), needs: .read, peer: EntityAddress())
            }
            #expect(allowed == [true, false], "\(one)")
        }
    }

    @Test func `names are listed in the order of their bytes`() {
        var random = SeededRandom(seed: 5)
        let names = Set((0..<500).map { _ in AwkwardBytes.random(using: &random) })
        let map = CephMap(names.map { (String(cephBytes: $0), 0) })
        #expect(map.keys.map(\.cephBytes) == names.sorted { $0.lexicographicallyPrecedes($1) })
    }
}
