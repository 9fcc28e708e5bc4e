import CephCluster
import CephCommon
import CephEncoding
import CephPlacement
import MonitorStore
import TestSupport
import Testing

@testable import ClusterRecovery

/// A cluster of 19.2 is recovered from OSDs with `aes` keys, on a host that also has keyrings with `aes256k` keys.
@Suite struct RescuedCiphersTests {
    private let client = AuthEntityName(.client, "other")

    private func collectedMaps() throws -> StoreSource {
        let small = try SnapshotStore(path: "\(Fixtures.directory)/stores/small/store.db")
        var map = try #require(try StoreSource(name: "small", small).newestOSDMap)
        map.requireOSDRelease = .squid
        map.crc = nil
        let epoch = UInt64(map.epoch)
        var transaction = StoreTransaction()
        transaction.put(.full(StorePrefix.osdMap, epoch), map.encoded(level: .squid))
        transaction.put(.firstCommitted(StorePrefix.osdMap), version: epoch)
        transaction.put(.lastCommitted(StorePrefix.osdMap), version: epoch)
        let store = MemoryStore()
        try store.apply(transaction)
        return try StoreSource(name: "osds", store)
    }

    private func rescue(installed: [Int]?) throws -> Rescue {
        var ring = try KeyRing(
            text: """
                [osd.0]
                key = AQBTsyBqxWpRBRAA1qp6lDLyh2Yo0xkFX1Q3uw==
                [client.other]
                key = AQBTsyBqxWpRBRAA1qp6lDLyh2Yo0xkFX1Q3uw==
                caps mon = "allow r"

                """)
        var secure = CryptoKey()
        secure.kind = .aes256k
        ring.keys[client]?.key = secure
        ring.keys[AuthEntityName(.mon)] = EntityAuth(key: secure)
        var inputs = Rescue.Inputs()
        inputs.maps = [try collectedMaps()]
        inputs.keyrings = [SourceKeyring(ring)]
        inputs.members = [("a", "10.0.0.1")]
        inputs.installed = installed
        return try Rescue(inputs)
    }

    @Test func `the empty key of an OSD without a keyring is neither evidence nor a rival of its real key`()
        throws
    {
        var secure = CryptoKey()
        secure.kind = .aes256k
        let (first, second) = (AuthEntityName(.osd, "0"), AuthEntityName(.osd, "1"))
        var inputs = Rescue.Inputs()
        inputs.maps = [try collectedMaps()]
        inputs.keyrings = [
            KeyRing([first: EntityAuth(), second: EntityAuth()]), KeyRing([first: EntityAuth(key: secure)]),
        ].map { SourceKeyring($0) }
        inputs.members = [("a", "10.0.0.1")]
        let rescue = try Rescue(inputs)
        #expect(rescue.monMap.ciphers == .strict)
        #expect(rescue.authKeys.state.keys.secrets[first]?.key == secure)
        #expect(rescue.losses.contains { $0.what.hasPrefix("the keys of osd.1") })
    }

    @Test func `installed daemons without the cipher get a store that they can open`() throws {
        let rescue = try rescue(installed: [19, 2, 3])
        #expect(!rescue.monMap.hasCiphers)
        #expect(rescue.monitorKey == nil)
        #expect(rescue.authKeys.leftOut == [client])
    }

    @Test func `installed daemons with the cipher confirm the keys`() throws {
        let rescue = try rescue(installed: [19, 2, 6])
        #expect(rescue.monMap.ciphers.preferred == .aes256k)
        #expect(rescue.authKeys.state.keys.secrets.contains(client))
        #expect(rescue.cipherAssumption == nil)
    }

    @Test func `without installed daemons, the report names the key that has decided`() throws {
        let rescue = try rescue(installed: nil)
        #expect(rescue.monMap.ciphers.preferred == .aes256k)
        #expect(rescue.losses.contains { $0.meaning.contains("because mon. has an aes256k key") })
    }
}
