import Foundation
import MonitorHarness
import TestSupport
import Testing

/// A short run of `monfuzz repairs`.
@Suite(.tier(.slow)) struct RepairTests {
    @Test(arguments: 0..<3)
    func `Repairing a corrupt store keeps intact values, and reports lost ones`(part: Int) throws {
        let directory = try TemporaryDirectory()
        let store = try PreparedStore("\(Fixtures.directory)/stores/small", in: "\(directory.path)/new")
        let trial = try RepairTrial(store, in: "\(directory.path)/damaged")
        for number in part * 15..<(part + 1) * 15 {
            let result = try trial.run(seed: 17, number: number)
            #expect(result.failures.isEmpty, "damage \(number), \(result.damage): \(result.failures)")
        }
    }
}
