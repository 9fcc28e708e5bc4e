import CephAuth
import CephCluster
import CephCommands
import CephEncoding

/// Commands for pending keys, which replace an entity's key when they are first used. Available since 17.2.
struct PendingKeyCommands: AuthCommands {
    let service: AuthService

    static let commands: [Command<AuthService>] = [
        write("auth get-or-create-pending") { try $0.getOrCreatePending($1) },
        write("auth clear-pending") { handler, call in
            try handler.changePending(call) { auth in
                guard !auth.pendingKey.isEmpty else { return false }
                auth.pendingKey = CryptoKey()
                return true
            } ?? .reply(CommandReply())
        },
        write("auth commit-pending") { handler, call in
            try handler.changePending(call) { $0.commitPendingKey() }
                ?? .reply(CommandReply(status: "no pending key"))
        },
    ]

    private func getOrCreatePending(_ call: CommandCall) throws -> RequestOutcome {
        var shown = EntityAuth()
        let change = try changePending(call) { auth in
            let kind = try service.keyKind(call)
            let isNew = auth.pendingKey.isEmpty
            if isNew { auth.pendingKey = service.newKey(kind) }
            shown = EntityAuth(key: auth.key, pendingKey: auth.pendingKey)
            return isNew
        }
        if case .retry = change { return .retry(.whenCommitted) }
        let reply = call.keyring(KeyRing([try entity(call): shown]))
        return change == nil ? .reply(reply) : .propose(reply)
    }

    /// Changes an entity's pending key.
    /// - Parameter body: returns whether it changed anything.
    /// - Returns: nil if nothing changed.
    private func changePending(
        _ call: CommandCall, _ body: (inout EntityAuth) throws -> Bool
    ) throws -> RequestOutcome? {
        guard let text = try call.arguments.string("entity"), !text.isEmpty else {
            throw CommandError(.noEntry, "entity  does not exist")
        }
        let name = try entity(call)
        if service.isPending(name) { return .retry(.whenCommitted) }
        guard var auth = service.auth(of: name) else {
            throw CommandError(.noEntry, "entity \(name) does not exist")
        }
        guard try body(&auth) else { return nil }
        try service.add(.add(name, auth))
        return .propose(CommandReply())
    }
}

extension EntityAuth {
    /// - Returns: false if there is no pending key.
    mutating func commitPendingKey() -> Bool {
        guard !pendingKey.isEmpty else { return false }
        (key, pendingKey) = (pendingKey, CryptoKey())
        return true
    }
}
