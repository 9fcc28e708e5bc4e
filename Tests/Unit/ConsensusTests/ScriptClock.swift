@testable import Consensus
@testable import ConsensusTypes

/// Virtual time and its timers, for a member whose peers are played by a test.
final class ScriptClock {
    private var timers: [(id: UInt64, due: Duration, action: () -> Void)] = []
    private var lastTimer: UInt64 = 0
    private(set) var time = Duration.seconds(100)

    var hasTimers: Bool { !timers.isEmpty }

    @discardableResult
    func schedule(after delay: Duration, _ action: @escaping () -> Void) -> TimerID {
        lastTimer += 1
        timers.append((lastTimer, time + delay, action))
        return TimerID(lastTimer)
    }

    func cancel(_ timer: TimerID) { timers.removeAll { $0.id == timer.rawValue } }

    /// Advances the clock, and runs the timers that become due, in order.
    func run(for duration: Duration) {
        let end = time + duration
        while let next = timers.indices.min(by: { timers[$0].due < timers[$1].due }), timers[next].due <= end
        {
            time = max(time, timers[next].due)
            timers.remove(at: next).action()
        }
        time = end
    }

    /// Advances the clock without running timers.
    func skip(_ duration: Duration) { time += duration }
}
