import CephCommon
import CephEncoding
import NIOCore

/// A keyring file: keys and capabilities by entity (src/auth/KeyRing.cc).
///
/// The file is text with one section per entity. The binary format, version u8 and a map of ``EntityAuth``, is also
/// read.
public struct KeyRing: Hashable, Sendable {
    public var keys: CephMap<AuthEntityName, EntityAuth>

    public init(_ keys: CephMap<AuthEntityName, EntityAuth> = [:]) { self.keys = keys }

    /// Creates the keyring that `auth export` prints.
    public init(_ data: KeyServerData) { keys = data.secrets }
}

extension KeyRing {
    /// Parses a keyring in text or binary format. Text may be in any variant that editors save; bytes after a
    /// binary keyring are ignored.
    /// - Throws: ``KeyRingError``
    public init(bytes: ByteBuffer) throws(KeyRingError) {
        var decoder = CephDecoder(bytes)
        if let binary = try? KeyRing(binaryFrom: &decoder) {
            self = binary
        } else if let exact = try? KeyRing(text: String(cephBytes: bytes.byteArray)) {
            self = exact
        } else {
            try self.init(parsed: try? ConfigFile(saved: SavedText.utf8(bytes.byteArray)))
        }
    }

    private init(binaryFrom decoder: inout CephDecoder) throws {
        try decoder.skip(1)
        keys = try decoder.decode("keys")
    }

    /// The keyring in binary format.
    public var binary: ByteBuffer {
        var encoder = CephEncoder()
        encoder.integer(UInt8(1))
        encoder.encode(keys)
        return encoder.buffer
    }

    /// Reads the text format. Keys of a section are `key`, `caps SERVICE` and, for old files, `auid`.
    /// - Throws: ``KeyRingError``
    public init(text: String) throws(KeyRingError) {
        try self.init(parsed: try? ConfigFile(text))
    }

    /// - Parameter file: nil after a syntax error, whose position Ceph's message does not give either.
    private init(parsed file: ConfigFile?) throws(KeyRingError) {
        guard let file else { throw KeyRingError("cannot parse buffer") }
        var entries: [(key: AuthEntityName, value: EntityAuth)] = []
        for (section, values) in file.sections where section != "global" {
            guard let name = AuthEntityName(section) else {
                throw KeyRingError("bad entity name in keyring: \(section)")
            }
            var auth: EntityAuth?
            for (key, value) in values where !key.isEmpty && key != "auid" {
                var changed = auth.take() ?? EntityAuth()
                guard Self.set(key, value, in: &changed) else {
                    throw KeyRingError(
                        "error setting modifier for [\(section)] type=\(key.replacing("_", with: " ")) val=\(value)"
                    )
                }
                auth = changed
            }
            if let auth { entries.append((name, auth)) }
        }
        keys = CephMap(inAnyOrder: entries)
    }

    /// Converts a key to strict base64. Ceph also reads the alphabet for URLs, and stops at the padding.
    private static func standardBase64(_ text: String) -> String {
        let padding = UInt8(ascii: "=")
        let bytes = text.cephBytes
        let end = bytes.drop { $0 != padding }.drop { $0 == padding }.startIndex
        let standard = bytes[..<end].map { byte in
            switch byte {
            case UInt8(ascii: "-"): UInt8(ascii: "+")
            case UInt8(ascii: "_"): UInt8(ascii: "/")
            default: byte
            }
        }
        return String(cephBytes: standard)
    }

    private static func set(_ key: String, _ value: String, in auth: inout EntityAuth) -> Bool {
        if key == "key" {
            guard let secret = CryptoKey(base64: standardBase64(value)) else { return false }
            auth.key = secret
            return true
        }
        // The parser has joined the words of `caps mon` with an underscore.
        guard key.hasPrefix("caps_"), key.utf8.count > 5 else { return false }
        let service = String(
            cephBytes: key.cephBytes[5...].map { $0 == UInt8(ascii: "_") ? UInt8(ascii: " ") : $0 })
        auth.caps[service] = EntityAuth.encodeCap(value)
        return true
    }

    /// The keyring in text format, as `ceph-authtool` and `auth get` write it.
    public var plain: String {
        var text = ""
        for (name, auth) in keys {
            text += "[\(name)]\n\tkey = \(auth.key)\n"
            if !auth.pendingKey.isEmpty { text += "\tpending key = \(auth.pendingKey)\n" }
            for (service, cap) in auth.capTexts {
                // `replacing` is slow even if it finds nothing.
                let escaped = cap.utf8.contains(UInt8(ascii: "\"")) ? cap.replacing("\"", with: "\\\"") : cap
                text += "\tcaps \(service) = \"\(escaped)\"\n"
            }
        }
        return text
    }

    /// An array of entities named `label`, as `auth get -f json` (`auth`) and `auth ls -f json`
    /// (`auth_dump`) write it. The latter leaves out pending keys.
    public func dump(
        _ label: String, withPendingKeys: Bool = true, to formatter: inout CephFormatter
    ) {
        formatter.array(label) { array in
            for (name, auth) in keys {
                array.object("auth_entities") { entity in
                    entity.stream("entity", name)
                    entity.stream("key", auth.key)
                    if withPendingKeys, !auth.pendingKey.isEmpty {
                        entity.stream("pending_key", auth.pendingKey)
                    }
                    entity.object("caps") { caps in
                        for (service, text) in auth.capTexts { caps.string(service, text) }
                    }
                }
            }
        }
    }

    /// The plain-text output of `auth ls`.
    public var listing: String {
        var text = ""
        for (name, auth) in keys {
            text += "\(name)\n\tkey: \(auth.key)\n"
            for (service, cap) in auth.capTexts { text += "\tcaps: [\(service)] \(cap)\n" }
        }
        return text
    }
}

/// The reason why a keyring cannot be parsed.
public struct KeyRingError: Error, Hashable, Sendable, CustomStringConvertible {
    public let description: String
    init(_ description: String) { self.description = description }
}
