import CephCluster
import CephCommon
import CephEncoding
import CephPlacement
import DamagedStores
import Foundation
import NIOCore
import Testing

@testable import StoreContents
@testable import StoreUndelete

/// The commands of `undelete` for unusual names and states.
struct RestoreCommandTests {
    private let map: OSDMap

    init() throws { map = try ClusterState(RecordedMoments.newest()).osdMap }

    private func text(_ script: RestoreScript) -> String { script.text(freePath: { $0 }, write: \.name) }

    private func addRule(_ name: String, to map: inout OSDMap, steps: [CrushRule.Step]? = nil) throws -> Int {
        let model = try #require(map.crush.rule(0))
        return try map.crush.addRule(
            named: name, type: model.type, minSize: 1, maxSize: 10, steps: steps ?? model.steps)
    }

    private func restoredCrush(_ before: OSDMap, _ now: OSDMap) throws -> CrushMap {
        var bytes = ByteBuffer()
        func keep(_ file: RestoreScript.File) -> String {
            bytes = file.bytes
            return file.name
        }
        _ = try #require(LostCrush.find(before, now).first).script.text(freePath: { $0 }, write: keep)
        return try CrushMap.decode(from: bytes)
    }

    @Test func `A restored CRUSH map leaves a reused rule id to the newer rule`() throws {
        var (before, now) = (map, map)
        var steps = try #require(map.crush.rule(0)).steps
        steps[1].argument1 = 2
        let id = try addRule("removed", to: &before, steps: steps)
        #expect(try addRule("newer", to: &now) == id)
        let crush = try restoredCrush(before, now)
        #expect(crush.rule(named: "newer") == id)
        #expect(crush.rule(named: "removed").flatMap { crush.rule($0) }?.steps == steps)
    }

    @Test func `A restored CRUSH map keeps the ids of rules that were created again in another order`() throws
    {
        var (before, now) = (map, map)
        for name in ["a", "b"] { _ = try addRule(name, to: &before) }
        for name in ["b", "a"] { _ = try addRule(name, to: &now) }
        #expect(try restoredCrush(before, now).ruleNames == now.crush.ruleNames)
    }

    @Test func `The size of a pool with nosizechange is restored, and the flag stays`() throws {
        var now = map
        let id = try #require(map.pool(named: "rbd"))
        now.pools[id]?.size = 5
        now.pools[id]?.flags.insert(.noSizeChange)
        let thing = try #require(LostPools.find(map, now).first { $0.name == ["rbd", "size"] })
        #expect(
            text(thing.script).split(separator: "\n").map { $0.dropFirst("ceph osd pool set rbd ".count) }
                == [
                    "nosizechange false", "size 3", "nosizechange true",
                ])
    }

    /// `fs new` gives a metadata pool such a minimum.
    @Test(arguments: [false, true])
    func `A pool gets the PGs that its pg_num_min requires before that option`(isRemoved: Bool) throws {
        var before = map
        let id = try #require(map.pool(named: "rbd"))
        before.pools[id]?.options[try #require(PoolOptions.Key(name: "pg_num_min"))] = .int(512)
        var now = map
        if isRemoved { now.pools[id] = nil }
        let lines = text(try #require(LostPools.find(before, now).first).script)
        let count = try #require(
            lines.range(of: isRemoved ? "pool create rbd 512 512" : "rbd pg_num 512"), "\(lines)")
        #expect(lines[count.upperBound...].contains("rbd pg_num_min 512"))
    }

    @Test func `Comment characters in entity names and caps are escaped`() throws {
        let name = try #require(AuthEntityName(#"client.a;b\c"#))
        let keyring = KeyRing([name: EntityAuth(key: CryptoKey(), capTexts: [("mon", "allow r; allow w")])])
        let script = text(LostKeys.script(keyring, name: "\(name)", release: .reef))
        #expect(
            script.contains(#"[client.a\;b\\c]"#) && script.contains(#""allow r\; allow w""#), "\(script)")
    }

    @Test func `Options that hold keys are secret, and counts of keys are not`() {
        for name in [
            "rgw_crypt_default_encryption_key", "rgw_crypt_s3_kms_encryption_keys", "rgw_sts_key", "key",
        ] {
            #expect(SecretText.isSecret(option: name), "\(name)")
        }
        for name in ["mon_sync_max_payload_keys", "keyring", "debug_ms"] {
            #expect(!SecretText.isSecret(option: name), "\(name)")
        }
    }
}
