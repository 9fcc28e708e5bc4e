import CephAuth
import CephCluster
import CephEncoding
import NIOCore
import SeededRandom
import Testing

struct CryptoTests {
    private let usage = KeyUsage.authorize
    private var random = SeededRandom(seed: 1)
    /// Key and text of Ceph's own unit test (src/test/crypto.cc).
    private let key = CryptoKey(aes: (0x0706_0504_0302_0100, 0x0f0e_0d0c_0b0a_0908), created: .zero)
    private let plain = ByteBuffer(bytes: (0..<16).map { UInt8($0 * 0x11) })
    private let sealed = ByteBuffer(bytes: [
        0xb3, 0x8f, 0x5b, 0xc9, 0x35, 0x4c, 0xf8, 0xc6, 0x13, 0x15, 0x66, 0x6f, 0x37, 0xd7, 0x79, 0x3a,
        0x11, 0x90, 0x7b, 0xe9, 0xd8, 0x3c, 0x35, 0x70, 0x58, 0x7b, 0x97, 0x9b, 0x03, 0xd2, 0xa5, 0x01,
    ])

    @Test mutating func `Encryption produces the same bytes as Ceph, and decryption reverses it`() throws {
        #expect(key.secret == Array(0..<16))
        #expect(try key.encrypt(plain, for: usage, using: &random) == sealed)
        #expect(try key.decrypt(sealed, for: usage) == plain)
    }

    @Test func `Only complete blocks are decrypted, and bad padding is not a separate error`() throws {
        for length in [0, 1, 15, 17, 31] {
            let part = try #require(sealed.getSlice(at: 0, length: length))
            #expect(throws: AuthError.self) { try key.decrypt(part, for: usage) }
        }
        // Decrypt only the first block. Its last byte, 0xff, counts as at most 16 bytes of padding.
        let first = try #require(sealed.getSlice(at: 0, length: 16))
        #expect(try key.decrypt(first, for: usage).readableBytes == 0)
    }

    @Test mutating func `Keys that are empty, short or of an unknown type cannot encrypt`() throws {
        let short = try #require(CryptoKey(kind: .aes, created: .zero, secret: Array(0..<15)))
        let weak = try #require(CryptoKey(kind: .aes256k, created: .zero, secret: Array(0..<31)))
        let unknown = try #require(
            CryptoKey(kind: CryptoKey.Kind(rawValue: 3), created: .zero, secret: Array(0..<32)))
        for key in [CryptoKey(), short, weak, unknown] {
            #expect(throws: AuthError.self) { try key.encrypt(plain, for: usage, using: &random) }
            #expect(throws: AuthError.self) { try key.decrypt(sealed, for: usage) }
        }
        let long = try #require(CryptoKey(kind: .aes, created: .zero, secret: Array(0..<40)))
        #expect(try long.encrypt(plain, for: usage, using: &random) == sealed)
        let none = try #require(CryptoKey(kind: .none, created: .zero, secret: [1]))
        #expect(try none.encrypt(plain, for: usage, using: &random) == plain)
        #expect(try none.decrypt(plain, for: usage) == plain)
    }

    @Test mutating func `A sealed value decrypts only with its key`() throws {
        let value = CephXServiceTicketRequest(keys: 0x3d)
        let box = try key.seal(value, for: usage, using: &random)
        #expect(try key.open(from: box, for: usage) == value)
        let other = CryptoKey(aes: (1, 2), created: .zero)
        #expect(throws: AuthError.self) {
            try other.open(CephXServiceTicketRequest.self, from: box, for: usage)
        }
        // The plaintext is too short for the requested type.
        #expect(throws: AuthError.self) { try key.open(AuthTicket.self, from: box, for: usage) }
    }

    @Test func `Frames are signed with HMAC-SHA256`() throws {
        // RFC 4231, test case 2.
        let key = try #require(CryptoKey(kind: .aes, created: .zero, secret: Array("Jefe".utf8)))
        let code = try key.hmacSHA256(ByteBuffer(string: "what do ya want for nothing?"))
        let hex = code.map { String($0 >> 4, radix: 16) + String($0 & 15, radix: 16) }.joined()
        #expect(hex == "5bdcc146bf60754e6a042426089575c75a003f089d2739839dec58b964ec3843")
    }

    @Test mutating func `A challenge response is the XOR of the words of the sealed challenges`() throws {
        let (server, client): (UInt64, UInt64) = (0x1234_5678_9abc_def0, 42)
        let challenges = CephXChallengeBlob(serverChallenge: server, clientChallenge: client)
        let bytes = [32, 0, 0, 0] + (try key.seal(challenges, for: usage, using: &random)).readableBytesView
        #expect(bytes.count == 36)
        let expected = (0..<4).reduce(UInt64(0)) { word, index in
            word ^ bytes[(index * 8)..<(index * 8 + 8)].reversed().reduce(0) { $0 << 8 | UInt64($1) }
        }
        #expect(try key.proof(serverChallenge: server, clientChallenge: client) == expected)
        #expect(try key.proof(serverChallenge: server &+ 1, clientChallenge: client) != expected)
    }

    @Test func `the system generator never repeats a number across threads`() async {
        let words = await withTaskGroup(of: [UInt64].self) { group in
            for _ in 0..<4 { group.addTask { (0..<1000).map { _ in RandomSource.system.next() } } }
            return await group.reduce(into: Set<UInt64>()) { $0.formUnion($1) }
        }
        #expect(words.count == 4000 && !words.contains(0))
    }
}
