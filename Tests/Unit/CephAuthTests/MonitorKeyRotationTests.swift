import CephAuth
import CephCluster
import CephEncoding
import Synchronization
import Testing

/// Connections between monitors after `auth rotate mon.`.
struct MonitorKeyRotationTests {
    private static let name = AuthEntityName(.mon)
    private let old: EntityAuth
    private let new: EntityAuth

    init() {
        let cluster = TestCluster(seed: 9)
        var random = cluster.source
        old = EntityAuth(key: .generate(.aes256k, now: cluster.now, using: &random))
        new = EntityAuth(key: .generate(.aes256k, now: cluster.now, using: &random))
    }

    private func monitor(
        stored: EntityAuth, file: EntityAuth, prefersKeyring: Bool = false,
        use: KeyServer.KeyringUse = .offered
    ) -> MonitorAuthServer.Environment {
        let cluster = TestCluster(cipher: .aes256k, ciphers: .strict)
        cluster.state.withLock {
            $0.keys.data.secrets[Self.name] = stored
            $0.keys.keyring = KeyRing([Self.name: file])
            $0.keys.prefersKeyring = prefersKeyring
            $0.keys.keyringUse = use
        }
        return cluster.environment
    }

    /// Makes four consecutive connections, and reports which are accepted.
    private func attempts(
        from client: MonitorAuthServer.Environment, to server: MonitorAuthServer.Environment
    ) -> [Bool] {
        let peer = MonitorPeerAuthClient(name: AuthEntityName(.mon, "b"), environment: client)
        return (0..<4).map { _ in (try? MonitorAuthServer(server).agree(with: peer, as: .mon)) != nil }
    }

    @Test func `a monitor that missed a rotation falls back to the key in its keyring file`() {
        let accepted = attempts(from: monitor(stored: old, file: new), to: monitor(stored: new, file: old))
        #expect(accepted == [false, true, true, true])
    }

    @Test func `a monitor keeps presenting the stored key while that key is accepted`() {
        let current = monitor(stored: new, file: old)
        #expect(attempts(from: current, to: current) == [true, true, true, true])
    }

    @Test func `the replaced key is refused although the keyring file still has it`() {
        let accepted = attempts(from: monitor(stored: old, file: old), to: monitor(stored: new, file: old))
        #expect(!accepted.contains(true))
    }

    @Test func `the replaced key is not presented to a peer that has only that key`() {
        let accepted = attempts(
            from: monitor(stored: new, file: old, use: .unused), to: monitor(stored: old, file: old))
        #expect(!accepted.contains(true))
    }

    @Test(arguments: [true, false])
    func `both ends record which of two accepted keys has opened the session`(isNew: Bool) throws {
        let entry = isNew ? new : old
        let peer = MonitorPeerAuthClient(
            name: AuthEntityName(.mon, "b"), environment: monitor(stored: entry, file: entry))
        let server = MonitorAuthServer(monitor(stored: new, file: old, use: .accepted))
        let agreement = try server.agree(with: peer, as: .mon)
        #expect(agreement.server.provenKey == entry.key)
        #expect(agreement.client.provenKey == entry.key)
    }

    @Test func `an imported entry without a key leaves the keyring's key in force`() {
        let current = monitor(stored: EntityAuth(key: CryptoKey()), file: old, use: .unused)
        #expect(!attempts(from: current, to: current).contains(false))
    }

    @Test func `with use-mon-keyring the file's key comes first, and the stored key second`() {
        let current = monitor(stored: new, file: new)
        let returning = monitor(stored: old, file: new, prefersKeyring: true)
        #expect(!attempts(from: returning, to: current).contains(false))
        #expect(!attempts(from: current, to: returning).contains(false))
        let rotatedSinceStart = monitor(stored: new, file: old, prefersKeyring: true)
        #expect(attempts(from: rotatedSinceStart, to: current) == [false, true, true, true])
    }
}
