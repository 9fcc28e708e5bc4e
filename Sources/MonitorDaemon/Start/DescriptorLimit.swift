import DatabaseReader
import Messenger

/// How many files and sockets this process may have open, and who gets how many of them.
///
/// LevelDB takes up to a fifth of the limit for tables, and must always get another file: without one the monitor ends.
/// So connections are refused long before descriptors run out.
struct DescriptorLimit {
    let total: Int

    /// Asks the system for as many as this process may have. Has to come before the store is opened.
    static func raise() -> DescriptorLimit {
        DescriptorLimit(total: OpenFileLimit.raise(to: OpenFileLimit.highest) ?? 1024)
    }

    /// Half of them are for peers with a key, less than a quarter for those who have not shown one.
    var sockets: SocketLimits {
        var limits = SocketLimits(strangers: max(8, min(512, total / 8)), peers: max(16, total / 2))
        limits.newcomers = min(2048, total / 10)
        return limits
    }
}
