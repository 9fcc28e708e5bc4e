import Foundation
import TestSupport
import Testing

extension OwnCluster {
    /// Runs a script in the cluster's directory, with the built programs, and requires that it succeeds.
    @discardableResult
    func shell(_ script: String, sourceLocation: SourceLocation = #_sourceLocation) throws -> String {
        let programs = URL(fileURLWithPath: Program.built("monctl")).deletingLastPathComponent().path
        defer { withExtendedLifetime(self) {} }
        let result = try Program.run(
            "bash", ["-exo", "pipefail", "-c", "cd \"$0\"\n\(script)", directory.path],
            environment: ["PATH": "\(programs):/usr/bin:/bin", "CEPH_CONF": configuration], limit: 300)
        try #require(
            result.status == 0, "\(result.text)\n\(result.errorText)", sourceLocation: sourceLocation)
        return result.text
    }
}
