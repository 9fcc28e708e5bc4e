import CephCluster
import CephCommands
import ConsensusTypes

/// `mon set`: chooses the ciphers that cephx uses.
struct MonCipherCommands: MonMapCommands {
    let service: MonMapService

    static let commands: [Command<MonMapService>] = [
        write("mon set") { try $0.setCipher($1.arguments) }
    ]

    private func setCipher(_ arguments: CommandArguments) throws -> RequestOutcome {
        guard pending.hasCiphers, context.quorum.terms.monFeatures.contains(.cephxAES256K) else {
            throw CommandError(.notSupported, "Not all monitors support other ciphers; please upgrade first!")
        }
        let name = try arguments.string("name") ?? ""
        var ciphers = pending.ciphers
        switch name {
        case "auth_allowed_ciphers": ciphers.allowed = try Self.kinds(arguments)
        case "auth_service_cipher": ciphers.service = try Self.kind(arguments)
        case "auth_preferred_cipher": ciphers.preferred = try Self.kind(arguments)
        default: return .reply(CommandReply(status: "unknown name \(name)"))
        }
        guard ciphers != pending.ciphers else { return .reply(CommandReply(status: "already set")) }
        pending.ciphers = ciphers
        return .propose(CommandReply())
    }

    /// Parses at least one cipher. Ceph also accepts none, but then no client could authenticate to undo the change.
    private static func kinds(_ arguments: CommandArguments) throws -> [CryptoKey.Kind] {
        guard let kinds = [CryptoKey.Kind](names: try arguments.string("value") ?? ""), !kinds.isEmpty else {
            throw CommandError(.invalid, "(22) Invalid argument")
        }
        return kinds
    }

    private static func kind(_ arguments: CommandArguments) throws -> CryptoKey.Kind {
        let kinds = try kinds(arguments)
        guard kinds.count == 1 else { throw CommandError(.invalid, "(22) Invalid argument") }
        return kinds[0]
    }
}
