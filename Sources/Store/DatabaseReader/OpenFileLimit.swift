import Glibc

/// The process's limit of open files (`ulimit -n`).
package enum OpenFileLimit {
    /// Descriptors left to the rest of the process when there are too few for every table.
    private static let reserve = 128

    /// Raises the soft limit to `wanted`, or as far as the hard one allows.
    /// - Returns: the resulting limit, or nil if it cannot be read.
    package static func raise(to wanted: Int) -> Int? {
        let resource = __rlimit_resource_t(RLIMIT_NOFILE.rawValue)
        var limit = rlimit()
        // Both calls are sound because they use only the structure that they are given, during the call.
        guard unsafe getrlimit(resource, &limit) == 0 else { return nil }
        var raised = rlimit(rlim_cur: min(rlim_t(clamping: wanted), limit.rlim_max), rlim_max: limit.rlim_max)
        if raised.rlim_cur > limit.rlim_cur, unsafe setrlimit(resource, &raised) == 0 { limit = raised }
        return Int(clamping: limit.rlim_cur)
    }

    /// The kernel's default ceiling on open files per process (`fs.nr_open`).
    package static let highest = 1 << 20

    /// How many tables can be held open, after raising the limit if `wanted` tables would not fit otherwise.
    static func tables(wanted: Int) -> Int {
        guard let now = raise(to: 0) else { return wanted }
        let limit = now < wanted + 2 * reserve ? raise(to: highest) ?? now : now
        return max(0, limit - reserve)
    }
}
