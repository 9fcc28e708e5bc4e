import Testing

@testable import MonitorDaemon

@Suite struct WritePaceTests {
    private func pace(_ times: [Duration]) -> WritePace {
        var pace = WritePace()
        for time in times { pace.add(time) }
        return pace
    }

    @Test func `a disk is slow until it has shown that it is fast`() {
        #expect(!WritePace().isFast)
        #expect(!pace([.microseconds(100)]).isFast)
        #expect(pace(Array(repeating: .microseconds(100), count: 40)).isFast)
        #expect(!pace(Array(repeating: .microseconds(600), count: 200)).isFast)
    }

    @Test func `on a moderately fast disk, only small writes run on the loop`() {
        let middling = pace(Array(repeating: .milliseconds(1), count: 200))
        #expect(middling.isFast(forBytes: 1000) && !middling.isFast(forBytes: 100_000))
        #expect(!pace(Array(repeating: .milliseconds(2), count: 200)).isFast(forBytes: 1))
        #expect(!WritePace().isFast(forBytes: 1))
    }

    @Test func `one slow write moves writes off the loop, and fast ones move them back`() {
        let fast = Array(repeating: Duration.microseconds(100), count: 40)
        #expect(!pace(fast + [.milliseconds(5)]).isFast)
        #expect(!pace(fast + [.seconds(30)]).isFast)
        #expect(pace(fast + [.milliseconds(5)] + fast).isFast)
        // Fast writes recover even from an extremely slow one.
        #expect(pace(fast + [.seconds(30)] + fast).isFast)
    }
}
