import CephAuth
import CephCluster
import CephCommands
import CephCommon
import CephEncoding
import ConsensusTypes

/// Cipher selection for cephx keys, since 19.2.6 and 20.2.4.
extension AuthService {
    /// The monmap's settings; nil in clusters whose monitors have none.
    var ciphers: CipherSettings? {
        guard context.monmap.epoch > 0 else { return try? .initial(for: context, store: store) }
        return context.monmap.hasCiphers ? context.monmap.ciphers : nil
    }

    /// Publishes the new settings to the threads that authenticate connections.
    package func ciphersChanged() { if lastCommitted > 0 { onKeysChanged?(keyServer) } }

    /// Whether commands may create keys of an insecure type. Unless the option is set, they may as long as clients may
    /// use such keys.
    private func allowsInsecureKeys(_ ciphers: CipherSettings) -> Bool {
        let option = BoolOption.mon_auth_allow_insecure_key
        guard !context.options.isSet(option) else { return context.options.bool(option) }
        return ciphers.allowed.contains { !$0.isSecure }
    }

    /// The kind of a new key: the command's `key_type`, or what the cluster prefers (`AuthMonitor::get_cipher_type`).
    func keyKind(_ call: CommandCall) throws -> CryptoKey.Kind {
        guard let ciphers else { return .aes }
        var text = try call.arguments.string("key_type") ?? "preferred"
        let wanted = text == "preferred" ? ciphers.preferred : CryptoKey.Kind(name: text)
        guard let kind = wanted else { throw CommandError(.invalid, "invalid key type: \(text)") }
        if text == "preferred" { text = "`preferred' AKA \(kind)" }
        guard kind.isSecure || allowsInsecureKeys(ciphers) else {
            throw CommandError(.invalid, "creating key with insecure key type (\"\(text)\") not allowed")
        }
        guard ciphers.allowed.contains(kind) else {
            throw CommandError(
                .invalid,
                "refusing to create key with type (\(kind)) that cannot be used for auth (auth_allowed_ciphers)"
            )
        }
        return kind
    }

    func newKey(_ kind: CryptoKey.Kind) -> CryptoKey {
        var random = random
        return .generate(kind, now: environment.now, using: &random)
    }

    /// Health checks for insecure ciphers that are in use (`AuthMonitor::check_health`).
    func weakCiphers(of keys: KeyServerData) -> HealthCheckMap {
        var checks = HealthCheckMap()
        guard let ciphers else { return checks }
        if !policy.emergencyCiphers.isEmpty {
            checks.add(
                "AUTH_EMERGENCY_CIPHERS_SET", .warning,
                "Monitors are configured to use emergency allowed ciphers", count: 1)
        }
        let weak = ciphers.allowed.filter { !$0.isSecure }
        if !weak.isEmpty {
            checks.add(
                "AUTH_INSECURE_KEYS_ALLOWED", .warning,
                "Monitors are configured to allow auth using insecure key types", count: Int64(weak.count),
                detail: weak.map { "insecure cipher \($0) allowed for auth" })
        }
        if allowsInsecureKeys(ciphers) {
            checks.add(
                "AUTH_INSECURE_KEYS_CREATABLE", .warning,
                "Monitors are configured to allow creation of insecure key types", count: 1)
        }
        if !ciphers.service.isSecure {
            checks.add(
                "AUTH_INSECURE_SERVICE_TICKETS", .error,
                "Monitors are configured to issue insecure service tickets", count: 1)
        }
        entityHealth.update(to: keys.secrets)
        checks.merge(entityHealth.weakKeys)
        checks.addWeakRotatingKeys(of: keys)
        return checks
    }
}

extension HealthCheckMap {
    fileprivate mutating func addWeakRotatingKeys(of keys: KeyServerData) {
        let rotating = keys.rotatingSecrets.compactMap { service, secrets -> String? in
            guard service != EntityType.auth.rawValue,
                let kind = secrets.secrets.map(\.value.key.kind).first(where: { !$0.isSecure })
            else { return nil }
            let name = EntityType(rawValue: service).name
            return "rotating service keys for \(name) using insecure key type: \(kind)"
        }
        addInsecure(
            "AUTH_INSECURE_ROTATING_SERVICE_KEY_TYPE", .warning, "rotating auth service keys using", rotating)
    }
}
