import Glibc
import SystemSupport
import Testing

@Suite struct SystemClockTests {
    @Test func `the wall clock agrees with the C library`() {
        let now = SystemClock.wall
        #expect(abs(now.seconds - Int64(time(nil))) < 60)
        #expect((0..<1_000_000_000).contains(now.nanoseconds))
    }

    @Test func `sleeping advances the monotonic clock, but uses almost no CPU time`() throws {
        let thread = try #require(ThreadClock.current)
        let (start, cpuTime) = (SystemClock.monotonic, thread.cpuTime)
        usleep(100_000)
        #expect(SystemClock.monotonic - start >= .milliseconds(100))
        #expect(thread.cpuTime > cpuTime && thread.cpuTime - cpuTime < .milliseconds(50))
    }
}
