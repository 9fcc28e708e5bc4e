import Glibc

/// A time since 1970-01-01 UTC.
package struct WallTime: Hashable, Sendable {
    package let seconds: Int64
    /// The fraction of a second, below 1,000,000,000.
    package let nanoseconds: Int64

    init(_ time: timespec) { (seconds, nanoseconds) = (Int64(time.tv_sec), Int64(time.tv_nsec)) }
}

/// The kernel's clocks.
package enum SystemClock {
    /// The time of day. It jumps when the system time is set.
    package static var wall: WallTime { WallTime(read(CLOCK_REALTIME)) }

    /// The time since boot. It never jumps, and it advances while the host is suspended, as a lease must.
    package static var monotonic: Duration { duration(of: CLOCK_BOOTTIME) }

    /// The CPU time of all threads of this process.
    static var processTime: Duration { duration(of: CLOCK_PROCESS_CPUTIME_ID) }

    fileprivate static func duration(of clock: clockid_t) -> Duration {
        let time = read(clock)
        return .seconds(time.tv_sec) + .nanoseconds(time.tv_nsec)
    }

    /// Returns zero if the clock does not exist.
    private static func read(_ clock: clockid_t) -> timespec {
        var time = timespec()
        return clock_gettime(clock, &time) == 0 ? time : timespec()
    }
}

/// The CPU clock of one thread, which any thread can read.
package struct ThreadClock: Sendable {
    private let id: clockid_t

    /// The clock of the calling thread; nil if the kernel provides none.
    package static var current: ThreadClock? {
        var id: clockid_t = 0
        return pthread_getcpuclockid(pthread_self(), &id) == 0 ? ThreadClock(id: id) : nil
    }

    /// The CPU time that the thread has used; zero after it has exited.
    package var cpuTime: Duration { SystemClock.duration(of: id) }
}
