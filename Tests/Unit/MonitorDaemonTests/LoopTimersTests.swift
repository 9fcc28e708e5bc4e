import NIOCore
import NIOEmbedded
import Testing

@testable import MonitorDaemon

struct LoopTimersTests {
    private let loop = EmbeddedEventLoop()

    @Test func `timers run at their times, equal ones in the order in which they were set`() {
        let timers = LoopTimers(on: loop)
        var ran: [String] = []
        for (name, seconds) in [("late", 9), ("first", 2), ("second", 2), ("early", 1)] {
            _ = timers.schedule(after: .seconds(Int64(seconds))) { ran.append(name) }
        }
        loop.advanceTime(by: .seconds(1))
        #expect(ran == ["early"])
        loop.advanceTime(by: .seconds(7))
        #expect(ran == ["early", "first", "second"])
        loop.advanceTime(by: .seconds(1))
        #expect(ran.last == "late" && timers.count == 0)
    }

    @Test func `a timer cancelled by a simultaneous timer does not run, and one that it sets does`() {
        let timers = LoopTimers(on: loop)
        var ran: [String] = []
        var other: UInt64 = 0
        _ = timers.schedule(after: .seconds(1)) {
            timers.cancel(other)
            _ = timers.schedule(after: .zero) { ran.append("set") }
        }
        other = timers.schedule(after: .seconds(1)) { ran.append("cancelled") }
        loop.advanceTime(by: .seconds(2))
        #expect(ran == ["set"])
    }

    @Test func `cancelled timers use no memory, and the others still run`() {
        let timers = LoopTimers(on: loop)
        var ran = 0
        _ = timers.schedule(after: .seconds(1)) { ran += 1 }
        _ = timers.schedule(after: .seconds(20)) { ran += 1 }
        for _ in 0..<10_000 { timers.cancel(timers.schedule(after: .seconds(10)) { ran += 100 }) }
        #expect(timers.count < 1100)
        loop.advanceTime(by: .seconds(20))
        #expect(ran == 2)
    }

    @Test func `nothing runs after all are cancelled`() {
        let timers = LoopTimers(on: loop)
        var ran = 0
        _ = timers.schedule(after: .seconds(1)) { timers.cancelAll() }
        for seconds: Int64 in [1, 5] { _ = timers.schedule(after: .seconds(seconds)) { ran += 1 } }
        loop.advanceTime(by: .seconds(10))
        #expect(ran == 0)
    }
}
