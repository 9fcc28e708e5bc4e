import CephCluster
import CephEncoding
import ConsensusTypes
import MonitorHarness
import TestClusters
import Testing

@testable import CephCommands
@testable import Consensus
@testable import Monitor
@testable import MonitorServices

/// Clients that write sequentially should share Paxos rounds.
@Suite struct ExpectedRequestsTests {
    private let round = Duration.milliseconds(4)

    private func expecting(answered: Int, waiting: Int, after round: Duration) -> ExpectedRequests {
        var expected = ExpectedRequests()
        expected.committed(at: .seconds(1), after: round, answered: answered, waiting: waiting)
        return expected
    }

    @Test func `A proposal waits for clients that just got replies, but for at most one round`() {
        let expected = expecting(answered: 3, waiting: 2, after: round)
        #expect(expected.wait(at: .milliseconds(1001), present: 4) == .milliseconds(3))
        #expect(expected.wait(at: .milliseconds(1001), present: 5) == .zero)
        #expect(expected.wait(at: .milliseconds(1005), present: 1) == .zero)
    }

    @Test func `Neither many clients nor a stalled disk makes the wait long`() {
        let expected = expecting(answered: 500, waiting: 500, after: .seconds(30))
        #expect(expected.wait(at: .seconds(1), present: 64) == .zero)
        #expect(expected.wait(at: .seconds(1), present: 1) == .milliseconds(50))
    }

    /// Simulates clients on a disk that takes `round` per write. Each sends its next key 1 ms after its
    /// reply.
    /// - Returns: the number of versions and the time that they need.
    private func run(writes: [Int]) throws -> (versions: UInt64, time: Duration) {
        let (monitor, environment) = try TestEnvironment.newCluster()
        let session = Session(connection: ConnectionID(1), name: EntityName(.client, 1))
        session.caps = .allowAll
        try environment.advance(by: .seconds(2))
        environment.holdsWrites = true
        var running = writes.count
        func write(_ client: Int, left: Int) {
            guard left > 0 else {
                running -= 1
                return
            }
            let arguments = CommandArguments(
                prefix: "config-key set", ["key": .string("k\(client)"), "val": "v"])
            monitor.execute(arguments, session: session) { reply in
                #expect(reply.code == 0)
                _ = environment.schedule(after: .milliseconds(1)) { write(client, left: left - 1) }
            }
        }
        let keys = monitor.services.keyValues
        let (first, began) = (keys.lastCommitted, environment.monotonicTime)
        for (client, count) in writes.enumerated() { write(client, left: count) }
        for _ in 0..<1000 where running > 0 {
            if monitor.paxos.writer.isBusy {
                try environment.advance(by: round)
                try environment.completeOneWrite()
            } else {
                try environment.advance(by: .milliseconds(1))
            }
        }
        #expect(running == 0)
        return (keys.lastCommitted - first, environment.monotonicTime - began)
    }

    @Test func `Eight busy clients come to share one round`() throws {
        // Two alternating batches would need 40 versions.
        #expect(try run(writes: Array(repeating: 20, count: 8)).versions <= 21)
    }

    @Test func `One client alone does not wait`() throws {
        #expect(try run(writes: [20]).time == (round + .milliseconds(1)) * 20)
    }

    @Test func `A client that does not come back is not waited for again`() throws {
        let (alone, beside) = (try run(writes: [20]).time, try run(writes: [20, 5]).time)
        #expect(beside <= alone + round * 4)
    }
}
