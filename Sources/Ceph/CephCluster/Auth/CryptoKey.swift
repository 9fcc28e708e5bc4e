import CephCommon
import CephEncoding
import NIOCore

/// A secret key (src/auth/Crypto.h): its type, creation time and bytes.
///
/// On the wire: kind u16, created utime, length u16, secret. As text, in keyrings and command output: base64 of those
/// bytes.
public struct CryptoKey: Hashable, Sendable {
    /// `CEPH_CRYPTO_*` (src/include/ceph_fs.h).
    public struct Kind: RawRepresentable, Hashable, Sendable {
        public let rawValue: UInt16
        public init(rawValue: UInt16) { self.rawValue = rawValue }

        public static let none = Kind(rawValue: 0)
        /// AES-128 in CBC mode; 16 bytes of secret.
        public static let aes = Kind(rawValue: 1)
        /// AES-256, since 20.2; 32 bytes of secret.
        public static let aes256k = Kind(rawValue: 2)

        /// The minimum size of the secret in bytes; nil for an unknown kind.
        public var secretSize: Int? {
            switch self {
            case .none: 0
            case .aes: 16
            case .aes256k: 32
            default: nil
            }
        }

        /// Whether the cipher detects tampering with encrypted messages.
        public var isSecure: Bool { self == .aes256k }
    }

    public var kind: Kind
    public var created: UTime
    /// The secret, of at most 65535 bytes.
    public private(set) var secret: [UInt8]

    /// The empty key.
    public init() {
        kind = .none
        created = .zero
        secret = []
    }

    /// - Returns: nil when the secret is too long for its length field.
    public init?(kind: Kind, created: UTime, secret: [UInt8]) {
        guard secret.count <= Int(UInt16.max) else { return nil }
        self.kind = kind
        self.created = created
        self.secret = secret
    }

    /// Creates a 16-byte AES key from two words, each in little-endian byte order.
    public init(aes words: (UInt64, UInt64), created: UTime) {
        kind = .aes
        self.created = created
        secret = [words.0, words.1].flatMap { word in
            (0..<8).map { UInt8(truncatingIfNeeded: word >> ($0 * 8)) }
        }
    }

    public var isEmpty: Bool { secret.isEmpty }

    /// Whether Ceph would accept the key: it is empty, or of a known kind with a long enough secret.
    public var isUsable: Bool {
        secret.isEmpty || kind.secretSize.map { secret.count >= $0 } ?? false
    }
}

extension CryptoKey.Kind: Comparable {
    /// Orders key types from oldest to newest.
    public static func < (left: Self, right: Self) -> Bool { left.rawValue < right.rawValue }
}

extension CryptoKey: CephRecord {
    public static let cephTypeName = "CryptoKey"

    public init(from decoder: inout CephDecoder) throws {
        kind = Kind(rawValue: try decoder.decode("type"))
        created = try decoder.decode("created")
        let length = Int(try decoder.decode("length", as: UInt16.self))
        secret = try decoder.field("secret") { try $0.withSpan(length) { Array(copying: $0) } }
    }

    public func encode(into encoder: inout CephEncoder) {
        encoder.integer(kind.rawValue)
        encoder.encode(created)
        encoder.integer(UInt16(truncatingIfNeeded: secret.count))
        encoder.raw(secret)
    }

    public func dump(to formatter: inout CephFormatter) {
        formatter.int("type", kind.rawValue)
        formatter.stream("created", created)
        formatter.int("secret.length", secret.count)
    }
}

extension CryptoKey: CustomStringConvertible {
    /// The key in base64.
    public var description: String { Base64.encode(encoded().readableBytesView) }

    /// Reads a key in base64; bytes after the key are ignored, as Ceph does.
    /// - Returns: nil unless the text is a key that Ceph would accept.
    public init?(base64 text: some StringProtocol) {
        guard let bytes = Base64.decode(text) else { return nil }
        var decoder = CephDecoder(bytes: bytes)
        guard let key = try? CryptoKey(from: &decoder), key.isUsable else { return nil }
        self = key
    }
}
