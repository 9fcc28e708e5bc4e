import CephCluster
import CephEncoding
import NIOCore
import SeededRandom
import Testing

@testable import CephAuth

struct AES256KTests {
    /// The key and usage of RFC 8009's examples.
    private let secret = bytes("6D404D37FAF79F9DF0D33568D320669800EB4836472EA8A026D16B7182460C52")
    private let usage: UInt32 = 2

    private static func bytes(_ hex: String) -> [UInt8] {
        let digits = hex.compactMap(\.hexDigitValue)
        return stride(from: 0, to: digits.count - 1, by: 2).map { UInt8(digits[$0] * 16 + digits[$0 + 1]) }
    }

    /// The usage, confounder, plaintext length (bytes 0, 1, 2, …) and ciphertext. The last example is longer
    /// than those in the RFC.
    private static let examples: [(UInt32, String, Int, String)] = [
        (
            2, "F764E9FA15C276478B2C7D0C4E5F58E4", 0,
            "41F53FA5BFE7026D91FAF9BE959195A058707273A96A40F0A01960621AC612748B9BBFBE7EB4CE3C"
        ),
        (
            2, "B80D3251C1F6471494256FFE712D0B9A", 6,
            """
            4ED7B37C2BCAC8F74F23C1CF07E62BC7B75FB3F637B9F559C7F664F69EAB7B6092237526EA0D1F61CB20D69D10F2
            """
        ),
        (
            2, "53BF8A0D105265D4E276428624CE5E63", 16,
            """
            BC47FFEC7998EB91E8115CF8D19DAC4BBBE2E163E87DD37F49BECA92027764F68CF51F14D798C2273F35DF574D1F932E\
            40C4FF255B36A266
            """
        ),
        (
            2, "763E65367E864F02F55153C7E3B58AF1", 21,
            """
            40013E2DF58E8751957D2878BCD2D6FE101CCFD556CB1EAE79DB3C3EE86429F2B2A602AC86FEF6ECB647D6295FAE077A\
            1FEB517508D2C16B4192E01F62
            """
        ),
        (
            4, "a0a1a2a3a4a5a6a7a8a9aaabacadaeaf", 53,
            """
            ca0522838c12dfd084d33a407bf109a3e80556051f828e1fe307f9392d7cba733b6510a90ea5abbdea280d562a78bac7\
            4eb2626fe95091e7be6f0f759a8bf17b0bdff321a656ca4738330db2aa0d3a2efd5902db3852fecbc2be298fd6
            """
        ),
    ]

    @Test(arguments: examples.indices)
    func `Encryption matches the test vectors of RFC 8009, and decryption reverses it`(_ index: Int) throws {
        let (usage, confounder, length, message) = Self.examples[index]
        let cipher = try AES256K(secret: secret, usage: usage)
        let plain = (0..<length).map { UInt8($0) }
        #expect(try cipher.encrypt(plain, confounder: Self.bytes(confounder)) == Self.bytes(message))
        #expect(try cipher.decrypt(Self.bytes(message)) == plain)
    }

    @Test func `A cached cipher belongs to its secret and usage, also after the cache has filled`() throws {
        let confounder = [UInt8](repeating: 7, count: 16)
        for number in (0..<200).flatMap({ [$0, $0 / 2] }) {
            let secret = [UInt8](repeating: 1, count: 31) + [UInt8(number / 2)]
            let usage = UInt32(number % 2)
            let cached = try AES256K.cached(secret: secret, usage: usage).encrypt([1], confounder: confounder)
            #expect(try cached == AES256K(secret: secret, usage: usage).encrypt([1], confounder: confounder))
        }
    }

    @Test func `Plaintexts of any length round-trip, and every flipped bit is detected`() throws {
        var random = SeededRandom(seed: 8009)
        let cipher = try AES256K(secret: secret, usage: usage)
        for length in 0...80 {
            let plain = (0..<length).map { _ in UInt8(truncatingIfNeeded: random.next()) }
            let confounder = (0..<16).map { _ in UInt8(truncatingIfNeeded: random.next()) }
            var message = try cipher.encrypt(plain, confounder: confounder)
            #expect(message.count == length + 40)
            #expect(try cipher.decrypt(message) == plain)
            #expect(try AES256K(secret: secret, usage: 3).decrypt(message) == nil)
            #expect(try cipher.decrypt(message.dropLast()) == nil)
            let place = Int(random.next() % UInt64(message.count))
            message[place] ^= 1 << UInt8(random.next() % 8)
            #expect(try cipher.decrypt(message) == nil, "length \(length), byte \(place)")
        }
        for length in 0..<40 { #expect(try cipher.decrypt([UInt8](repeating: 0, count: length)) == nil) }
    }

    @Test func `Challenge responses and signatures are deterministic, but ciphertexts are not`() throws {
        var random = SeededRandom(seed: 1)
        let key = CryptoKey.generate(.aes256k, now: .zero, using: &random)
        #expect(key.kind == .aes256k)
        #expect(key.secret.count == 32)
        let text = ByteBuffer(string: "twice")
        let first = try key.encrypt(text, for: .authorize, using: &random)
        #expect(try key.encrypt(text, for: .authorize, using: &random) != first)
        #expect(try key.decrypt(first, for: .authorize) == text)
        #expect(throws: AuthError.self) { try key.decrypt(first, for: .authorizeReply) }
        let proof = try key.proof(serverChallenge: 1, clientChallenge: 2)
        #expect(try key.proof(serverChallenge: 1, clientChallenge: 2) == proof)
        #expect(try key.proof(serverChallenge: 2, clientChallenge: 2) != proof)
    }
}
