import CephCluster
import CephCommands
import CephCommon
import CephEncoding

/// Commands that show keys and capabilities.
struct AuthReadCommands: AuthCommands {
    let service: AuthService

    static let commands: [Command<AuthService>] = [
        read("auth export") { try $0.export($1) },
        read("auth get") { try $0.get($1) },
        read("auth get-key") { try $0.key($1) },
        read("auth print-key") { try $0.key($1) },
        read("auth print_key") { try $0.key($1) },
        read("auth list") { try $0.list($1) },
        read("auth ls") { try $0.list($1) },
    ]

    /// The entity that a read command names; nil if it names none.
    private func namedEntity(_ call: CommandCall) throws -> AuthEntityName? {
        guard let text = try call.arguments.string("entity"), !text.isEmpty else { return nil }
        guard let name = AuthEntityName(text) else {
            throw CommandError(.invalid, "invalid entity_auth \(text)")
        }
        return name
    }

    private func export(_ call: CommandCall) throws -> CommandReply {
        let all = KeyRing(service.state.keys)
        guard let name = try namedEntity(call) else {
            return call.keyring(all, status: call.beforeQuincy("exported master keyring"))
        }
        guard let auth = all.keys[name] else {
            throw CommandError(.noEntry, "no key for \(EntityAuth())")
        }
        return call.keyring(KeyRing([name: auth]), status: call.beforeQuincy("export \(auth)"))
    }

    private func get(_ call: CommandCall) throws -> CommandReply {
        guard let name = try namedEntity(call) else { throw CommandError(.invalid, "invalid command") }
        guard let auth = service.auth(of: name) else {
            throw CommandError(.noEntry, "failed to find \(name) in keyring")
        }
        return call.keyring(KeyRing([name: auth]), status: call.beforeQuincy("exported keyring for \(name)"))
    }

    private func key(_ call: CommandCall) throws -> CommandReply {
        let name = try namedEntity(call)
        guard let name, let auth = service.auth(of: name) else {
            throw CommandError(.noEntry, "don't have \(name?.description ?? "")")
        }
        return call.key(auth.key, plain: "\(auth.key)")
    }

    private func list(_ call: CommandCall) throws -> CommandReply {
        _ = try namedEntity(call)
        let all = KeyRing(service.state.keys)
        var reply = call.reply(plain: all.listing) { formatter in
            formatter.object("auth") { all.dump("auth_dump", withPendingKeys: false, to: &$0) }
        }
        if call.style == nil, call.release < .quincy { reply.status = "installed auth entries:\n" }
        return reply
    }
}

extension CommandCall {
    /// A keyring in the requested format.
    func keyring(_ keyring: KeyRing, status: String = "") -> CommandReply {
        var result = reply(plain: keyring.plain) { keyring.dump("auth", to: &$0) }
        result.status = status
        return result
    }

    /// Returns the status text only before release 18; later monitors omit it.
    func beforeQuincy(_ status: String) -> String { release < .quincy ? status : "" }

    /// A single key in the requested format.
    func key(_ key: CryptoKey, plain: String) -> CommandReply {
        reply(plain: plain) { formatter in formatter.object("auth") { $0.stream("key", key) } }
    }
}
