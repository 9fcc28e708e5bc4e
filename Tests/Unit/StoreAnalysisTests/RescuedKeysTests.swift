import CephCluster
import DamagedStores
import MonitorStore
import StoreAnalysis
import Testing

@Suite struct RescuedKeysTests {
    private static let administrator = AuthEntityName(.client, "admin")

    /// A store whose newest auth data lacks `client.admin`.
    private func damaged() throws -> StoreSource {
        let damaged = try DamagedStore()
        let latest = try #require(try damaged.store.version("auth", "full_latest"))
        for key in try damaged.store.keys(of: "auth") {
            if let version = UInt64(key), version > latest { damaged.erase("auth", key) }
        }
        try damaged.edit("auth", "full_\(latest)", as: AuthFull.self) {
            $0.keys.secrets[Self.administrator] = nil
        }
        return try StoreSource(name: "old", damaged.store)
    }

    @Test func `a newer store that has lost its full versions adds its keys to those of an older store`()
        throws
    {
        let (older, newer) = (try DamagedStore(), try DamagedStore())
        let last = try #require(try newer.store.version("auth", "last_committed"))
        for key in try newer.store.keys(of: "auth") { newer.erase("auth", key) }
        let name = AuthEntityName(.client, "later")
        var change = StoreTransaction()
        let added = AuthVersion([AuthMonitorIncremental(.add(name, EntityAuth()), release: .pacific)])
        change.put("auth", last + 5, added.encoded())
        try newer.store.apply(change)
        var inputs = Rescue.Inputs()
        inputs.old = try [newer, older].map { try StoreSource(name: "old", $0.store) }
        inputs.members = [("a", nil)]
        let keys = try Rescue(inputs).authKeys.state.keys.secrets
        #expect(keys.contains(name))
        #expect(keys.contains(Self.administrator))
    }

    @Test func `the admin keyring is used if the store lacks its key, and other keyrings are not`() throws {
        let text = """
            [client.admin]
            key = AQBTsyBqxWpRBRAA1qp6lDLyh2Yo0xkFX1Q3uw==
            caps mon = "allow *"
            [client.removed]
            key = AQBTsyBqxWpRBRAA1qp6lDLyh2Yo0xkFX1Q3uw==
            caps mon = "allow *"

            """
        let ring = try KeyRing(text: text)
        var inputs = Rescue.Inputs()
        inputs.old = [try damaged()]
        (inputs.keyrings, inputs.members) = ([ring], [("a", nil)])
        var rescue = try Rescue(inputs)
        #expect(
            rescue.authKeys.state.keys.secrets[Self.administrator]?.key == ring.keys[Self.administrator]?.key)
        #expect(rescue.authKeys.leftOut == [AuthEntityName(.client, "removed")])
        let isNew = rescue.ensureAdministrator(CryptoKey())
        #expect(!isNew)
    }
}
