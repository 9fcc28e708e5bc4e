import CephAuth
import CephCluster
import CephCommands
import CephEncoding
import NIOCore

/// Commands that add, change and remove entities.
struct AuthEntityCommands: AuthCommands {
    let service: AuthService

    static let commands: [Command<AuthService>] = [
        write("auth import") { try $0.importKeyring($1) },
        write("auth add") { try $0.addEntity($1) },
        write("auth get-or-create-key") { try $0.getOrCreateKey($1) },
        write("auth get-or-create") { try $0.getOrCreate($1) },

        write("auth caps") { try $0.setCaps($1) },
        write("auth del") { try $0.remove($1) },
        write("auth rm") { try $0.remove($1) },
    ]

    /// The command's list of services and capabilities, unchecked.
    private func capList(_ call: CommandCall) throws -> [String] {
        let list = try call.arguments.strings("caps")
        guard list.count.isMultiple(of: 2) else {
            throw CommandError(.invalid, "bad capabilities request; odd number of arguments")
        }
        return list
    }

    // MARK: Adding

    private func importKeyring(_ call: CommandCall) throws -> RequestOutcome {
        guard call.input.readableBytes > 0 else {
            throw CommandError(.invalid, "auth import: no data supplied")
        }
        guard let parsed = parseKeyring(of: call) else { return .later }
        let keyring: KeyRing
        do throws(KeyRingError) {
            keyring = try parsed.get()
        } catch {
            let category = call.release >= .reef ? " [buffer:3]" : ""
            throw CommandError(.invalid, "error decoding keyring \(error): Malformed input\(category)")
        }
        guard keyring.keys.values.allSatisfy({ !$0.caps.isEmpty }) else {
            throw CommandError(.invalid, "auth import: no caps supplied")
        }
        try service.add(all: keyring.keys.map { .add($0.key, $0.value) })
        return .propose(CommandReply(status: call.beforeQuincy("imported keyring")))
    }

    /// Returns nil if the keyring has thousands of keys. Another thread then parses it, and the command runs again.
    private func parseKeyring(of call: CommandCall) -> Result<KeyRing, KeyRingError>? {
        if let known = call.request.keyring { return known }
        let parse = { @Sendable [input = call.input] in
            Result { () throws(KeyRingError) in try KeyRing(bytes: input) }
        }
        guard call.input.readableBytes > 256 << 10 else { return parse() }
        context.scheduler.compute(parse) { [context, request = call.request] parsed in
            request.keyring = parsed
            context.emit(.redispatch(request))
        }
        return nil
    }

    private func addEntity(_ call: CommandCall) throws -> RequestOutcome {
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
        var caps = try checkedCaps(list)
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

    // MARK: Getting or creating

    private func getOrCreate(_ call: CommandCall) throws -> RequestOutcome {
        try getOrCreate(call) { name, auth in call.newKeyring(name, auth) }
    }

    private func getOrCreateKey(_ call: CommandCall) throws -> RequestOutcome {
        try getOrCreate(call) { _, auth in call.key(auth.key, plain: "\(auth.key)\n") }
    }

    private func getOrCreate(
        _ call: CommandCall, _ makeReply: (AuthEntityName, EntityAuth) -> CommandReply
    ) throws -> RequestOutcome {
        let list = try capList(call)
        let name = try entity(call)
        return try getOrCreate(name, try service.keyKind(call), try checkedCaps(list), makeReply) {
            "key for \(name) exists but cap \($0) does not match"
        }
    }

    /// - Parameter mismatch: builds the error message if the entity has a different capability for a service.
    func getOrCreate(
        _ name: AuthEntityName, _ kind: CryptoKey.Kind, _ caps: CephMap<String, ByteBuffer>,
        _ makeReply: (AuthEntityName, EntityAuth) -> CommandReply, mismatch: (String) -> String
    ) throws -> RequestOutcome {
        if let existing = service.auth(of: name) {
            for (service, cap) in caps where existing.caps[service] != cap {
                throw CommandError(.invalid, mismatch(service))
            }
            return .reply(makeReply(name, existing))
        }
        if service.isPending(name) { return .retry(.whenCommitted) }
        let auth = EntityAuth(key: service.newKey(kind), caps: caps)
        try service.add(.add(name, auth))
        return .propose(makeReply(name, auth))
    }

    // MARK: Changing

    private func setCaps(_ call: CommandCall) throws -> RequestOutcome {
        let list = try capList(call)
        let name = try entity(call)
        guard var auth = service.pendingKeys.secrets[name] ?? service.keyring.keys[name] else {
            throw CommandError(.noEntry, "couldn't find entry \(name)")
        }
        // Before 20.2, this command stores all values of a repeated service, and daemons read the first.
        auth.caps = try checkedCaps(list, keepsFirst: true)
        try service.add(.add(name, auth))
        let status = "updated caps for \(name)"
        return .propose(
            call.release >= .squid
                ? call.keyring(KeyRing([name: auth]), status: status) : CommandReply(status: status))
    }

    private func remove(_ call: CommandCall) throws -> RequestOutcome {
        let name = try entity(call)
        guard service.auth(of: name) != nil else {
            return .reply(
                CommandReply(status: call.release >= .quincy ? "" : "entity \(name) does not exist"))
        }
        try service.add(.remove(name, EntityAuth()))
        return .propose(CommandReply(status: call.release >= .quincy ? "" : "updated"))
    }
}

extension CommandCall {
    /// The reply for a key that was fetched or created. Plain text omits its capabilities.
    func newKeyring(_ name: AuthEntityName, _ auth: EntityAuth) -> CommandReply {
        let alone = KeyRing([name: EntityAuth(key: auth.key, pendingKey: auth.pendingKey)])
        return reply(plain: alone.plain) { KeyRing([name: auth]).dump("auth", to: &$0) }
    }
}
