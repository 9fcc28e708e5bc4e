import FoundationEssentials
import Glibc
import Messenger

/// How many files and sockets this process may have open, and who gets how many of them.
///
/// LevelDB takes up to a fifth of the limit for tables, and must always get another file: without one the monitor ends.
/// So connections are refused long before descriptors run out.
struct DescriptorLimit {
    let total: Int

    /// Asks the system for as many as this process may have. Has to come before the store is opened.
    static func raise() -> DescriptorLimit {
        var limit = rlimit()
        guard getrlimit(__rlimit_resource_t(RLIMIT_NOFILE.rawValue), &limit) == 0 else {
            return DescriptorLimit(total: 1024)
        }
        let wanted = rlimit(rlim_cur: min(limit.rlim_max, 1 << 20), rlim_max: limit.rlim_max)
        if wanted.rlim_cur > limit.rlim_cur {
            var raised = wanted
            if setrlimit(__rlimit_resource_t(RLIMIT_NOFILE.rawValue), &raised) == 0 { limit = wanted }
        }
        return DescriptorLimit(total: Int(clamping: limit.rlim_cur))
    }

    /// Half of them are for peers with a key, less than a quarter for those who have not shown one.
    var sockets: SocketLimits {
        var limits = SocketLimits(strangers: max(8, min(512, total / 8)), peers: max(16, total / 2))
        limits.newcomers = min(2048, total / 10)
        return limits
    }
}
