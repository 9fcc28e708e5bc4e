import BuildIdentity
import Foundation
import TestSupport
import Testing

/// The report that `ceph-crash` finds after a monitor dies from a signal.
@Suite(.tier(.ceph), .enabled(if: CephMonitor.isInstalled, "Ceph's programs are not installed"), .serialized)
struct CrashReportTests {
    @Test(arguments: [SIGSEGV, SIGABRT])
    func `a monitor that crashes leaves a report, and starts again`(signal: Int32) throws {
        let cluster = try OwnCluster(options: "crash_dir = $run_dir/crash")
        let directory = "\(cluster.directory.path)/crash"
        try FileManager.default.createDirectory(atPath: directory, withIntermediateDirectories: true)
        Foundation.kill(try #require(cluster.processID()), signal)
        #expect(cluster.exitStatus("a") == signal)
        let ids = try FileManager.default.contentsOfDirectory(atPath: directory)
        let id = try #require(ids.first)
        #expect(ids.count == 1 && FileManager.default.fileExists(atPath: "\(directory)/\(id)/done"))
        let meta = try Data(contentsOf: URL(filePath: "\(directory)/\(id)/meta"))
        let report = try #require(try JSONSerialization.jsonObject(with: meta) as? [String: Any])
        #expect(report["crash_id"] as? String == id)
        #expect(report["entity_name"] as? String == "mon.a")
        #expect(report["swift_ceph_mon_version"] as? String == BuildIdentity.description)
        let time = try #require(report["timestamp"] as? String)
        #expect(
            id.hasPrefix(time + "_") && time.wholeMatch(of: /\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d\.\d{6}Z/) != nil)
        #expect((report["backtrace"] as? [String])?.isEmpty == false)
        #expect(report["utsname_hostname"] != nil && report["os_id"] != nil)
        #expect(cluster.log().contains("*** Caught signal ("))
        try cluster.start()
        #expect(try cluster.ceph("health").status == 0)
    }
}
