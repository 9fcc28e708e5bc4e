import CephEncoding
import CephTypes
import NIOCore

extension AuthService {
    static let authCommands: [Command] = questions + changes + rotationCommands + pendingCommands

    private static let questions: [Command] = [
        .read("auth export", export),
        .read("auth get", get),
        .read("auth get-key", key),
        .read("auth print-key", key),
        .read("auth print_key", key),
        .read("auth list", list),
        .read("auth ls", list),
    ]

    /// The entity that a read command names; nil if it names none.
    private static func asked(_ call: CommandCall) throws -> AuthEntityName? {
        guard let text = try call.arguments.string("entity"), !text.isEmpty else { return nil }
        guard let name = AuthEntityName(text) else {
            throw CommandError(.invalid, "invalid entity_auth \(text)")
        }
        return name
    }

    /// The committed key and capabilities of an entity, or those in this monitor's own keyring.
    func auth(of name: AuthEntityName) -> EntityAuth? { state.keys.secrets[name] ?? keyring.keys[name] }

    private static let export: @Sendable (AuthService, CommandCall) throws -> CommandReply = {
        service, call in
        let all = KeyRing(service.state.keys)
        guard let name = try asked(call) else {
            return call.keyring(all, status: call.beforeReef("exported master keyring"))
        }
        guard let auth = all.keys[name] else {
            throw CommandError(.noEntry, "no key for \(EntityAuth())")
        }
        return call.keyring(KeyRing([name: auth]), status: call.beforeReef("export \(auth)"))
    }

    private static let get: @Sendable (AuthService, CommandCall) throws -> CommandReply = { service, call in
        guard let name = try asked(call) else { throw CommandError(.invalid, "invalid command") }
        guard let auth = service.auth(of: name) else {
            throw CommandError(.noEntry, "failed to find \(name) in keyring")
        }
        return call.keyring(KeyRing([name: auth]), status: call.beforeReef("exported keyring for \(name)"))
    }

    private static let key: @Sendable (AuthService, CommandCall) throws -> CommandReply = { service, call in
        let name = try asked(call)
        guard let name, let auth = service.auth(of: name) else {
            throw CommandError(.noEntry, "don't have \(name?.description ?? "")")
        }
        return call.key(auth.key, plain: "\(auth.key)")
    }

    private static let list: @Sendable (AuthService, CommandCall) throws -> CommandReply = { service, call in
        _ = try asked(call)
        let all = KeyRing(service.state.keys)
        var reply = call.reply(plain: all.listing) { formatter in
            formatter.object("auth") { all.dump("auth_dump", withPendingKeys: false, to: &$0) }
        }
        if call.style == nil, call.level < .reef { reply.status = "installed auth entries:\n" }
        return reply
    }
}

extension CommandCall {
    /// A keyring in the requested format.
    func keyring(_ keyring: KeyRing, status: String = "") -> CommandReply {
        var answer = reply(plain: keyring.plain) { keyring.dump("auth", to: &$0) }
        answer.status = status
        return answer
    }

    /// Returns the status text only before release 18; later monitors omit it.
    func beforeReef(_ status: String) -> String { level < .reef ? status : "" }

    /// A single key in the requested format.
    func key(_ key: CryptoKey, plain: String) -> CommandReply {
        reply(plain: plain) { formatter in formatter.object("auth") { $0.stream("key", key) } }
    }
}
