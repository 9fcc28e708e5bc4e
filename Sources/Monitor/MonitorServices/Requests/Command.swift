import CephCluster
import CephCommands
import CephEncoding

/// One command: its description from the table, and its handler.
///
/// `read` commands are answered by any member of the quorum whose lease is valid; `write` commands by the
/// leader, whose handler changes the service's pending state. Commands of the monitor itself (`status`,
/// `mon_status`, …) belong to no service and need no quorum unless they say so.
package final class Command: Sendable {
    /// The first argument is the instance of ``owner``, or the monitor for a command without one.
    package typealias Handler = @Sendable (AnyObject, CommandCall) throws -> RequestOutcome

    /// The words before the first parameter, which clients send as `prefix`.
    package let prefix: String
    /// The command's entry in ``CommandTable`` for the cluster's release.
    package let description: CommandDescription

    package enum Kind: Sendable { case read, write, monitor }
    package let kind: Kind
    /// The type of the service that owns the command.
    package let owner: ObjectIdentifier?
    package let handler: Handler

    package var signature: CommandSignature { CommandSignature(description.signature) }
    package var flags: CommandDescription.Flags { description.flags }
    /// The service whose capability a caller needs: `mon`, `osd`, `auth`, `config-key`, ….
    package var module: String { description.module }
    /// Whether the command may change the cluster.
    package var changesSomething: Bool { kind == .write || kind == .monitor && needs.contains(.write) }
    /// Whether the command changes a service's state through Paxos.
    package var changesMaps: Bool { kind == .write }

    private init(
        _ description: CommandDescription, _ kind: Kind, _ owner: ObjectIdentifier?,
        _ handler: @escaping Handler
    ) {
        prefix = CommandSignature.prefix(of: description.signature)
        self.description = description
        self.kind = kind
        self.owner = owner
        self.handler = handler
    }

    /// - Parameter signature: only the prefix for a command in the table; the full signature for a command
    ///   that Ceph does not have.
    package convenience init(
        _ signature: String, _ kind: Kind, _ owner: ObjectIdentifier?, _ handler: @escaping Handler
    ) {
        let description = CommandDescription(
            signature: signature, help: "", module: "mon", requiredPermissions: kind == .write ? "rw" : "r")
        self.init(description, kind, owner, handler)
    }

    /// The same handler with another description.
    package func described(by description: CommandDescription) -> Command {
        Command(description, kind, owner, handler)
    }

    /// A command that reads a service's state.
    package static func read<S: PaxosService>(
        _ words: String, _ body: @escaping @Sendable (S, CommandCall) throws -> CommandReply
    ) -> Command {
        reading(words) { (service: S, call) in .reply(try body(service, call)) }
    }

    /// A command that reads a service's state and may reply later.
    static func reading<S: PaxosService>(
        _ words: String, _ body: @escaping @Sendable (S, CommandCall) throws -> RequestOutcome
    ) -> Command {
        Command(words, .read, ObjectIdentifier(S.self)) { service, call in
            guard let service = service as? S else { throw CommandError(.invalid, "no such service") }
            return try body(service, call)
        }
    }

    /// A command that changes a service's state.
    package static func write<S: AnyObject>(
        _ words: String, _ body: @escaping @Sendable (S, CommandCall) throws -> RequestOutcome
    ) -> Command {
        Command(words, .write, ObjectIdentifier(S.self)) { service, call in
            guard let service = service as? S else { throw CommandError(.invalid, "no such service") }
            return try body(service, call)
        }
    }

    package var needs: CapPermissions {
        var needs: CapPermissions = []
        for letter in description.requiredPermissions.utf8 {
            switch letter {
            case UInt8(ascii: "r"): needs.insert(.read)
            case UInt8(ascii: "w"): needs.insert(.write)
            case UInt8(ascii: "x"): needs.insert(.execute)
            default: break
            }
        }
        return needs
    }
}
