import CephEncoding
import ClusterArchive
import Foundation
import StoreHistory
import TestClusters
import Testing

/// The history of an archive with several segments.
@Suite struct LongHistoryTests {
    private func events(_ archive: Archive, since: UTime?) throws -> [HistoryEvent] {
        var events: [HistoryEvent] = []
        // The initial keys of the test cluster have timestamps later than its clock.
        let services = StoreHistory.usualServices.filter { $0 != "auth" }
        try ArchiveHistory(archive, services: services, log: LogChoice())
            .forEach(since: since, until: nil) { events.append($0) }
        return events
    }

    /// Corrupts the newest segment that has an events file. The history must then come from that file.
    private func corruptNewestExtractedSegment(in path: String) throws {
        let files = try FileManager.default.contentsOfDirectory(atPath: path).sorted()
        let events = try #require(files.last { $0.hasSuffix(".events") })
        try Data("damaged".utf8).write(to: URL(fileURLWithPath: "\(path)/\(events.dropLast(7)).zst"))
    }

    @Test func `A history since a time is a suffix of the full history, also after thinning out`() throws {
        let cluster = try FollowedCluster()
        for copy in 0..<5 {
            for number in 0..<3 {
                try cluster.ask(
                    #"{"prefix":"config set","who":"osd","name":"debug_ms","value":"\#(copy * 3 + number)"}"#)
                try cluster.ask(#"{"prefix":"osd set","key":"\#(number == 1 ? "noin" : "noup")"}"#)
                try cluster.ask(#"{"prefix":"osd unset","key":"\#(number == 1 ? "noin" : "noup")"}"#)
                try cluster.record()
                try cluster.environment.advance(by: .seconds(200))
            }
            try cluster.copyAll()
        }
        for isThinnedOut in [false, true] {
            if isThinnedOut {
                var policy = RetentionPolicy()
                (policy.all, policy.hourly, policy.daily) = (600, 600, 1200)
                try policy.apply(to: cluster.path, secret: nil, now: cluster.now)
            }
            let archive = try Archive(path: cluster.path)
            if isThinnedOut { try corruptNewestExtractedSegment(in: cluster.path) }
            let all = try events(archive, since: nil)
            let changes = all.filter { $0.service == "config" }
            #expect(changes.count == 15)
            for first in changes {
                let time = try #require(first.time)
                let end = try events(archive, since: time)
                #expect(end == all.filter { $0.time.map { $0 >= time } ?? false }, "since \(time)")
            }
        }
    }
}
