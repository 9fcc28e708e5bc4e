import TestSupport
import Testing

/// `monfuzz clients` is useful only if it detects a crashed monitor.
@Suite(.tier(.ceph)) struct FuzzProgramTests {
    /// `tools/dev/test-module` builds only the module's tests, so the program may be missing.
    private static let isBuilt = Program.built("monfuzz").hasPrefix("/")

    @Test(.enabled(if: isBuilt, "monfuzz is not built"))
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
