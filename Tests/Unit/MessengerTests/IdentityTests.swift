import CephAuth
import CephCluster
import CephEncoding
import CephMessages
import NIOConcurrencyHelpers
import NIOCore
import TestSupport
import Testing

@testable import Messenger

/// Tests peers that claim a false identity.
@Suite(.ownThreads) struct IdentityTests {
    /// Over msgr v1 only monitors authenticate in the handshake. Other peers use `MAuth` messages later.
    @Test(arguments: [(false, EntityType.mon), (false, .osd), (false, .mds), (false, .mgr), (true, .mon)])
    func `a client's key cannot authenticate a monitor or a daemon`(isV1: Bool, type: EntityType) throws {
        let keys = TestKeys(modes: [.crc])
        var pair = WirePair(isV1: isV1, keys: keys, clientType: type, authClient: keys.client())
        pair.start()
        let error = #expect(throws: WireError.self) { try pair.run() }
        #expect(error?.authenticationErrno == 13)
        #expect(!pair.server.isReady && pair.server.authentication == nil)
        #expect(pair.messagesToServer.isEmpty)
    }

    /// An NVMe-oF gateway renames itself after its first session.
    @Test(arguments: [EntityType.mgr, .mon, .osd, .mds])
    func `a client that reconnects as a manager stays a client, and as any other daemon is refused`(
        type: EntityType
    ) throws {
        let keys = TestKeys(modes: [.crc])
        let client = keys.client()
        var first = WirePair(isV1: false, keys: keys, authClient: client)
        first.start()
        try first.run()
        var second = WirePair(isV1: false, keys: keys, clientType: type, authClient: client)
        second.start()
        if type == .mgr {
            try second.run()
            #expect(second.server.isReady && second.server.peerType == .client)
        } else {
            #expect(throws: WireError.self) { try second.run() }
            #expect(second.server.authentication == nil)
        }
    }

    @Test func `only the shared monitor key authenticates a monitor, not a key with a similar name`() throws {
        let (own, other) = (AuthEntityName(.mon), AuthEntityName(.mon, "a"))
        let key = CryptoKey(aes: (1, 2), created: .zero)
        #expect(AuthResult(entityName: own, sessionKey: key).proves(.mon))
        #expect(!AuthResult(entityName: other, sessionKey: key).proves(.mon))
        #expect(AuthResult(entityName: own, sessionKey: key).proves(.client))
        #expect(!AuthResult(entityName: own, sessionKey: key).proves(.osd))
        // A cluster without cephx accepts claimed names.
        #expect(AuthResult(entityName: other).proves(.mon))
        #expect(!AuthResult(entityName: TestKeys.admin).proves(.mon))
    }

    @Test func `a peer's entity number comes from its key`() {
        let osd = AuthResult(entityName: AuthEntityName(.osd, "3"), globalID: 4100)
        #expect(osd.name(ofPeerSaying: EntityName(.osd, 7)) == EntityName(.osd, 3))
        #expect(osd.name(ofPeerSaying: EntityName(.client, 4100)) == EntityName(.client, 4100))
        #expect(osd.name(ofPeerSaying: EntityName(.client, 4101)) == EntityName(.client, -1))
        #expect(osd.name(ofPeerSaying: EntityName(.mds, 0)) == nil)
        #expect(osd.name(ofPeerSaying: EntityName(EntityType(rawValue: 255), 0)) == nil)
    }

    @Test(arguments: [false, true])
    func `a message's header cannot change its sender`(isV1: Bool) async throws {
        let network = TestNetwork(modes: [.crc])
        let served = Recorder()
        let monitor = try await network.monitor(0, served)
        let client = network.client(Recorder())
        let connection = client.connect(to: TestAddress.only(isV1, of: monitor.ownAddresses), type: .mon)
        var lie = ping(1)
        lie.source = EntityName(.mon, 1)
        connection.send(lie)
        try await served.wait { $0.tids == [1] }
        let accepted = try #require(served.state.withLockedValue { $0.connections.first })
        #expect(accepted.peerType == .client)
        #expect(served.state.withLockedValue { $0.sources.allSatisfy { $0.type == .client } })
        await client.shutdown()
        await monitor.shutdown()
    }

    /// The second peer has a valid key too, but a different identity and capabilities.
    @Test func `only the peer that opened a session can resume it`() async throws {
        let network = TestNetwork(modes: [.crc])
        let served = Recorder()
        let policy = ConnectionPolicy.statefulServer()
        let monitor = try await network.monitor(0, served) { $0.policies.byType[.client] = policy }
        func client(_ name: AuthEntityName) async throws -> Messenger {
            let client = network.client(Recorder()) {
                $0.authClient = network.keys.client(name, keyring: network.keys.everybody)
                $0.policies = PolicySet(standard: .losslessClient())
                $0.nonce = 77
            }
            _ = client.connect(to: monitor.ownAddresses, type: .mon)
            return client
        }
        let honest = try await client(TestKeys.admin)
        try await served.wait { $0.ready == 1 }
        let known = try #require(served.state.withLockedValue { $0.connections.first })
        #expect(known.hasPeer(.client, known.auth))
        #expect(!known.hasPeer(.client, AuthResult(entityName: AuthEntityName(.mon))))
        #expect(!known.hasPeer(.osd, known.auth))
        let thief = try await client(AuthEntityName(.mon))
        let attempt = try #require(thief.connections.first)
        try await eventually("the first attempt has ended") {
            attempt.isClosed || attempt.isReady || attempt.state.withLockedValue { $0.attempt } >= 2
        }
        #expect(known.auth?.entityName == TestKeys.admin)
        #expect(served.state.withLockedValue { $0.ready } == 1)
        await thief.shutdown()
        await honest.shutdown()
        await monitor.shutdown()
    }
}

extension TestKeys {
    /// The cluster's keys and the shared monitor key.
    fileprivate var everybody: KeyRing {
        var all = KeyRing(keys.data)
        for (name, auth) in keys.keyring.keys { all.keys[name] = auth }
        return all
    }
}
