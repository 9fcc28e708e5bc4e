import CephEncoding
import CephTypes
import ClusterArchive
import Foundation
import StoreAnalysis
import Testing

/// What an archive of several segments tells.
@Suite struct LongHistoryTests {
    private func events(_ archive: Archive, since: UTime?) throws -> [HistoryEvent] {
        var events: [HistoryEvent] = []
        // The first keys of such a cluster are younger than itself.
        let services = StoreHistory.usualServices.filter { $0 != "auth" }
        try ArchiveHistory(archive, services: services, log: LogChoice())
            .forEach(since: since, until: nil) { events.append($0) }
        return events
    }

    /// What happened in a segment stands beside its states, and is told without them.
    private func damageNewestTold(in path: String) throws {
        let files = try FileManager.default.contentsOfDirectory(atPath: path).sorted()
        let told = try #require(files.last { $0.hasSuffix(".events") })
        try Data("damaged".utf8).write(to: URL(fileURLWithPath: "\(path)/\(told.dropLast(7)).zst"))
    }

    @Test func `A history since a time is the end of the whole one, whatever was told or thinned out`() throws
    {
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
        for isTold in [false, true] {
            if isTold {
                var keeping = ArchiveKeeping()
                (keeping.all, keeping.hourly, keeping.daily) = (600, 600, 1200)
                try keeping.apply(to: cluster.path, secret: nil, now: cluster.now)
            }
            let archive = try Archive(path: cluster.path)
            if isTold { try damageNewestTold(in: cluster.path) }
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
