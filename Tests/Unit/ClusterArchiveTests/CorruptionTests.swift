import CephEncoding
import Foundation
import MonitorStore
import NIOCore
import SeededRandom
import StoreCheck
import StoreContents
import TestSupport
import Testing

@testable import ClusterArchive

/// Archives and backups after disk faults.
@Suite struct CorruptionTests {
    private static let rounds =
        Tier.count(30, long: 2000)
    private let scratch = Scratch()

    /// Segments that each have a full copy, compressed commits and a tail.
    private func record(segments: Int) throws -> RecordedCluster {
        var cluster = RecordedCluster(seed: 1)
        let writer = try ArchiveWriter(path: scratch.path)
        _ = try cluster.commit()
        for _ in 0..<segments {
            try cluster.copy(to: writer)
            for _ in 0..<8 { try writer.append([cluster.commit(after: 1500)]) }
            try writer.append([cluster.commit()])
        }
        return cluster
    }

    private func read(_ path: String) throws -> Data { try Data(contentsOf: URL(fileURLWithPath: path)) }
    private func write(_ data: Data, _ path: String) throws { try data.write(to: URL(fileURLWithPath: path)) }

    /// - Returns: nil for a missing file.
    private func corrupt(_ intact: Data, _ random: inout SeededRandom) -> Data? {
        var data = intact
        let offset = Int.random(in: 0..<max(1, data.count), using: &random)
        switch data.isEmpty ? 3 : Int.random(in: 0..<5, using: &random) {
        case 0: data[offset] ^= 1 << UInt8.random(in: 0..<8, using: &random)
        case 1: data = Data(data.prefix(offset))
        case 2: data.resetBytes(in: offset..<min(data.count, offset + 512))
        case 3: data += Data(count: 4096)
        default: return nil
        }
        return data
    }

    /// Restarts a follower: it fetches the commits that the monitors still have, or makes a full copy.
    private func restart(_ cluster: RecordedCluster, refetching: Bool) throws {
        let writer = try ArchiveWriter(path: scratch.path)
        if refetching, let last = writer.last {
            for state in cluster.states where state.version > last.version {
                let value = try #require(state.contents["paxos/\(state.version)"])
                try writer.append([
                    (state.version, state.time, ArchivedCommit.transaction(state.version, value))
                ])
            }
        }
        if writer.needsCopy || !refetching { try cluster.copy(to: writer) }
    }

    /// Expects the right state, an earlier one with a warning, or an error.
    private func expectNoWrongState(of cluster: RecordedCluster, at index: Int, _ context: Comment) throws {
        let (archive, wanted) = (try Archive(path: scratch.path), cluster.states[index])
        let found: Archive.State
        do {
            found = try archive.state(at: wanted.time)
        } catch let error as StoreError {
            #expect(error.kind == .corruption || error.description.contains("begins at"), context)
            return
        }
        #expect(try found.store.contents() == cluster.states[Int(found.mark.version) - 1].contents, context)
        let isAfterEnd = try archive.lastCommit?.time ?? .zero < wanted.time
        #expect(found.mark.version == wanted.version || found.warning != nil || isAfterEnd, context)
    }

    @Test func `Random faults in an archive give no wrong state, and a restart removes nothing`() throws {
        let cluster = try record(segments: 3)
        let intact = try scratch.files(suffix: "").map { (path: $0, data: try read($0)) }
        let victims = intact.filter { !$0.path.hasSuffix("/archive") }
        var random = SeededRandom(seed: 5)
        for round in 0..<Self.rounds {
            for path in try scratch.files(suffix: "") { try FileManager.default.removeItem(atPath: path) }
            let victim = try #require(victims.randomElement(using: &random))
            let corrupted = corrupt(victim.data, &random)
            for file in intact where file.path != victim.path { try write(file.data, file.path) }
            try corrupted.map { try write($0, victim.path) }
            let context: Comment = "round \(round), \(victim.path)"
            try expectNoWrongState(
                of: cluster, at: .random(in: cluster.states.indices, using: &random), context)
            let hasError = try Archive(path: scratch.path).check().contains { $0.severity != .info }
            try restart(cluster, refetching: .random(using: &random))
            try expectNoWrongState(
                of: cluster, at: .random(in: cluster.states.indices, using: &random), context)
            let newest = try Archive(path: scratch.path).state(at: nil)
            #expect(try newest.store.contents() == cluster.states.last?.contents, context)
            let after = try scratch.files(suffix: "").map(read)
            // An intact tail may move into its segment. Everything else stays, byte for byte.
            for file in intact where file.path.hasSuffix(".zst") || hasError && file.path == victim.path {
                guard let before = file.path == victim.path ? corrupted : file.data else { continue }
                #expect(after.contains { $0.starts(with: before) }, context)
            }
        }
    }

    @Test func `A tail is not applied to a truncated segment, and check names the lost times`() throws {
        let cluster = try record(segments: 1)
        let path = try #require(scratch.files(suffix: ".zst").first)
        let copy = try #require(try SegmentFile.open(path, ArchiveKeys(scratch.path, nil))?.frames.first)
        try write(read(path).prefix(copy.bodyOffset + Int(copy.header.bodySize)), path)
        let state = try Archive(path: scratch.path).state(at: nil)
        #expect(try state.store.contents() == cluster.states[0].contents)
        #expect(state.warning?.contains("cannot be read") == true)
        let finding = try #require(try Archive(path: scratch.path).check().first)
        #expect(finding.severity == .error)
        #expect(
            finding.sentence.hasSuffix(
                "between \(state.mark.time.toTheSecond) UTC and the end of the archive"))
    }

    @Test func `A flipped bit in a frame length leaves the segment untouched by writer and retention`() throws
    {
        var cluster = try record(segments: 2)
        let path = try #require(scratch.files(suffix: ".zst").last)
        var data = try read(path)
        data[7] ^= 8
        try write(data, path)
        try restart(cluster, refetching: true)
        _ = try cluster.commit()
        try restart(cluster, refetching: false)
        var policy = RetentionPolicy()
        (policy.all, policy.hourly, policy.daily) = (0, 0, 0)
        try policy.apply(to: scratch.path, secret: nil, now: UTime(seconds: cluster.time.seconds + 60))
        #expect(try read(path) == data)
        #expect(try scratch.files(suffix: ".zst").count == 2)
    }

    @Test func `A writer removes the unfinished copy of a killed writer, and no other file`() throws {
        _ = try record(segments: 1)
        try write(Data([1]), "\(scratch.path)/2-notes.part")
        let files = try scratch.files(suffix: "")
        try write(Data([1]), SegmentName(directory: scratch.path, number: 2, time: .zero).unfinishedPath)
        _ = try ArchiveWriter(path: scratch.path)
        #expect(try scratch.files(suffix: "") == files)
    }

    @Test func `A writer continues after zeros at the end of a tail`() throws {
        var cluster = try record(segments: 1)
        let path = try #require(scratch.files(suffix: ".tail").last)
        try write(read(path) + Data(count: 4096), path)
        let writer = try ArchiveWriter(path: scratch.path)
        #expect(writer.last?.version == cluster.states.last?.version && !writer.needsCopy)
        #expect(writer.warnings.count == 1)
        try writer.append([cluster.commit()])
        #expect(try Archive(path: scratch.path).check().isEmpty)
    }

    @Test func `Random faults in a backup of version 1 give a past state or an error`() throws {
        try FileManager.default.createDirectory(atPath: scratch.path, withIntermediateDirectories: true)
        let path = "\(scratch.path)/backup"
        var cluster = RecordedCluster(seed: 2)
        var records = try (0..<7).map { _ in try cluster.commit().transaction }
        records[0].put(BackupFile.completed.prefix, BackupFile.completed.key, version: 1)
        let encoded = records.map { Data(BackupFile.encode($0).readableBytesView) }
        let intact = encoded.reduce(Data(), +)
        var random = SeededRandom(seed: 6)
        var opened = 0
        for round in 0..<Self.rounds {
            for file in try scratch.files(suffix: "") { try FileManager.default.removeItem(atPath: file) }
            guard let data = corrupt(intact, &random) else { continue }
            try write(data, path)
            guard let backup = try? BackupStore(path: path) else { continue }
            opened += 1
            let version = Int(try backup.version("paxos", "last_committed") ?? 0)
            #expect(try backup.contents() == cluster.states[version - 1].contents, "round \(round)")
            #expect(backup.warning != nil || data == encoded[..<version].reduce(Data(), +), "round \(round)")
        }
        #expect(opened > Self.rounds / 10)
    }
}
