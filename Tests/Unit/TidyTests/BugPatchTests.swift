import FoundationEssentials
import TestSupport
import Testing

/// The injected bugs are patches, which only the tier `all` compiles.
@Suite struct BugPatchTests {
    @Test func `the patch of every injected bug applies to the sources`() throws {
        let patches = try Repository.files(in: ["tools/dev/mutation/bugs"], suffix: ".patch")
        #expect(!patches.isEmpty)
        for patch in patches {
            let result = try Program.run("git", ["-C", Repository.root.path, "apply", "--check", patch])
            #expect(result.status == 0, "update \(patch) as docs/testing.md describes: \(result.errorText)")
        }
    }
}
