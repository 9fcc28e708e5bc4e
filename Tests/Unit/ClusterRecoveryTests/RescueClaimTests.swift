import CephCluster
import CephEncoding
import CephPlacement
import DamagedStores
import MonitorStore
import Testing

@testable import ClusterRecovery
@testable import StoreCheck
@testable import StoreContents
@testable import StoreUndelete

/// Recoveries from a store with the file system `shared` in pools 3 and 4, after which the osdmap has changed.
final class RescueClaimTests {
    private let old: DamagedStore
    private var history: MapHistory
    private var inputs = Rescue.Inputs()

    init() throws {
        old = try DamagedStore()
        history = MapHistory(try ClusterState(old.store).osdMap)
        inputs.old = [try StoreSource(name: "backup", old.store)]
        inputs.members = [("a", "10.0.0.1")]
    }

    private var newer: MemoryStore { get throws { try history.store(at: history.last.epoch, on: old.store) } }

    private func rescue() throws -> Rescue {
        if history.maps.count > 1 { inputs.maps = [try StoreSource(name: "OSDs", newer)] }
        return try Rescue(inputs)
    }

    private func loss(_ text: String) throws -> RescueLoss {
        try #require(try rescue().losses.first { $0.what.contains(text) })
    }

    private func tag(_ roles: [Int64: String], for name: String) throws {
        let map = history.last
        try history.commit(at: 1_800_000_000) { change in
            for (id, role) in roles {
                change.newPools[id] = map.pools[id]
                change.newPools[id]?.applicationMetadata["cephfs"] = [role: name]
            }
        }
    }

    @Test func `the age of a source is a loss although the osdmap is the same`() throws {
        #expect(try loss("backup").what.contains("changes after 2026-11-21"))
    }

    @Test(arguments: [(UInt32(1_900_000_000), true), (1, false)])
    func `a given keyring that differs from the store is reported, and used if it is newer`(
        created: UInt32, isUsed: Bool
    ) throws {
        let (name, key) = (
            AuthEntityName(.client, "admin"), CryptoKey(aes: (1, 2), created: UTime(seconds: created))
        )
        inputs.keyrings = [
            SourceKeyring(KeyRing([name: EntityAuth(key: key, capTexts: [])]), origin: .confirmed)
        ]
        #expect(try (rescue().authKeys.state.keys.secrets[name]?.key == key) == isUsed)
        _ = try loss("client.admin")
    }

    @Test func `check finds a file system without pools, and a recovery drops it`() throws {
        try history.commit(at: 1_800_000_000) { $0.oldPools = [3, 4] }
        #expect(
            try StoreChecker.check(newer).findings.contains {
                $0.severity == .error && $0.sentence.contains("'shared'")
            })
        let store = MemoryStore()
        try rescue().write { try store.apply($0) }
        #expect(try ClusterState(store).fsMap.filesystems.isEmpty)
        #expect(try StoreChecker.check(store).count(.error) == 0)
        _ = try loss("'shared'")
    }

    @Test func `a file system that is newer than the backup gets its commands, and the warning about ranks`()
        throws
    {
        try tag([1: "metadata", 2: "data"], for: "homes")
        #expect(try loss("'homes'").commands.first == "ceph fs new homes rbd coded --force --recover")
        #expect(try loss("'homes'").meaning.contains("more than one active MDS"))
    }

    @Test func `the first data pool is the one that the file system was created with, not the oldest`() throws
    {
        try tag([1: "data"], for: "shared")
        #expect(try loss("pools of file system 'shared'").commands.last == "ceph fs add_data_pool shared rbd")
        inputs.old = []
        #expect(
            try loss("'shared'").commands.first
                == "ceph fs new shared cephfs.meta cephfs.data --force --recover")
    }

    @Test func `of two metadata pools, both are named and none is picked`() throws {
        try tag([1: "metadata", 2: "data"], for: "shared")
        inputs.old = []
        let loss = try loss("'shared'")
        #expect(
            loss.meaning.contains("rbd, cephfs.meta") && loss.commands.first?.contains("METADATA") == true)
    }

    @Test func `check finds a pool without its rule`() throws {
        var pool = history.last.pools[1]
        pool?.crushRule = 77
        try history.commit(at: 1_800_000_000) { $0.newPools[1] = pool }
        #expect(try StoreChecker.check(newer).findings.contains { $0.sentence.contains("rule 77") })
        _ = try loss("rule 77")
    }

    @Test func `undelete names the uses of an RBD pool that a new pool id breaks`() throws {
        var now = history.last
        now.pools[1] = nil
        let text = LostPools.find(history.last, now).map { $0.script.text(freePath: { $0 }, write: \.name) }
            .joined()
        #expect(text.contains("clones") && text.contains("--data-pool"))
    }
}
