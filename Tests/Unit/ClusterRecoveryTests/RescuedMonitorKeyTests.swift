import CephAuth
import CephCluster
import CephEncoding
import Testing

@testable import ClusterRecovery

@Suite struct RescuedMonitorKeyTests {
    private func key(_ kind: CryptoKey.Kind, at second: UInt32) -> CryptoKey {
        var random = SystemRandomNumberGenerator()
        return .generate(kind, now: UTime(seconds: second), using: &random)
    }

    private func choice(
        binding: CryptoKey? = nil, _ keys: [CryptoKey], areNamed: Bool = true, isCurrent: Bool = false
    ) -> RescuedMonitorKey {
        let copies = keys.map {
            KeyCopies.Copy(auth: EntityAuth(key: $0), file: "a keyring", isConfirmed: areNamed)
        }
        return RescuedMonitorKey(
            binding: binding, copies: KeyCopies(copies), ciphers: .strict, isCurrent: isCurrent)
    }

    @Test func `found keyrings that disagree give way to a new key`() {
        #expect(choice([key(.aes256k, at: 1), key(.aes256k, at: 2)], areNamed: false).key == nil)
    }

    @Test(arguments: [CryptoKey.Kind.aes, .aes256k])
    func `the newest key is used, in whatever order the keyrings come`(kind: CryptoKey.Kind) {
        let (old, new) = (key(kind, at: 1), key(.aes256k, at: 2))
        #expect(choice([old, new]).key == new)
        #expect(choice([new, old]).key == new)
    }

    @Test func `a key of a type that the cluster refuses is replaced`() {
        let result = choice([key(.aes, at: 1)])
        #expect(result.key == nil)
        #expect(result.remark?.hasPrefix("a new one is generated") == true)
    }

    @Test func `a key that no source has is announced as new`() {
        #expect(choice([], isCurrent: true).remark?.hasPrefix("a new one is generated") == true)
    }

    @Test func `the monitor's own key stays, with a remark if it is weak or outdated`() {
        let (weak, old, new) = (key(.aes, at: 1), key(.aes256k, at: 2), key(.aes256k, at: 3))
        #expect(choice(binding: weak, []).remark?.contains("weak") == true)
        #expect(choice(binding: old, [new]).key == old)
        #expect(choice(binding: old, [new]).remark?.contains("a keyring has a newer one") == true)
        #expect(choice(binding: new, [old]).remark == nil)
    }

    @Test func `a single copy is doubted only without an old auth database`() {
        #expect(choice([key(.aes256k, at: 1)], isCurrent: true).remark == nil)
        #expect(choice([key(.aes256k, at: 1)]).remark?.contains("may have been replaced") == true)
    }
}
