import CephEncoding
import SystemSupport

/// The system's wall clock, in Ceph's time format.
enum SystemTime {
    static var now: UTime {
        let time = SystemClock.wall
        return UTime(seconds: UInt32(truncatingIfNeeded: time.seconds), nanoseconds: UInt32(time.nanoseconds))
    }
}
