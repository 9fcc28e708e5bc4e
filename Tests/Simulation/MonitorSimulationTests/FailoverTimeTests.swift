import MonitorSimulation
import TestSupport
import Testing

@Suite(.tier(.slow)) struct FailoverTimeTests {
    @Test func `a lost leader is replaced within one and a half seconds`() throws {
        let gaps = try (UInt64(1)...Tier.count(8, long: 20)).map {
            try Simulation.failover(seed: $0, monitors: 3, by: .death)
        }
        #expect(gaps.allSatisfy { $0 <= 1.5 })
    }

    @Test(arguments: [MonitorLoss.cut, .hang], [false, true])
    func `writes resume within two seconds after a monitor goes silent`(
        by loss: MonitorLoss, ofPeon: Bool
    ) throws {
        for seed: UInt64 in 1...Tier.count(2, long: 6) {
            let gap = try Simulation.failover(
                seed: seed, monitors: seed % 2 == 0 ? 5 : 3, by: loss, ofPeon: ofPeon)
            // Detecting the failure takes one lease duration.
            #expect(gap > 0.7 && gap < 2, "seed \(seed): \(gap) s")
        }
    }
}
