import CephAuth
import CephEncoding
import CephTypes

/// Pending keys, which replace an entity's key when they are first used. Available since 17.2.
extension AuthService {
    static let pendingCommands: [Command] = [
        .write("auth get-or-create-pending", getOrCreatePending),
        .write("auth clear-pending") { (service: AuthService, call) in
            try service.changePending(call) { auth in
                guard !auth.pendingKey.isEmpty else { return false }
                auth.pendingKey = CryptoKey()
                return true
            } ?? .reply(CommandReply())
        },
        .write("auth commit-pending") { (service: AuthService, call) in
            try service.changePending(call) { $0.commitPendingKey() }
                ?? .reply(CommandReply(status: "no pending key"))
        },
    ]

    private static let getOrCreatePending: @Sendable (AuthService, CommandCall) throws -> RequestOutcome = {
        service, call in
        let kind = try service.keyKind(call)
        var answer = EntityAuth()
        let change = try service.changePending(call) { auth in
            let isNew = auth.pendingKey.isEmpty
            if isNew { auth.pendingKey = service.newKey(kind) }
            answer = EntityAuth(key: auth.key, pendingKey: auth.pendingKey)
            return isNew
        }
        if case .retry = change { return .retry(.whenCommitted) }
        let reply = call.keyring(KeyRing([try entity(call): answer]))
        return change == nil ? .reply(reply) : .propose(reply)
    }

    /// Changes an entity's pending key.
    /// - Parameter body: returns whether it changed anything.
    /// - Returns: nil if nothing changed.
    private func changePending(
        _ call: CommandCall, _ body: (inout EntityAuth) -> Bool
    ) throws -> RequestOutcome? {
        guard let text = try call.arguments.string("entity"), !text.isEmpty else {
            throw CommandError(.noEntry, "entity  does not exist")
        }
        let name = try Self.entity(call)
        if isPending(name) { return .retry(.whenCommitted) }
        guard var auth = auth(of: name) else {
            throw CommandError(.noEntry, "entity \(name) does not exist")
        }
        guard body(&auth) else { return nil }
        try add(.add(name, auth))
        return .propose(CommandReply())
    }
}

// MARK: - First use

extension AuthService {
    /// Records that a client has used its pending key. The session may end long before the key is committed.
    func noteKey(of session: Session) {
        guard let key = session.provenKey, isPending(key, of: session.authName) else { return }
        usedPendingKeys[session.authName] = key
    }

    func forgetReplacedKeys() {
        guard !usedPendingKeys.isEmpty else { return }
        usedPendingKeys = CephMap(usedPendingKeys.filter { isPending($0.value, of: $0.key) })
    }

    private func isPending(_ key: CryptoKey, of name: AuthEntityName) -> Bool {
        !key.isEmpty && state.keys.secrets[name]?.pendingKey.secret == key.secret
    }

    /// Replaces keys by the pending ones that clients have begun to use.
    func replaceKeys(usedPending used: CephMap<AuthEntityName, CryptoKey>) throws -> Bool {
        var hasChanged = false
        for (name, key) in used {
            guard var auth = pendingKeys.secrets[name], auth.pendingKey.secret == key.secret,
                auth.commitPendingKey()
            else { continue }
            try add(.add(name, auth))
            hasChanged = true
        }
        return hasChanged
    }
}

extension EntityAuth {
    /// - Returns: false if there is no pending key.
    fileprivate mutating func commitPendingKey() -> Bool {
        guard !pendingKey.isEmpty else { return false }
        (key, pendingKey) = (pendingKey, CryptoKey())
        return true
    }
}
