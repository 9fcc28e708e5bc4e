import CephCluster
import CephCommon
import CephEncoding
import NIOCore
import StoreContents
import StoreModel

/// Entities, their capabilities, and the rotation of keys. The keys themselves are never shown.
struct AuthHistory: ServiceHistory {
    let service = StorePrefix.auth
    let reader: any KeyValueReader
    private var secrets: [AuthEntityName: EntityAuth] = [:]
    private var rotating: CephMap<UInt32, RotatingSecrets> = [:]
    /// Whether `secrets` has every entity. It does not if the first versions have been trimmed.
    private var isComplete = false
    private var next: UInt64 = 1

    init(reader: any KeyValueReader) { self.reader = reader }

    func versions() throws -> [UInt64] { try reader.storedVersions(of: service) }

    mutating func moments(of version: UInt64) throws -> [HistoryMoment] {
        if version != next { adoptFull(version &- 1) }
        if version == 1 { isComplete = true }
        // If this version cannot be read, its changes are missing in the state.
        next = 0
        let changes = try AuthVersion.decode(from: try reader.value(of: service, version)).changes
        next = version &+ 1
        var lines: [() -> String] = []
        var hint: UTime?
        for change in changes {
            switch change {
            case .globalID(let max):
                lines.append { "highest global id \(max)" }
            case .authData(AuthMonitorIncremental.cephx, let data):
                let change = try KeyServerData.Incremental.decode(from: data)
                if let made = try apply(change, &lines) { hint = Swift.max(hint ?? made, made) }
            case .authData(let type, let data):
                lines.append { "\(counted(data.readableBytes, "byte")) for authentication method \(type)" }
            }
        }
        return [HistoryMoment(hint: hint) { lines.isEmpty ? ["no change"] : lines.map { $0() } }]
    }

    private mutating func adoptFull(_ version: UInt64) {
        isComplete = false
        guard let value = try? reader.value(of: .full(service, version)),
            let full = try? AuthFull.decode(from: value)
        else { return }
        secrets = Dictionary(full.keys.secrets.map { ($0.key, $0.value) }, uniquingKeysWith: { $1 })
        rotating = full.keys.rotatingSecrets
        isComplete = true
    }

    /// - Returns: the time at which its newest key was created.
    private mutating func apply(
        _ change: KeyServerData.Incremental, _ lines: inout [() -> String]
    ) throws -> UTime? {
        var made: UTime?
        switch change {
        case .nop: break
        case .add(let name, let auth):
            let old = secrets.updateValue(auth, forKey: name)
            lines.append { [isComplete] in Self.changes(of: name, old, auth, isKnown: isComplete) }
            if old?.key != auth.key { made = auth.key.created }
        case .remove(let name, _):
            secrets[name] = nil
            lines.append { "\(name) removed" }
        case .setRotating(let bytes):
            let update = try CephDecoder.decode(
                KeyServerData.RotatingUpdate.self, from: bytes, named: "rotating_bl")
            lines.append { [rotating] in Self.rotation(rotating, update.secrets) }
            rotating = update.secrets
            made = update.secrets.values.flatMap { $0.secrets.values.map(\.key.created) }.max()
        }
        return made.flatMap { $0.isZero ? nil : $0 }
    }

    private static func rotation(
        _ old: CephMap<UInt32, RotatingSecrets>, _ new: CephMap<UInt32, RotatingSecrets>
    ) -> String {
        let turned = MapComparison(old, new)
        let types = (turned.added.map(\.key) + turned.changed.map(\.key)).sorted()
        let names = types.map { EntityType(rawValue: $0).name }.joined(separator: ", ")
        return names.isEmpty ? "rotating keys written again" : "rotating keys rotated: \(names)"
    }

    private static func changes(
        of name: AuthEntityName, _ old: EntityAuth?, _ new: EntityAuth, isKnown: Bool
    ) -> String {
        guard let old else { return "\(name) \(isKnown ? "added" : "added or changed") (\(capsText(new)))" }
        var parts: [String] = []
        if old.caps != new.caps { parts.append("caps changed (\(capChanges(old, new)))") }
        if old.key != new.key {
            let ciphers = old.key.kind == new.key.kind ? "" : " (\(old.key.kind) → \(new.key.kind))"
            parts.append("key changed\(ciphers)")
        }
        if old.pendingKey != new.pendingKey {
            parts.append(new.pendingKey.isEmpty ? "pending key gone" : "pending key set")
        }
        return "\(name) \(parts.isEmpty ? "written again" : parts.joined(separator: ", "))"
    }

    private static func capsText(_ auth: EntityAuth) -> String {
        auth.caps.isEmpty
            ? "no caps" : auth.capTexts.map { "\($0.service) '\($0.text)'" }.joined(separator: ", ")
    }

    private static func capChanges(_ old: EntityAuth, _ new: EntityAuth) -> String {
        let comparison = MapComparison(
            CephMap(old.capTexts.map { ($0.service, $0.text) }),
            CephMap(new.capTexts.map { ($0.service, $0.text) }))
        return
            (comparison.changed.map { "\($0.key) '\($0.old)' → '\($0.new)'" }
            + comparison.added.map { "\($0.key) '\($0.value)' added" }
            + comparison.removed.map { "\($0.key) '\($0.value)' removed" }).joined(separator: "; ")
    }
}
