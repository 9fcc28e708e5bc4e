import CephCommon
import CephEncoding
import NIOCore

/// One entity's key and capabilities, in a keyring or in the monitor's store (src/auth/Auth.h).
///
/// On the wire: version u8, from version 2 an auid u64 that is no longer used, key, capabilities, and from version 3
/// (quincy) a pending key.
public struct EntityAuth: Hashable, Sendable {
    public var key: CryptoKey
    /// The encoded capability text for each service (`mon`, `osd`, …). Ceph compares and stores these as bytes.
    public var caps: CephMap<String, ByteBuffer>
    /// A key that replaces `key` once it has been used, since 17.2.
    public var pendingKey: CryptoKey

    public init(
        key: CryptoKey = CryptoKey(), caps: CephMap<String, ByteBuffer> = [:],
        pendingKey: CryptoKey = CryptoKey()
    ) {
        self.key = key
        self.caps = caps
        self.pendingKey = pendingKey
    }

    /// - Parameter caps: pairs of service and capability text.
    public init(key: CryptoKey, capTexts caps: some Sequence<(String, String)>) {
        self.init(key: key, caps: CephMap(caps.map { ($0.0, EntityAuth.encodeCap($0.1)) }))
    }

    /// The stored encoding of a capability's text.
    public static func encodeCap(_ text: String) -> ByteBuffer { CephEncoder.encode(text) }

    /// The text of the capability for a service; nil if there is none or it cannot be decoded.
    public func cap(for service: String) -> String? {
        caps[service].flatMap(EntityAuth.decodeCap)
    }

    /// The capability text for each service, sorted by service.
    public var capTexts: [(service: String, text: String)] {
        caps.map { ($0.key, EntityAuth.decodeCap($0.value) ?? "") }
    }

    private static func decodeCap(_ bytes: ByteBuffer) -> String? {
        var decoder = CephDecoder(bytes)
        return try? String(from: &decoder)
    }
}

extension EntityAuth: CephRecord {
    public static let cephTypeName = "EntityAuth"
    /// `CEPH_AUTH_UID_DEFAULT`
    private static let defaultAuid = UInt64.max

    public init(from decoder: inout CephDecoder) throws {
        let version = try decoder.decode("struct_v", as: UInt8.self)
        if version >= 2 { try decoder.skip(8) }
        key = try decoder.decode("key")
        caps = try decoder.decode("caps")
        pendingKey = version >= 3 ? try decoder.decode("pending_key") : CryptoKey()
    }

    public func encode(into encoder: inout CephEncoder) {
        let hasNewerFields = !pendingKey.isEmpty
        encoder.keepingFields(of: .quincy, if: hasNewerFields) { encodeFields(into: &$0) }
    }

    private func encodeFields(into encoder: inout CephEncoder) {
        encoder.integer(UInt8(encoder.level < .quincy ? 2 : 3))
        encoder.integer(EntityAuth.defaultAuid)
        encoder.encode(key)
        encoder.encode(caps)
        encoder.encode(pendingKey, since: .quincy)
    }

    public func dump(to formatter: inout CephFormatter) {
        formatter.dump("key", key)
        formatter.object("caps") { section in
            for (service, text) in capTexts { section.string(service, text) }
        }
        if !pendingKey.isEmpty { formatter.dump("pending_key", pendingKey) }
    }
}

extension EntityAuth: CustomStringConvertible {
    /// The text that Ceph's log and the status line of `auth export` show.
    public var description: String { "auth(key=\(key))" }
}
