import CephCommon
import CephEncoding

/// A monitor capability: the requests that an entity may send to the monitors (src/mon/MonCap.h).
///
/// On the wire: envelope of version 4 with the text.
public struct MonCap: Hashable, Sendable {
    /// The capability string as written.
    public private(set) var text: String
    /// The parsed grants; empty if the text is not a valid capability.
    public private(set) var grants: [MonCapGrant]
    /// Whether the capability allows everything from any network, as for monitors, managers and administrators. Cached,
    /// because it is checked for every message.
    package let isUnlimited: Bool

    public init() { self.init(text: "", grants: []) }

    private init(text: String, grants: [MonCapGrant]) {
        self.text = text
        self.grants = grants
        isUnlimited = grants.contains { $0.allowsAll && $0.network.isEmpty }
    }

    /// Reads a capability.
    /// - Throws: ``CapSyntaxError`` with Ceph's error text.
    public init(_ text: String) throws(CapSyntaxError) {
        self.init(text: text, grants: try MonCap.parse(text))
    }

    /// `allow *`
    public static let allowAll = MonCap(text: "allow *", grants: [MonCapGrant(.any)])

    /// Whether `name` at `peer` may make a request (`MonCap::is_capable`).
    /// - Parameters:
    ///   - service: the service that the request addresses: `mon`, `osd`, `auth`, `config-key`, …
    ///   - command: the command's prefix; empty for a request that is not a command.
    ///   - arguments: the command's other arguments, as text.
    ///   - needs: the required permissions. Several clauses may together grant them.
    public func isCapable(
        _ name: AuthEntityName, service: String, command: String = "", arguments: [String: String] = [:],
        needs: CapPermissions, peer: EntityAddress
    ) -> Bool {
        if isUnlimited { return true }
        var allowed: CapPermissions = []
        for grant in grants where grant.applies(to: peer) {
            if grant.allowsAll { return true }
            allowed.formUnion(
                grant.permissions(for: name, service: service, command: command, arguments: arguments))
            if allowed.isSuperset(of: needs) { return true }
        }
        return false
    }

    /// The file systems that the capability is restricted to; empty if any clause is unrestricted.
    public var allowedFileSystems: [String] {
        grants.contains { $0.fileSystem.isEmpty } ? [] : grants.map(\.fileSystem)
    }

    /// Whether `name` has any of the permissions in `mask` on a file system (`MonCap::fs_name_capable`).
    public func isCapable(_ name: AuthEntityName, fileSystem: String, anyOf mask: CapPermissions) -> Bool {
        func fits(_ grant: MonCapGrant) -> Bool {
            (grant.fileSystem.isEmpty || grant.fileSystem == fileSystem)
                && !grant.allow.isDisjoint(with: mask)
        }
        return grants.contains { grant in
            if grant.allowsAll || fits(grant) { return true }
            return grant.expandedProfile(for: name).contains {
                ($0.service == "fs" || $0.service == "mds") && fits($0)
            }
        }
    }
}

extension MonCap: CephRecord {
    public static let cephTypeName = "MonCap"

    public init(from decoder: inout CephDecoder) throws {
        let text: String = try decoder.versioned(upTo: 4, named: "MonCap") { _, body in
            try body.decode("text")
        }
        self = Self.usual[text] ?? MonCap(parsingOrEmpty: text)
    }

    private init(parsingOrEmpty text: String) {
        self.init(text: text, grants: (try? MonCap.parse(text)) ?? [])
    }

    /// Each forwarded request carries its sender's capability, so the usual ones are parsed only once.
    private static let usual = Dictionary(
        uniqueKeysWithValues: [
            "allow *", "allow profile osd", "profile osd", "allow profile mgr", "profile mgr",
        ]
        .map { ($0, MonCap(parsingOrEmpty: $0)) })

    public func encode(into encoder: inout CephEncoder) {
        encoder.versioned(4, compatible: 4) { $0.encode(text) }
    }

    public func dump(to formatter: inout CephFormatter) { formatter.string("text", text) }
}

extension MonCap: CustomStringConvertible {
    /// The grants as Ceph prints them, which may differ from ``text``.
    public var description: String { grants.map(\.description).joined(separator: ", ") }
}
