import TestClusters
import Testing

@testable import CephCommands
@testable import Monitor
@testable import MonitorServices

@Suite struct GlobalIDTests {
    private let quorum: SteppedQuorum

    init() throws { quorum = try SteppedQuorum(settings: ["mon_globalid_prealloc": "100"], count: 5) }

    /// Takes ids at one monitor, with pauses in which the range can grow.
    private func take(at rank: Int) throws -> [UInt64] {
        var ids: [UInt64] = []
        let monitor = quorum.monitors[rank]
        for _ in 0..<3 {
            monitor.turn {
                for _ in 0..<40 {
                    monitor.services.auth.allocateGlobalID { if let id = $0 { ids.append(id) } }
                }
            }
            try quorum.advance(seconds: 10)
        }
        try #require(ids.count >= 100)
        return ids
    }

    @Test func `a monitor that has missed a change of membership and its reversal issues no id twice`() throws
    {
        quorum.isolated = 4
        try quorum.run("mon add", ["name": "x", "addr": "127.0.0.9:6789"])
        var ids = try take(at: 1)
        try quorum.run("mon rm", ["name": "x"])
        quorum.isolated = nil
        try quorum.advance(seconds: 15)
        ids += try take(at: 4)
        #expect(Set(ids).count == ids.count)
    }

    @Test func `ids are issued after a new monmap that needs no election`() throws {
        var ids = try take(at: 1)
        try quorum.run("mon set-weight", ["name": "a", "weight": .int(0)])
        ids += try take(at: 1)
        #expect(Set(ids).count == ids.count)
    }
}
