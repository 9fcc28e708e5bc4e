import TestSupport
import Testing

/// `monfuzz clients` is useful only if it detects a crashed monitor.
@Suite(.tier(.slow)) struct FuzzProgramTests {

    @Test
    func `A request that crashes the monitor is found and reported`() throws {
        let arguments = ["clients", "--seed", "5", "--count", "2", "--length", "12", "--jobs", "2"]
        let planted = try Program.run(
            Program.built("monfuzz"), arguments + ["--plant", "prefix"], limit: 600)
        #expect(planted.status != 0)
        #expect(planted.text.contains("crashed on: sequence"), "\(planted.text)")
        // Each failing sequence is reduced to the one request that matters.
        #expect(planted.text.contains(/--requests \d+\n/), "\(planted.text)")
        #expect(planted.text.contains("failed"))
    }
}
