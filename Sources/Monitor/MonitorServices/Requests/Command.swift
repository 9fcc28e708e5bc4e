import CephCluster
import CephCommands

/// One command: its description from the table, and a handler that works on an `Owner`.
///
/// A service declares commands of its own type. ``through(_:)`` turns them into commands of the service set, and then of
/// the monitor, so that a command in the wrong list does not compile.
package final class Command<Owner>: CommandEntry {
    package typealias Handler = @Sendable (Owner, CommandCall) throws -> RequestOutcome
    package typealias ServiceLookup = @Sendable (Owner) -> (any PaxosService)?

    package let prefix: String
    package let description: CommandDescription
    package let kind: CommandKind
    package let flags: CommandDescription.Flags
    package let module: String
    package let needs: CapPermissions
    /// The service for which the command waits; nil for the monitor's own commands.
    package let service: ServiceLookup
    package let handler: Handler

    private init(
        _ description: CommandDescription, _ kind: CommandKind, _ service: @escaping ServiceLookup,
        _ handler: @escaping Handler
    ) {
        prefix = CommandSignature.prefix(of: description.signature)
        self.description = description
        self.kind = kind
        flags = description.flags
        module = description.module
        needs = description.needs
        self.service = service
        self.handler = handler
    }

    /// - Parameter signature: only the prefix for a command in the table; the full signature for a command
    ///   that Ceph does not have.
    package convenience init(
        _ signature: String, _ kind: CommandKind, service: @escaping ServiceLookup,
        _ handler: @escaping Handler
    ) {
        let description = CommandDescription(
            signature: signature, help: "", module: "mon", requiredPermissions: kind == .write ? "rw" : "r")
        self.init(description, kind, service, handler)
    }

    /// The same handler with another description.
    package func described(by description: CommandDescription) -> Command {
        Command(description, kind, service, handler)
    }

    /// The same command for an object that holds the owner.
    package func through<Holder>(_ owner: @escaping @Sendable (Holder) -> Owner) -> Command<Holder> {
        Command<Holder>(description, kind, { self.service(owner($0)) }, { try self.handler(owner($0), $1) })
    }
}

extension Command where Owner: PaxosService {
    /// A command that reads a service's state.
    package static func read(
        _ words: String, _ body: @escaping @Sendable (Owner, CommandCall) throws -> CommandReply
    ) -> Command {
        reading(words) { .reply(try body($0, $1)) }
    }

    /// A command that reads a service's state and may reply later.
    static func reading(_ words: String, _ body: @escaping Handler) -> Command {
        Command(words, .read, service: { $0 }, body)
    }

    /// A command that changes a service's state.
    package static func write(_ words: String, _ body: @escaping Handler) -> Command {
        Command(words, .write, service: { $0 }, body)
    }
}
