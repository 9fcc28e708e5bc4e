import CephAuth
import CephEncoding
import CephTypes
import MonitorStore
import NIOCore

extension AuthService {
    static let changes: [Command] = [
        .write("auth import", importKeyring),
        .write("auth add", addEntity),
        .write("auth get-or-create-key", getOrCreateKey),
        .write("auth get-or-create", getOrCreate),
        .write("fs authorize", authorize),
        .write("auth caps", setCaps),
        .write("auth del", remove),
        .write("auth rm", remove),
    ]

    // MARK: Arguments

    private static let noEntity = CommandError(.invalid, "")

    /// The entity that the command changes.
    static func entity(_ call: CommandCall) throws -> AuthEntityName {
        guard let text = try call.arguments.string("entity"), !text.isEmpty else { throw noEntity }
        guard let name = AuthEntityName(text) else { throw CommandError(.invalid, "bad entity name") }
        return name
    }

    /// The command's list of services and capabilities, unchecked.
    private static func capList(_ call: CommandCall) throws -> [String] {
        let list = try call.arguments.strings("caps")
        guard list.count.isMultiple(of: 2) else {
            throw CommandError(.invalid, "bad capabilities request; odd number of arguments")
        }
        return list
    }

    func checkedCaps(_ list: [String]) throws -> CephMap<String, ByteBuffer> {
        do throws(CapSyntaxError) {
            let all = monitor.options.bool("mon_auth_validate_all_caps")
            try CapsValidation.validate(list, allServices: all)
        } catch {
            throw CommandError(.invalid, "\(error)")
        }
        return CephMap(
            stride(from: 0, to: list.count, by: 2).map { (list[$0], EntityAuth.encodeCap(list[$0 + 1])) })
    }

    /// Whether the entity has an uncommitted change.
    func isPending(_ name: AuthEntityName) -> Bool {
        pendingKeys.secrets[name] != state.keys.secrets[name]
    }

    // MARK: Adding

    private static let importKeyring: @Sendable (AuthService, CommandCall) throws -> RequestOutcome = {
        service, call in
        guard call.input.readableBytes > 0 else {
            throw CommandError(.invalid, "auth import: no data supplied")
        }
        let keyring: KeyRing
        do throws(KeyRingError) {
            keyring = try KeyRing(bytes: call.input)
        } catch {
            let category = call.level >= .reef ? " [buffer:3]" : ""
            throw CommandError(.invalid, "error decoding keyring \(error): Malformed input\(category)")
        }
        guard keyring.keys.values.allSatisfy({ !$0.caps.isEmpty }) else {
            throw CommandError(.invalid, "auth import: no caps supplied")
        }
        for (name, auth) in keyring.keys { try service.add(.add(name, auth)) }
        return .propose(CommandReply(status: call.beforeReef("imported keyring")))
    }

    private static let addEntity: @Sendable (AuthService, CommandCall) throws -> RequestOutcome = {
        service, call in
        let list = try capList(call)
        let name = try entity(call)
        let kind = try service.keyKind(call)
        var given: EntityAuth?
        var keyring: KeyRing?
        if call.input.readableBytes > 0 {
            guard let read = try? KeyRing(bytes: call.input) else {
                throw CommandError(.invalid, "error decoding keyring")
            }
            keyring = read
        }
        var caps = try service.checkedCaps(list)
        if service.isPending(name) { return .retry(.whenCommitted) }
        if let keyring {
            guard let auth = keyring.keys[name] else {
                throw CommandError(.invalid, "key for \(name) not found in provided keyring")
            }
            guard caps.isEmpty || auth.caps.isEmpty else {
                throw CommandError(.invalid, "caps cannot be specified both in keyring and in command")
            }
            if caps.isEmpty { caps = auth.caps }
            given = auth
        }
        if try service.hasExactly(name, key: given?.key, caps: caps) { return .reply(CommandReply()) }
        try service.add(.add(name, EntityAuth(key: given?.key ?? service.newKey(kind), caps: caps)))
        return .propose(CommandReply(status: "added key for \(name)"))
    }

    /// Whether an entity exists with exactly this key (nil for any) and these capabilities.
    /// - Throws: ``CommandError`` if it exists with a different key or different capabilities.
    func hasExactly(
        _ name: AuthEntityName, key: CryptoKey?, caps: CephMap<String, ByteBuffer>
    ) throws -> Bool {
        guard let existing = auth(of: name) else { return false }
        if let key, key.secret != existing.key.secret {
            throw CommandError(.exists, "entity \(name) exists but key does not match")
        }
        guard caps.count == existing.caps.count else {
            throw CommandError(.invalid, "entity \(name) exists but caps do not match")
        }
        for (service, cap) in caps where existing.caps[service] != cap {
            throw CommandError(.invalid, "entity \(name) exists but cap \(service) does not match")
        }
        return true
    }

    // MARK: Getting or creating

    private static let getOrCreate: @Sendable (AuthService, CommandCall) throws -> RequestOutcome = {
        service, call in
        try service.getOrCreate(call) { name, auth in call.newKeyring(name, auth) }
    }

    private static let getOrCreateKey: @Sendable (AuthService, CommandCall) throws -> RequestOutcome = {
        service, call in
        try service.getOrCreate(call) { _, auth in call.key(auth.key, plain: "\(auth.key)\n") }
    }

    private func getOrCreate(
        _ call: CommandCall, _ answer: (AuthEntityName, EntityAuth) -> CommandReply
    ) throws -> RequestOutcome {
        let list = try Self.capList(call)
        let name = try Self.entity(call)
        return try getOrCreate(name, try keyKind(call), try checkedCaps(list), answer) { service in
            "key for \(name) exists but cap \(service) does not match"
        }
    }

    /// - Parameter mismatch: builds the error message if the entity has a different capability for a service.
    func getOrCreate(
        _ name: AuthEntityName, _ kind: CryptoKey.Kind, _ caps: CephMap<String, ByteBuffer>,
        _ answer: (AuthEntityName, EntityAuth) -> CommandReply, mismatch: (String) -> String
    ) throws -> RequestOutcome {
        if let existing = auth(of: name) {
            for (service, cap) in caps where existing.caps[service] != cap {
                throw CommandError(.invalid, mismatch(service))
            }
            return .reply(answer(name, existing))
        }
        if isPending(name) { return .retry(.whenCommitted) }
        let auth = EntityAuth(key: newKey(kind), caps: caps)
        try add(.add(name, auth))
        return .propose(answer(name, auth))
    }

    // MARK: Changing

    private static let setCaps: @Sendable (AuthService, CommandCall) throws -> RequestOutcome = {
        service, call in
        let list = try capList(call)
        let name = try entity(call)
        guard var auth = service.pendingKeys.secrets[name] ?? service.keyring.keys[name] else {
            throw CommandError(.noEntry, "couldn't find entry \(name)")
        }
        auth.caps = try service.checkedCaps(list)
        try service.add(.add(name, auth))
        let status = "updated caps for \(name)"
        return .propose(
            call.level >= .squid
                ? call.keyring(KeyRing([name: auth]), status: status) : CommandReply(status: status))
    }

    private static let remove: @Sendable (AuthService, CommandCall) throws -> RequestOutcome = {
        service, call in
        let name = try entity(call)
        guard service.auth(of: name) != nil else {
            return .reply(CommandReply(status: call.level >= .reef ? "" : "entity \(name) does not exist"))
        }
        try service.add(.remove(name, EntityAuth()))
        return .propose(CommandReply(status: call.level >= .reef ? "" : "updated"))
    }
}

extension CommandCall {
    /// The reply for a key that was fetched or created. Plain text omits its capabilities.
    func newKeyring(_ name: AuthEntityName, _ auth: EntityAuth) -> CommandReply {
        let alone = KeyRing([name: EntityAuth(key: auth.key, pendingKey: auth.pendingKey)])
        return reply(plain: alone.plain) { KeyRing([name: auth]).dump("auth", to: &$0) }
    }
}
