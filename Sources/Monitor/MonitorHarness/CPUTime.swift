#if canImport(Glibc)
    import Glibc
#endif

/// CPU time, which unlike wall-clock time does not depend on the load of the machine.
package enum CPUTime {
    package static var ofThread: Duration {
        var time = timespec()
        clock_gettime(CLOCK_THREAD_CPUTIME_ID, &time)
        return .seconds(time.tv_sec) + .nanoseconds(time.tv_nsec)
    }
}
