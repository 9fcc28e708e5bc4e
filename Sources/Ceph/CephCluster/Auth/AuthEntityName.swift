import CephCommon
import CephEncoding

/// Ceph's `class EntityName` (src/common/entity_name.h): the owner of a key, such as `client.admin`, `osd.3`,
/// `mon.`. The id after the first dot is arbitrary text, whereas an `EntityName` (`entity_name_t`) has a
/// number.
///
/// On the wire: type u32, id string.
public struct AuthEntityName: Hashable, Sendable {
    public var type: EntityType
    public var id: String

    public init(_ type: EntityType = EntityType(rawValue: 0), _ id: String = "") {
        self.type = type
        self.id = id
    }

    /// Parses `type.id`; returns nil if there is no dot or the type is unknown. The id may be empty and may
    /// contain dots.
    public init?(_ text: some StringProtocol) {
        guard let point = text.firstIndex(of: ".") else { return nil }
        guard let type = EntityType(name: text[..<point]) else { return nil }
        self.init(type, String(text[text.index(after: point)...]))
    }
}

extension AuthEntityName: CephRecord {
    public static let cephTypeName = "EntityName"

    public init(from decoder: inout CephDecoder) throws {
        type = EntityType(rawValue: try decoder.decode("type"))
        id = try decoder.decode("id")
    }

    public func encode(into encoder: inout CephEncoder) {
        encoder.integer(type.rawValue)
        encoder.encode(id)
    }

    public func dump(to formatter: inout CephFormatter) {
        formatter.int("type", type.rawValue)
        formatter.string("id", id)
    }
}

extension AuthEntityName: CephOrdered {
    public static func precedes(_ left: AuthEntityName, _ right: AuthEntityName) -> Bool {
        if left.type != right.type { return left.type.rawValue < right.type.rawValue }
        return String.precedes(left.id, right.id)
    }
}

extension AuthEntityName: CustomStringConvertible {
    /// The name as text, such as `client.admin`; empty without a type.
    public var description: String {
        var text: [UInt8] = []
        write(to: &text)
        return String(cephBytes: text)
    }

    /// Appends the bytes of ``description``.
    package func write(to text: inout [UInt8]) {
        guard type.rawValue != 0 else { return }
        text.append(text: type.cephName)
        text.append(UInt8(ascii: "."))
        text.append(text: id)
    }
}

extension EntityType {
    /// `ceph_entity_type_name` (src/common/ceph_strings.cc), which returns `unknown` for unknown types.
    var cephName: String {
        switch self {
        case .mon, .mds, .osd, .client, .mgr, .auth: name
        default: "unknown"
        }
    }
}
