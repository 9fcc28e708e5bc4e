import DatabaseReader
import Messenger

/// The process's limit on open files, and its division between the store and sockets.
///
/// LevelDB uses up to a fifth of the limit for tables, and the monitor exits if LevelDB cannot open a file.
/// Connections are therefore refused long before descriptors run out.
struct DescriptorLimit {
    let total: Int

    /// Raises the limit as far as the system allows. Must be called before the store is opened.
    static func raise() -> DescriptorLimit {
        DescriptorLimit(total: OpenFileLimit.raise(to: OpenFileLimit.highest) ?? 1024)
    }

    /// NIO traps if it cannot open the three descriptors of an event loop. The store, the log and the listening sockets need
    /// more than another 16.
    func requireRoom(forEventLoops loops: Int) throws {
        guard total < 3 * loops + 16 else { return }
        throw UsageError(
            "the limit of \(total) open files is too low for a monitor; raise it to 1024 or more (ulimit -Hn)"
        )
    }

    /// The socket limits: half of the descriptors for authenticated peers, less than a quarter for
    /// unauthenticated ones.
    var sockets: SocketLimits {
        var limits = SocketLimits(unauthenticated: max(8, min(512, total / 8)), peers: max(16, total / 2))
        limits.protectedUnauthenticated = min(2048, total / 10)
        return limits
    }
}
