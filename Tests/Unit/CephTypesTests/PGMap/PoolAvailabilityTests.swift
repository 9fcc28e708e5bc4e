import CephCluster
import CephCommon
import CephEncoding
import CephPlacement
import NIOCore
import Testing

@Suite struct PoolAvailabilityTests {
    private func time(_ seconds: UInt32, _ nanoseconds: UInt32 = 0) -> UTime {
        UTime(seconds: seconds, nanoseconds: nanoseconds)
    }

    @Test func `the time between updates counts as uptime or downtime by the observed state`() {
        var pool = PoolAvailability(poolName: "p", since: time(100))
        pool.look(at: time(160), isServing: true)
        pool.look(at: time(220), isServing: false)
        pool.look(at: time(250), isServing: false)
        #expect(pool.uptime == 120 && pool.downtime == 30 && pool.failureCount == 1 && !pool.isAvailable)
        #expect(pool.score == 0.8)
        pool.look(at: time(260), isServing: true)
        #expect(pool.uptime == 130 && pool.downtime == 30 && pool.isAvailable)
    }

    @Test func `fractions of seconds are not lost, and a clock that goes back adds nothing`() {
        var pool = PoolAvailability(poolName: "p", since: time(100))
        // Every 1.5 seconds.
        for half in stride(from: UInt32(3), through: 60, by: 3) {
            pool.look(at: time(100 + half / 2, half % 2 * 500_000_000), isServing: true)
        }
        #expect(pool.uptime == 30)
        pool.look(at: time(50), isServing: true)
        pool.look(at: time(51), isServing: true)
        #expect(pool.uptime == 31)
        #expect(pool.resumed(at: time(500)).lastUptime == time(500))
    }

    @Test func `availability is stored at the end of an mgrstat version since 20.2`() throws {
        var stat = MgrStat(serviceMap: CephEncoder.encode(ServiceMap()))
        stat.poolAvailability[3] = PoolAvailability(poolName: "p", since: time(7))
        let value = CephEncoder.encode(stat, level: .tentacle)
        #expect(try MgrStat.decode(from: value) == stat)
        #expect(CephEncoder.encode(stat, level: .reef).readableBytes < value.readableBytes)
    }
}
