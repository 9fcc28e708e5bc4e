import CephEncoding
import Foundation
import MonitorStore
import NIOCore
import SeededRandom
import Testing

@testable import ClusterArchive

@Suite struct ArchiveTests {
    private let scratch = Scratch()

    /// Three segments, with commits of some hours in each.
    private func record(
        _ cluster: inout RecordedCluster, secret: ArchiveKeys.Secret? = nil, recipients: [[UInt8]] = []
    ) throws {
        let writer = try ArchiveWriter(path: scratch.path, secret: secret, recipients: recipients)
        for _ in 0..<3 {
            if writer.last == nil { _ = try cluster.commit() }
            try cluster.copy(to: writer)
            for _ in 0..<12 {
                try writer.append([cluster.commit(after: 60), cluster.commit(after: 400)])
            }
        }
    }

    private func expectEveryState(of cluster: RecordedCluster, secret: ArchiveKeys.Secret? = nil) throws {
        let archive = try Archive(path: scratch.path, secret: secret)
        for (number, state) in cluster.states.enumerated() {
            let found = try archive.state(at: state.time)
            #expect(found.mark.version == state.version)
            #expect(found.warning == nil)
            #expect(try found.store.contents() == state.contents)
            guard number + 1 < cluster.states.count else { continue }
            let justBefore = UTime(seconds: cluster.states[number + 1].time.seconds - 1)
            #expect(try archive.state(at: justBefore).mark.version == state.version)
        }
        #expect(try archive.state(at: nil).store.contents() == cluster.states.last?.contents)
    }

    @Test func `An archive has the store as it was after every commit`() throws {
        var cluster = RecordedCluster(seed: 1)
        try record(&cluster)
        try expectEveryState(of: cluster)
    }

    @Test func `A state names its newest full OSD map, which monitors record locally`() throws {
        var cluster = RecordedCluster(seed: 6)
        try record(&cluster)
        let state = try Archive(path: scratch.path).state(at: nil)
        #expect(try state.store.version("osdmap", "full_latest") == state.mark.version)
    }

    @Test func `A decompressed segment is a backup`() throws {
        var cluster = RecordedCluster(seed: 2)
        try record(&cluster)
        let name = try #require(Archive(path: scratch.path).segments.last)
        let file = try #require(try SegmentFile.open(name.path, ArchiveKeys(scratch.path, nil)))
        let content = try file.frames.reduce(into: ByteBuffer()) {
            $0.writeImmutableBuffer(try file.content(of: $1))
        }
        let backup = "\(scratch.path)/backup"
        try Data(content.readableBytesView).write(to: URL(fileURLWithPath: backup))
        let version = try #require(file.frames.last?.header.versions.upperBound)
        #expect(
            try BackupStore(path: backup).contents()
                == cluster.states.first { $0.version == version }?.contents)
    }

    @Test func `A writer continues after a tail that was cut at any byte`() throws {
        var cluster = RecordedCluster(seed: 3)
        try record(&cluster)
        let tail = try #require(scratch.files(suffix: ".tail").last)
        let intact = try Data(contentsOf: URL(fileURLWithPath: tail))
        let before = try #require(try Archive(path: scratch.path).state(at: nil).mark.version)
        var random = SeededRandom(seed: 3)
        for _ in 0..<40 {
            let length = Int.random(in: 0..<intact.count, using: &random)
            try intact.prefix(length).write(to: URL(fileURLWithPath: tail))
            let state = try Archive(path: scratch.path).state(at: nil)
            #expect(state.mark.version <= before)
            #expect(try state.store.contents() == cluster.states[Int(state.mark.version) - 1].contents)
            #expect(try ArchiveWriter(path: scratch.path).last == state.mark)
        }
        // The monitors still have the rest.
        let writer = try ArchiveWriter(path: scratch.path)
        let last = try #require(writer.last)
        for state in cluster.states where state.version > last.version {
            let value = try #require(state.contents["paxos/\(state.version)"])
            try writer.append([
                (state.version, state.time, ArchivedCommit.transaction(state.version, value))
            ])
        }
        try expectEveryState(of: cluster)
    }

    @Test func `Commits that are in both a segment and its tail are applied once`() throws {
        var cluster = RecordedCluster(seed: 4)
        try record(&cluster)
        let name = try #require(Archive(path: scratch.path).segments.last)
        let tail = try Data(contentsOf: URL(fileURLWithPath: name.tailPath))
        let keys = ArchiveKeys(scratch.path, nil)
        try SegmentWriter(name, keys, 0).compressTail()
        #expect(try Data(contentsOf: URL(fileURLWithPath: name.tailPath)).isEmpty)
        // As after a kill between the two steps.
        try tail.write(to: URL(fileURLWithPath: name.tailPath))
        try expectEveryState(of: cluster)
        try SegmentWriter(name, keys, 0).compressTail()
        try expectEveryState(of: cluster)
    }

    @Test func `Old states are thinned to hours and then to days, and the remaining states are exact`() throws
    {
        var cluster = RecordedCluster(seed: 5)
        try record(&cluster)
        var policy = RetentionPolicy()
        (policy.all, policy.hourly, policy.daily) = (0, 86400, 10 * 86400)
        let now = UTime(seconds: cluster.time.seconds + 3600)
        try policy.apply(to: scratch.path, secret: nil, now: now)
        let archive = try Archive(path: scratch.path)
        let border = try archive.segment(archive.segments[2]).first.time
        for state in cluster.states {
            let found = try archive.state(at: state.time)
            let time = found.mark.time
            #expect(try found.store.contents() == cluster.states[Int(found.mark.version) - 1].contents)
            #expect(found.mark.version == state.version || state.time < border && found.warning != nil)
            // The last commit of the hour before may have come some minutes before its end.
            #expect(state.time.seconds - time.seconds <= 3600 + 400)
        }
        policy.hourly = 0
        try policy.apply(to: scratch.path, secret: nil, now: now)
        let days = try Archive(path: scratch.path)
        let first = try days.segment(days.segments[0])
        #expect(first.first == first.last)
        #expect(try days.state(at: first.last.time).store.contents() == cluster.states.first?.contents)
        policy.daily = 0
        try policy.apply(to: scratch.path, secret: nil, now: now)
        #expect(try Archive(path: scratch.path).segments.count == 1)
        #expect(try Archive(path: scratch.path).allSegments.count == 3)
    }

    @Test func `No frame of a large copy or backlog exceeds the limit by more than a record`() throws {
        let writer = try ArchiveWriter(path: scratch.path)
        var large = StoreTransaction()
        large.put("osdmap", "full_1", ByteBuffer(repeating: 7, count: 4 << 20))
        let copy = try writer.beginCopy(at: .zero)
        for _ in 0..<12 { try copy.append(large) }
        try writer.finish(copy, version: 1, time: .zero)
        for version: UInt64 in 2..<14 { try writer.append([(version, .zero, large)]) }
        let archive = try Archive(path: scratch.path)
        let headers = try archive.segment(archive.segments[0]).parts.map(\.header)
        #expect(headers.allSatisfy { $0.contentSize < 21 << 20 })
        let largestMerged = try #require(headers.filter { $0.kind == .commits }.map(\.contentSize).max())
        #expect((12 << 20...16 << 20).contains(largestMerged))
    }

    @Test func `A query in a gap gives the earlier state with a warning`() throws {
        var cluster = RecordedCluster(seed: 6)
        try record(&cluster)
        let end = cluster.time
        for _ in 0..<5 { _ = try cluster.commit(after: 100) }
        let writer = try ArchiveWriter(path: scratch.path)
        try cluster.copy(to: writer)
        let archive = try Archive(path: scratch.path)
        let during = try archive.state(at: UTime(seconds: end.seconds + 250))
        #expect(during.mark.time == end)
        #expect(during.warning?.contains("no state between") == true)
        #expect(try archive.state(at: end).warning == nil)
        #expect(try archive.state(at: cluster.time).warning == nil)
    }

    @Test func `A corrupt segment gives an exact state, a warning or an error`() throws {
        var cluster = RecordedCluster(seed: 7)
        try record(&cluster)
        let path = try #require(scratch.files(suffix: ".zst").first)
        let intact = try Data(contentsOf: URL(fileURLWithPath: path))
        var random = SeededRandom(seed: 7)
        var refused = 0
        for _ in 0..<200 {
            var corrupted = intact
            corrupted[Int.random(in: 0..<intact.count, using: &random)] ^= UInt8.random(
                in: 1...255, using: &random)
            try corrupted.write(to: URL(fileURLWithPath: path))
            let time = cluster.states[20].time
            do {
                let found = try Archive(path: scratch.path).state(at: time)
                #expect(try found.store.contents() == cluster.states[Int(found.mark.version) - 1].contents)
                #expect(found.mark.version == cluster.states[20].version || found.warning != nil)
                if found.warning != nil { refused += 1 }
            } catch {
                refused += 1
            }
        }
        #expect(refused > 150)
    }
}
