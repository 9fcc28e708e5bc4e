import CephEncoding
import CephTypes

/// The commands and options of 20.2 that an older cluster has too once its monmap requires `cephx_auth_aes256k`, as
/// from 19.2.6.
enum CipherBackport {
    static let options: Set = ["mon_auth_allow_insecure_key", "mon_auth_emergency_allowed_ciphers"]

    /// Commands that are new, or that have a `key_type` parameter.
    private static let prefixes: Set = [
        "mon set", "auth rotate", "auth dump-keys", "auth wipe-rotating-service-keys", "auth add",
        "auth get-or-create", "auth get-or-create-key", "fs authorize",
    ]

    static func commandTable(at level: CephRelease) -> [CommandDescription] {
        func isBackported(_ command: CommandDescription) -> Bool {
            prefixes.contains(CommandSignature.prefix(of: command.signature))
        }
        return CommandTable.all[level].filter { !isBackported($0) }
            + CommandTable.all[.tentacle].filter(isBackported)
    }
}

extension CommandRegistry {
    /// The commands of a monitor for each release, including those of ``CipherBackport``.
    static let withCipherCommands = PerRelease { level in
        CommandRegistry(
            level: level, handlers: Monitor.allCommands, table: CipherBackport.commandTable(at: level))
    }
}
