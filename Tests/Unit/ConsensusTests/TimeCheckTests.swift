import CephCommon
import CephEncoding
import ConsensusTypes
import Testing

@testable import Consensus

@Suite struct TimeCheckTests {
    private let network: TestNetwork

    init() throws { network = try TestNetwork() }

    private func skews(seenBy rank: Int) -> [Int] {
        network[rank].member.timeCheck.skews.values.map { Int($0.rounded()) }
    }

    private func elect() {
        network[0].member.startElection()
        network.run(1)
    }

    @Test func `every member learns the skews, and a corrected clock is noticed early`() {
        network[2].clockOffset = .seconds(-3)
        elect()
        #expect((0..<3).map(skews) == Array(repeating: [0, 0, -3], count: 3))
        #expect(network[1].member.timeCheck.latencies.values == [0, 0.002, 0.002])
        #expect(network[1].member.timeCheck.round == 2)
        #expect(network[0].logged.contains { $0.hasPrefix("2 clock skew 2.99") })
        network[2].clockOffset = .zero
        network.run(30)
        #expect(skews(seenBy: 1) == [0, 0, 0])
        network.run(200)
        #expect(network[0].member.timeCheck.round == 4)
    }

    @Test func `the time of a majority counts, and only the leader knows it`() throws {
        network[0].clockOffset = .seconds(3600)
        elect()
        let agreed = try #require(network[0].member.timeCheck.agreedTime)
        #expect(abs(agreed.since(network[1].now).inSeconds) < 0.1)
        #expect(network[1].member.timeCheck.agreedTime == nil)
    }

    @Test func `a step of the leader's clock voids the round that it interrupts`() {
        network[0].member.timeCheck.start()
        network[0].clockOffset = .seconds(10)
        network.run(0.1)
        #expect(skews(seenBy: 0) == [0, -10, -10])
        #expect(network[0].member.timeCheck.round == 4)
        network[0].clockOffset = .zero
        network[0].member.tick()
        network.run(0.1)
        #expect(skews(seenBy: 0) == [0, 0, 0])
    }

    @Test func `leases from the future are reported ever more rarely`() {
        network[0].clockOffset = .seconds(1)
        network.run(100)
        #expect(network[1].logged.count { $0.hasPrefix("the clock of mon.0 is at least 0.99") } == 3)
    }
}
