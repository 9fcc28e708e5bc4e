import CephAuth
import CephCluster
import CephCommands
import CephCommon
import CephEncoding

/// Key rotation commands, since 20.2.
struct KeyRotationCommands: AuthCommands {
    let service: AuthService

    static let commands: [Command<AuthService>] = [
        write("auth rotate") { try $0.rotate($1) },
        write("auth wipe-rotating-service-keys") { handler, _ in
            try handler.replaceServiceKeys()
            // Commit in one value with the monmap. An election follows, after which a ceph-mon peon resends all
            // unanswered requests.
            return .propose(CommandReply(status: "wiped rotating service keys!"), now: true)
        },
        read("auth dump-keys") { handler, call in
            guard call.style != nil else {
                throw CommandError(
                    .invalid, "format type \"plain\" not supported by this command; try json")
            }
            return call.formatted(.json) { formatter in
                formatter.object("keys") {
                    $0.object("data") { handler.service.state.keys.dumpKinds(to: &$0) }
                }
            }.byLines()
        },
    ]

    private func rotate(_ call: CommandCall) throws -> RequestOutcome {
        guard let name = AuthEntityName(try call.arguments.string("entity") ?? "") else {
            throw CommandError(.invalid, "bad entity name")
        }
        let kind = try service.keyKind(call)
        if service.isPending(name) { return .retry(.whenCommitted) }
        // Until its first rotation, the key of `mon.` is only in the monitors' keyring files.
        guard var auth = service.auth(of: name) else {
            throw CommandError(.noEntry, "entity does not exist")
        }
        auth.key = service.newKey(kind)
        try service.add(.add(name, auth))
        let status = name == AuthEntityName(.mon) ? absentMonitorsNote : ""
        return .propose(call.keyring(KeyRing([name: auth]), status: status))
    }

    /// Names the monitors that will not learn a new `mon.` key, because they are out of the quorum.
    private var absentMonitorsNote: String {
        let absent = context.monmap.ranks.enumerated().filter { !context.quorum.members.contains($0.offset) }
        guard !absent.isEmpty else { return "" }
        return "out of the quorum: \(absent.map { "mon.\($0.element)" }.joined(separator: ", ")); "
            + "write the new keyring to the file keyring in the data directory of each, then restart it"
    }

    /// Regenerates all keys that seal service tickets, which invalidates older tickets. Auth tickets stay valid,
    /// because clients need them to request new service tickets.
    private func replaceServiceKeys() throws {
        let monMaps = service.monMaps
        try monMaps.mustBeWriteable()
        var kept = service.pendingKeys
        kept.rotatingSecrets = CephMap(
            kept.rotatingSecrets.filter { $0.key == EntityType.auth.rawValue }.map { ($0.key, $0.value) })
        var random = service.random
        let server = KeyServer(data: kept, keyring: service.keyring, ciphers: service.ciphers)
        guard
            let update = server.rotatingUpdate(
                now: service.context.latestNow, policy: service.policy, using: &random)
        else {
            return
        }
        try service.add(KeyServerData.Incremental(update))
        // The new epoch makes daemons fetch the new keys, whose ids restart at 1.
        monMaps.pending.ciphers.epoch = UInt32(clamping: service.lastCommitted + 1)
        service.proposeTogether(with: monMaps)
    }
}

extension KeyServerData {
    /// Dumps the type and creation time of each key, without the secrets.
    fileprivate func dumpKinds(to formatter: inout CephFormatter) {
        formatter.int("version", version)
        formatter.int("rotating_version", rotatingVersion)
        formatter.array("secrets") { list in
            for (name, auth) in secrets {
                list.object("secret") {
                    $0.dump(entity: name.type, id: name.id)
                    $0.object("auth") { auth.dumpKinds(to: &$0) }
                }
            }
        }
        formatter.array("rotating_secrets") { list in
            for (service, keys) in rotatingSecrets {
                list.object("secret") {
                    $0.dump(entity: EntityType(rawValue: service), id: "*")
                    $0.object("secrets") { keys.dumpKinds(to: &$0) }
                }
            }
        }
    }
}

extension EntityAuth {
    fileprivate func dumpKinds(to formatter: inout CephFormatter) {
        formatter.object("key") { key.dumpKind(to: &$0) }
        formatter.object("pending_key") { pendingKey.dumpKind(to: &$0) }
        formatter.array("caps") { list in
            for (service, cap) in caps {
                list.object("cap") {
                    $0.string("service_name", service)
                    $0.string("access_spec", String(cephBytes: cap.byteArray))
                }
            }
        }
    }
}

extension RotatingSecrets {
    fileprivate func dumpKinds(to formatter: inout CephFormatter) {
        formatter.int("max_ver", maxVersion)
        formatter.array("keys") { list in
            for (id, secret) in secrets {
                list.object("key") {
                    $0.int("id", id)
                    $0.object("expiring_key") { expiring in
                        expiring.object("key") { secret.key.dumpKind(to: &$0) }
                        expiring.stream("expiration", secret.expiration)
                    }
                }
            }
        }
    }
}

extension CryptoKey {
    fileprivate func dumpKind(to formatter: inout CephFormatter) {
        formatter.int("type", kind.rawValue)
        formatter.string("type_str", kind.description)
        formatter.stream("created", created)
    }
}

extension CephFormatter {
    fileprivate mutating func dump(entity type: EntityType, id: String) {
        object("entity") {
            $0.int("type", type.rawValue)
            $0.string("type_str", type.name)
            $0.string("id", id)
        }
    }
}
