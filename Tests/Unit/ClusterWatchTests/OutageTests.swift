import CephCluster
import CephEncoding
import ClusterArchive
import Foundation
import StatusPage
import TestClusters
import TestSupport
import Testing

@testable import ClusterWatch

/// Times at which nothing shows a quorum.
@Suite(.ownThreads) struct OutageTests {
    private let cluster: FollowedCluster
    /// The time of the last commit before an outage of 100 seconds.
    private let start: UTime

    init() throws {
        cluster = try FollowedCluster()
        try cluster.say("before")
        try cluster.record()
        start = cluster.now
        try cluster.environment.advance(by: .seconds(96))
        try cluster.say("after")
        try cluster.record()
    }

    private func object(_ bytes: [UInt8]) throws -> [String: Any] {
        try #require(JSONSerialization.jsonObject(with: Data(bytes)) as? [String: Any])
    }

    private func unobserved(_ line: Timeline, silentUntil now: UTime? = nil) throws -> [[Int]] {
        let origin = start.inSeconds
        let json = line.json(from: origin - 100, to: origin + 1000, newest: origin + 1000, silentUntil: now)
        return try #require(object(json)["unobserved"] as? [[String: Double]]).map { range in
            ["from", "to"].map { Int(((range[$0] ?? 0) - origin).rounded()) }
        }
    }

    @Test func `The page for a time in an outage has unknown health`() throws {
        let line = try Timeline(reading: Archive(path: cluster.path))
        let pages = StatePages(ArchiveLocation(cluster.path, nil), live: nil)
        for (offset, isUnknown) in [(-2.0, false), (50, true), (102, false), (500, true)] {
            let page = try object(pages.page(at: start.inSeconds + offset, line))
            let status = (page["health"] as? [String: Any])?["status"] as? String
            #expect((status == "unknown") == isUnknown, "\(offset)")
            #expect((page["unobservedNow"] != nil) == isUnknown, "\(offset)")
        }
    }

    @Test func `The timeline has archived, live and present outages`() throws {
        var line = Timeline()
        for offset: UInt32 in [200, 205, 300] {
            line.observed.add(commitAt: UTime(seconds: start.seconds + offset))
        }
        line.replace(try Timeline(reading: Archive(path: cluster.path)))
        #expect(try unobserved(line) == [[0, 200], [205, 300]])
        line.observed.add(commitAt: UTime(seconds: start.seconds + 310))
        #expect(try unobserved(line, silentUntil: UTime(seconds: start.seconds + 400)).last == [310, 400])
    }

    @Test func `An outage stays on the timeline after its segment is thinned out`() throws {
        try cluster.say("later")
        try cluster.record()
        try cluster.copyAll()
        var policy = RetentionPolicy()
        policy.all = 0
        try policy.apply(to: cluster.path, secret: nil, now: UTime(seconds: cluster.now.seconds + 60))
        #expect(try unobserved(Timeline(reading: Archive(path: cluster.path))) == [[0, 100]])
    }

    @Test func `A status page ends a quorum at its last commit, whatever daemons have logged since`() {
        func line(_ time: UInt32, _ message: String, by type: EntityType = .mon) -> LogEntry {
            var entry = LogEntry(stamp: UTime(seconds: time), priority: .info, message: message)
            entry.name = AuthEntityName(type)
            return entry
        }
        let (call, win) = (
            "mon.a calling monitor election", "mon.a is new leader, mons a in quorum (ranks 0)"
        )
        var evidence = QuorumEvidence()
        evidence.add([line(100, win)])
        evidence.add([line(200, "pgmap", by: .mgr)])
        evidence.add([line(210, call), line(215, win)])
        evidence.add([line(210, call), line(300, "pgmap", by: .mgr)])
        #expect(evidence.unobserved.isEmpty)
        evidence.add([line(598, "pgmap", by: .mgr), line(600, call), line(605, win)])
        #expect(evidence.unobserved == [300...600])
    }
}
