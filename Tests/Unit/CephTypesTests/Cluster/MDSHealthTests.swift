import CephCluster
import CephCommon
import CephEncoding
import Testing

/// Tests each release's `mds_metric_t` numbers, including the one that `mds_inject_health_dummy` sends.
@Suite struct MDSHealthTests {
    private func code(_ type: UInt16, _ release: CephRelease) -> String {
        MDSHealth.Metric(type: type, severity: .warning, message: "").code(at: release)
    }

    @Test func `releases number the MDS health metrics differently`() {
        #expect((13...15).map { code($0, .pacific) } == ["MDS_CLIENTS_LAGGY", "MDS_DUMMY", "???"])
        #expect(
            (13...17).map { code($0, .reef) }
                == [
                    "MDS_CLIENTS_LAGGY", "MDS_CLIENTS_LAGGY_MANY", "MDS_CLIENTS_BROKEN_ROOTSQUASH",
                    "MDS_DUMMY", "???",
                ])
        #expect(
            (15...18).map { code($0, .tentacle) }
                == ["MDS_CLIENTS_BROKEN_ROOTSQUASH", "MDS_ESTIMATED_REPLAY_TIME", "MDS_DUMMY", "???"])
        for release in [CephRelease.pacific, .reef, .tentacle] { #expect(code(1, release) == "MDS_TRIM") }
    }
}
