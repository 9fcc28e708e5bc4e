import Foundation
import TestSupport
import Testing

@Suite(.tier(.ceph), .enabled(if: CephMonitor.isInstalled, "Ceph's programs are not installed"))
struct DoctorOverviewTests {
    @Test func `doctor begins with each monitor's program, version and store size`() throws {
        let cluster = try OwnCluster(["a", "b"], originals: ["b"])
        try cluster.waitForQuorum()
        let text = try Program.run(
            Program.built("monctl"), ["-c", cluster.configuration, "doctor"], limit: 60
        ).text
        #expect(
            text.contains(/mon\.a .*; swift-ceph-mon [\d.]+ \(commit .*\) as Ceph [\d.]+; store \d/),
            "\(text)")
        #expect(text.contains(/mon\.b .*; ceph-mon [\d.]+; store \d/), "\(text)")
    }
}
