import CephCluster
import CephCommon
import CephEncoding
import ClusterArchive
import Foundation
import NIOCore
import NIOHTTP1
import NIOPosix
import StatusPage
import StoreContents
import StoreHistory
import TestClusters
import TestSupport
import Testing
import WebPort

@testable import ClusterWatch

/// The timeline page and its data.
@Suite(.ownThreads) struct PageTests {
    private let cluster: FollowedCluster

    init() throws { cluster = try FollowedCluster() }

    private func object(_ bytes: [UInt8]) throws -> [String: Any] {
        try #require(JSONSerialization.jsonObject(with: Data(bytes)) as? [String: Any])
    }

    @Test func `The page for a time has the pools of that time`() throws {
        try cluster.ask(#"{"prefix":"osd pool create","pool":"first","pg_num":8}"#)
        try cluster.record()
        let between = cluster.now.inSeconds
        try cluster.environment.advance(by: .seconds(60))
        try cluster.ask(#"{"prefix":"osd pool create","pool":"second","pg_num":8}"#)
        try cluster.record()
        let line = try Timeline(reading: Archive(path: cluster.path))
        let pages = StatePages(ArchiveLocation(cluster.path, nil), live: nil)
        func pools(at time: Double?) throws -> [String] {
            let page = try object(pages.page(at: time, line))
            return (page["pools"] as? [[String: Any]] ?? []).compactMap { $0["name"] as? String }
        }
        #expect(try pools(at: between + 30) == ["first"])
        #expect(try pools(at: nil) == ["first", "second"])
        #expect(try pools(at: between + 30) == ["first"])
        #expect(throws: (any Error).self) { try pools(at: 1000) }
    }

    @Test func `A page shows no local time, and a second selects the same state as in the command line`()
        throws
    {
        #expect(!String(decoding: StatusPage.html(showing: []), as: UTF8.self).contains("toLocale"))
        try cluster.environment.advance(by: .milliseconds(500))
        try cluster.ask(#"{"prefix":"osd pool create","pool":"x","pg_num":8}"#)
        try cluster.record()
        let archive = try Archive(path: cluster.path)
        let pages = StatePages(ArchiveLocation(cluster.path, nil), live: nil)
        let page = try object(pages.page(at: Double(cluster.now.seconds), Timeline(reading: archive)))
        let typed = try #require(HistoryTime("\(cluster.now.toTheSecond.replacing("T", with: " ")) UTC"))
        let version = try archive.state(at: typed.moment(beforeLast: nil)).mark.version
        #expect((page["archive"] as? [String: Any])?["version"] as? UInt64 == version)
    }

    @Test func `An invalid time is refused instead of showing the newest state`() async throws {
        let group = MultiThreadedEventLoopGroup.singleton
        let pages = ArchivePages(
            ArchiveLocation(cluster.path, nil), live: nil, rendering: group.next(), reading: group.next(),
            log: { _ in })
        func status(_ query: String) async throws -> UInt {
            try await pages.respond(to: WebRequest("/page.json\(query)", host: nil)).get().status.code
        }
        #expect(try await status("") == 200)
        #expect(try await status("?at=\(cluster.now.seconds)") == 200)
        for text in ["banana", "-1", "nan", "1e400", "99999999999", ""] {
            #expect(try await status("?at=\(text)") == 400, "\(text)")
        }
    }

    @Test func `The timeline has pools, health and gaps`() throws {
        try cluster.ask(#"{"prefix":"osd pool create","pool":"x","pg_num":8}"#)
        try cluster.say("Health check failed: 1 full osd(s) (OSD_FULL)", level: .error)
        try cluster.record()
        let before = cluster.now.inSeconds
        for value in 0..<5 {
            try cluster.ask(#"{"prefix":"config-key set","key":"a","val":"\#(value)"}"#)
            try cluster.environment.advance(by: .seconds(10))
        }
        try cluster.copyAll()
        let line = try Timeline(reading: Archive(path: cluster.path))
        #expect(line.gaps.count == 1)
        #expect(line.gaps.first.map { $0.versions >= 5 && $0.from.inSeconds <= before } ?? false)
        #expect(line.status(at: before) == .error)
        let json = try object(line.json(from: before - 60, to: before + 60, newest: before + 60))
        let marks = try #require(json["marks"] as? [[String: Any]])
        #expect(
            marks.contains {
                $0["row"] as? String == "pools" && ($0["text"] as? String ?? "").contains("'x'")
            })
        #expect((json["gaps"] as? [Any])?.count == 1)
    }

    @Test func `A commit that arrives while the history is read appears once`() throws {
        var live = Timeline()
        var snapshot = try ClusterSnapshot(cluster.environment.memory)
        try cluster.ask(#"{"prefix":"osd pool create","pool":"x","pg_num":8}"#)
        for commit in try cluster.record() {
            live.add(try snapshot.apply(commit.transaction, at: commit.time))
        }
        live.replace(try Timeline(reading: Archive(path: cluster.path)))
        let created = live.events(until: .infinity).filter { $0.text.contains("pool 'x'") }
        #expect(created.count == 1)
    }

    @Test func `Dense markers are merged, and keep their count`() throws {
        var line = try Timeline(reading: Archive(path: cluster.path))
        let start = cluster.now.seconds + 100
        for second in 0..<3000 {
            let entry = LogEntry(
                stamp: UTime(seconds: start + UInt32(second)), priority: .info,
                message: "mon.a is new leader, mons a in quorum (ranks 0)")
            line.add(HistoryEvent.lines([entry], version: UInt64(second)))
        }
        let json = try object(line.json(from: Double(start) - 1, to: Double(start) + 3000, newest: 0))
        let marks = try #require(json["marks"] as? [[String: Any]])
        #expect(marks.count <= 601)
        #expect(marks.reduce(0) { $0 + ($1["more"] as? Int ?? 0) + 1 } == 3000)
    }
}
