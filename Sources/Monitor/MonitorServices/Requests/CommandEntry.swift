import CephCluster
import CephCommands

/// Who answers a command.
package enum CommandKind: Sendable {
    /// Any member of the quorum whose lease is valid, from a service's state.
    case read
    /// The leader, whose handler changes a service's pending state.
    case write
    /// The monitor itself, in any state: `mon_status`.
    case monitor
    /// The monitor itself, but only in a quorum, because its view of the cluster is stale outside: `status`.
    case clusterQuery
}

/// A ``Command`` without its handler.
package protocol CommandEntry: AnyObject, Sendable {
    /// The words before the first parameter, which clients send as `prefix`.
    var prefix: String { get }
    /// The command's entry in ``CommandTable`` for the cluster's release.
    var description: CommandDescription { get }
    var kind: CommandKind { get }
    var flags: CommandDescription.Flags { get }
    /// The service whose capability a caller needs: `mon`, `osd`, `auth`, `config-key`, ….
    var module: String { get }
    var needs: CapPermissions { get }
}

extension CommandEntry {
    package var signature: CommandSignature { CommandSignature(description.signature) }
    /// Whether the command may change the cluster.
    package var changesSomething: Bool { kind == .write || kind != .read && needs.contains(.write) }
    /// Whether the command changes a service's state through Paxos.
    package var changesMaps: Bool { kind == .write }
}

extension CommandDescription {
    var needs: CapPermissions {
        var needs: CapPermissions = []
        for letter in requiredPermissions.utf8 {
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
