import CephCluster
import CephCommands
import CephCommon
import CephEncoding
import CephMessages
import CephPlacement
import NIOCore
import TestClusters
import Testing

@testable import MonitorServices

@Suite struct OSDRecordTests {
    @Test func `a new OSD does not replace a key that is about to be committed`() throws {
        let cluster = try OSDCluster(osds: 0)
        let (monitor, session) = (cluster.monitor, cluster.osd(0))
        let secret = ByteBuffer(string: #"{"cephx_secret": "AQD8hAFrSx3pOhAAS0fXSdbCvbx+r+dCE2FnYA=="}"#)
        var codes: [Int32] = []
        monitor.turn {
            monitor.execute(CommandArguments(prefix: "auth add", ["entity": "osd.0"]), session: session) {
                codes.append($0.code)
            }
            let new = CommandArguments(prefix: "osd new", ["uuid": .string("\(OSDCluster.uuid(0))")])
            monitor.execute(new, input: secret, session: session) { codes.append($0.code) }
        }
        try cluster.environment.advance(by: .seconds(5))
        #expect(codes == [0, -17] && !cluster.map.exists(0))
    }

    @Test func `the report has metadata only for OSDs that exist`() throws {
        let cluster = try OSDCluster(osds: 1)
        try #require(try cluster.monitor.ask("osd setmaxosd", ["newmax": .int(3)]).code == 0)
        let text = cluster.monitor.services.osdMaps.reportParts().writer(
            named: "report", ReplyFormat(style: .json, release: .pacific))().cephText
        let list = try #require(text.firstMatch(of: /"osd_metadata":\[(.*?)\]/)).1
        #expect(list.ranges(of: #""id":"#).count == 1)
    }

    /// Without a lease, the reporter's cancellation may still be waiting.
    @Test func `failure reports are repeated after an election only when the map is readable`() throws {
        let cluster = try OSDCluster(osds: 3)
        let monitor = cluster.monitor
        func reports() throws -> Int {
            try cluster.environment.advance(by: .seconds(2))
            return cluster.environment.clusterLog.count { $0.message.contains("reported failed") }
        }
        try cluster.tell(cluster.failure(of: 2, for: 1, .failed), from: cluster.osd(0))
        (monitor.member.epoch, monitor.commits.hasLease) = (4, false)
        monitor.services.osdMaps.failures.resubmitReports()
        try cluster.tell(cluster.failure(of: 2, for: 1, []), from: cluster.osd(0), wait: .zero)
        monitor.commits.hasLease = true
        monitor.clusterLog(.info, "readable again")
        #expect(try reports() == 1)
    }

    @Test(arguments: [true, false])
    func `a long turn postpones repeated failure reports, and omits those cancelled meanwhile`(
        staysReadable: Bool
    ) throws {
        let cluster = try OSDCluster(osds: 3)
        let monitor = cluster.monitor
        for reporter: Int32 in [0, 1] {
            try cluster.tell(cluster.failure(of: 2, for: 1, .failed), from: cluster.osd(reporter))
        }
        (monitor.member.epoch, monitor.scheduler.postponed) = (4, [])
        monitor.services.osdMaps.failures.resubmitReports()
        let postponed = monitor.scheduler.postponed.take() ?? []
        monitor.commits.hasLease = staysReadable
        try cluster.tell(cluster.failure(of: 2, for: 1, []), from: cluster.osd(0), wait: .zero)
        for action in postponed { action() }
        monitor.commits.hasLease = true
        monitor.clusterLog(.info, "readable again")
        try cluster.environment.advance(by: .seconds(2))
        func lines(by reporter: Int) -> [String] {
            cluster.environment.clusterLog.map(\.message).filter { $0.hasSuffix("by osd.\(reporter)") }
        }
        #expect(postponed.count == 2)
        #expect(lines(by: 0).last == "osd.2 failure report canceled by osd.0")
        #expect(lines(by: 1).count == 2)
    }
}
