import TestSupport
import Testing

/// `monfuzz clients` is worth something only if it tells when a monitor dies.
struct FuzzProgramTests {
    /// `tools/dev/test-module` builds a module's tests alone.
    private static let isBuilt = Program.built("monfuzz").hasPrefix("/")

    @Test(.enabled(if: isBuilt, "monfuzz is not built"))
    func `A request that ends the monitor is found, and named`() throws {
        let arguments = ["clients", "--seed", "5", "--count", "2", "--length", "12", "--jobs", "2"]
        let planted = try Program.run(
            Program.built("monfuzz"), arguments + ["--plant", "prefix"], limit: 600)
        #expect(planted.status != 0)
        #expect(planted.text.contains("crashed on: sequence"), "\(planted.text)")
        // One request is left of each sequence that has such a one.
        #expect(planted.text.contains(/--requests \d+\n/), "\(planted.text)")
        #expect(planted.text.contains("failed"))
    }
}
