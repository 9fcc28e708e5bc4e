import CephEncoding
import SystemSupport

extension UTime {
    /// The system's wall clock. The monitor's state machine reads the clock of its `Environment` instead.
    package static var now: UTime {
        let time = SystemClock.wall
        return UTime(seconds: UInt32(clamping: time.seconds), nanoseconds: UInt32(time.nanoseconds))
    }
}
