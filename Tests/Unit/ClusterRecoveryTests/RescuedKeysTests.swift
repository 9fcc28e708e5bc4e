import CephAuth
import CephCluster
import CephCommon
import CephEncoding
import CephPlacement
import DamagedStores
import MonitorStore
import Testing

@testable import ClusterRecovery
@testable import StoreContents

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

    private func ring(_ name: AuthEntityName, created: UTime) -> KeyRing {
        var random = SystemRandomNumberGenerator()
        return KeyRing([name: EntityAuth(key: .generate(.aes, now: created, using: &random))])
    }

    private func key(
        of name: AuthEntityName, from store: StoreSource, _ rings: [KeyRing], named: [KeyRing] = []
    ) throws -> CryptoKey? {
        var inputs = Rescue.Inputs()
        (inputs.old, inputs.members) = ([store], [("a", nil)])
        inputs.keyrings =
            rings.map { SourceKeyring($0) } + named.map { SourceKeyring($0, origin: .confirmed) }
        return try Rescue(inputs).authKeys.state.keys.secrets[name]?.key
    }

    @Test func `keyrings that disagree need the operator, and the newest one that is named counts`() throws {
        let name = Self.administrator
        let (old, new) = (ring(name, created: UTime(seconds: 1)), ring(name, created: UTime(seconds: 2)))
        #expect(throws: Rescue.Failure.self) { try key(of: name, from: damaged(), [old, new]) }
        #expect(try key(of: name, from: damaged(), [old, new], named: [old, new]) == new.keys[name]?.key)
        #expect(try key(of: name, from: damaged(), [new, old], named: [old]) == old.keys[name]?.key)
    }

    @Test func `a keyring that was only found never replaces a key of the store`() throws {
        let name = Self.administrator
        let store = try StoreSource(name: "old", DamagedStore().store)
        let stored = try #require(try key(of: name, from: store, []))
        let lastCommit = try #require(StoreProfile(store).lastChange)
        let (foreign, rotated) = (ring(name, created: lastCommit), ring(name, created: lastCommit.adding(1)))
        let revoked = KeyRing([name: EntityAuth(key: stored)])
        #expect(try key(of: name, from: store, [foreign]) == stored)
        #expect(throws: Rescue.Failure.self) { try key(of: name, from: store, [rotated]) }
        #expect(throws: Rescue.Failure.self) { try key(of: name, from: store, [revoked, rotated]) }
        #expect(
            try key(of: name, from: store, [revoked, rotated], named: [rotated]) == rotated.keys[name]?.key)
        #expect(try key(of: name, from: store, [revoked, rotated], named: [revoked]) == stored)
    }

    @Test(arguments: [AuthEntityName(.mgr, "x"), AuthEntityName(.osd, "77")])
    func `neither an outdated keyring nor another cluster's replaces a daemon's key in the store`(
        name: AuthEntityName
    )
        throws
    {
        let current = ring(name, created: UTime(seconds: 2))
        let damaged = try DamagedStore()
        let latest = try #require(try damaged.store.version("auth", "full_latest"))
        try damaged.edit("auth", "full_\(latest)", as: AuthFull.self) {
            $0.keys.secrets[name] = current.keys[name]
        }
        let store = try StoreSource(name: "old", damaged.store)
        let (older, newer) = (ring(name, created: UTime(seconds: 1)), ring(name, created: UTime(seconds: 3)))
        #expect(try key(of: name, from: store, [older]) == current.keys[name]?.key)
        #expect(try key(of: name, from: store, [current, newer]) == current.keys[name]?.key)
    }

    @Test(arguments: [true, false])
    func `an OSD's keyring counts if its directory names this cluster`(isOwn: Bool) throws {
        let name = Self.administrator
        let store = try StoreSource(name: "old", DamagedStore().store)
        let newer = ring(name, created: try #require(StoreProfile(store).lastChange))
        let fsid = try #require(store.newestOSDMap?.fsid)
        var inputs = Rescue.Inputs()
        (inputs.old, inputs.members) = ([store], [("a", nil)])
        inputs.keyrings = [SourceKeyring(newer, origin: .osd(cluster: isOwn ? "\(fsid)" : "another"))]
        #expect(try Rescue(inputs).authKeys.replaced == (isOwn ? [name] : []))
    }

    @Test(arguments: [true, false])
    func `a key from after the last commit counts if the configuration next to it names this cluster`(
        isOwn: Bool
    ) throws {
        let name = Self.administrator
        let store = try StoreSource(name: "old", DamagedStore().store)
        let rotated = ring(name, created: try #require(StoreProfile(store).lastChange).adding(1))
        let fsid = try #require(store.newestOSDMap?.fsid)
        var inputs = Rescue.Inputs()
        (inputs.old, inputs.members) = ([store], [("a", nil)])
        inputs.keyrings = [SourceKeyring(rotated, origin: .configured(name, isOwn ? fsid : .zero))]
        #expect((try? Rescue(inputs))?.authKeys.replaced == (isOwn ? [name] : nil))
        // No client takes its key from another entity's file.
        inputs.keyrings = [SourceKeyring(rotated, origin: .configured(AuthEntityName(.mon), fsid))]
        #expect(throws: Rescue.Failure.self) { try Rescue(inputs) }
    }

    @Test func `an old monmap admits the secure keys that have replaced its weak ones`() throws {
        let damaged = try DamagedStore(.tentacle)
        let epoch = try #require(try damaged.store.version("monmap", "last_committed"))
        try damaged.edit("monmap", "\(epoch)", as: MonMap.self) { $0.ciphers.allowed = [.aes] }
        var inputs = Rescue.Inputs()
        (inputs.old, inputs.members) = ([try StoreSource(name: "old", damaged.store)], [("a", nil)])
        #expect(try Rescue(inputs).monMap.ciphers.allowed == [.aes, .aes256k])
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
        (inputs.keyrings, inputs.members) = ([SourceKeyring(ring)], [("a", nil)])
        var rescue = try Rescue(inputs)
        #expect(
            rescue.authKeys.state.keys.secrets[Self.administrator]?.key == ring.keys[Self.administrator]?.key)
        #expect(rescue.authKeys.leftOut == [AuthEntityName(.client, "removed")])
        let isNew = rescue.ensureAdministrator(CryptoKey())
        #expect(!isNew)
    }
}
