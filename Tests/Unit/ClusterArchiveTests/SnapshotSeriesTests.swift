import CephEncoding
import Foundation
import MonitorStore
import TestSupport
import Testing

@testable import ClusterArchive

/// The snapshots that repeated backups to one file keep.
@Suite struct SnapshotSeriesTests {
    private let directory: TemporaryDirectory
    private let path: String
    private let nothing = RetentionPolicy.nothing

    init() throws {
        directory = try TemporaryDirectory()
        path = "\(directory.path)/backup"
    }

    /// The Paxos versions of a file's snapshots, newest first. Each is read in full.
    private func versions(_ file: String? = nil) throws -> [UInt64] {
        try SnapshotSeries(file ?? path).snapshots.map {
            let backup = try BackupStore(path: $0.path)
            #expect(try backup.contents().count >= 5)
            return try backup.version("paxos", "last_committed") ?? 0
        }
    }

    @Test
    func `Hourly runs keep two days of hours, a month of days, and the last snapshot before a recovery`()
        throws
    {
        var store = SampleStore()
        var beforeRecovery: UInt32?
        let hours = Tier.count(36, long: 365) * 24
        func isLastOfDay(_ time: UInt32) -> Bool { time % 86400 == 23 * 3600 }
        for hour in 0..<hours {
            store.advance()
            // The short run makes only the last snapshot of each day, except at its start and its end.
            let isInMiddle = (6..<hours - 72).contains(hour)
            if Tier.current != .all, isInMiddle, !isLastOfDay(store.time.seconds) { continue }
            try store.backUp(to: path)
            if hour == 5 {
                beforeRecovery = store.time.seconds
                store.recover()
            }
        }
        let now = store.time.seconds
        func time(hoursAgo hours: UInt32) -> UInt32 { now - hours * 3600 }
        var expected = (0...48).map(time)
        expected += (49...768).map(time).filter(isLastOfDay)
        expected.append(try #require(beforeRecovery))
        #expect(try SnapshotSeries(path).snapshots.map(\.time.seconds) == expected)
        #expect(try versions().count == Disk.names(in: directory.path).count)
    }

    @Test func `A snapshot from before a rebuild is not ahead, although it has more commits`() throws {
        var old = SampleStore()
        old.advance()
        try old.backUp(to: path)
        var rebuilt = SampleStore()
        rebuilt.time.seconds += 7200
        rebuilt.recover()
        try rebuilt.backUp(to: path)
        #expect(try versions() == [1, 1001])
        #expect(try SnapshotSeries(path).displaced == nil)
    }

    @Test func `A time selects the newest snapshot that is not later, also through a symlink`() throws {
        var store = SampleStore()
        let start = store.time
        try FileManager.default.createSymbolicLink(atPath: "\(path)-link", withDestinationPath: "backup")
        for _ in 0..<3 {
            try store.backUp(to: "\(path)-link")
            store.advance()
        }
        #expect(try FileManager.default.destinationOfSymbolicLink(atPath: "\(path)-link") == "backup")
        let series = try SnapshotSeries("\(path)-link")
        #expect(try series.snapshot(at: UTime(seconds: start.seconds + 7199)).label?.version == 1001)
        #expect(try series.snapshot(at: UTime(seconds: start.seconds + 7200)).path == path)
        #expect(throws: StoreError.self) { try series.snapshot(at: UTime(seconds: start.seconds - 1)) }
    }

    @Test func `Runs within one second, and a clock that jumps, cost no snapshot`() throws {
        var store = SampleStore()
        let start = store.time.seconds
        for time in [start, start, start, start + 900 * 86400, start + 60, start - 900 * 86400] {
            store.advance()
            store.time.seconds = time
            var policy = RetentionPolicy.snapshots
            policy.all = 3 * 86400
            try store.backUp(to: path, keeping: policy)
        }
        #expect(try versions() == [6001, 5001, 4001, 3001, 2001, 1001])
    }

    @Test(arguments: [365, -365])
    func `One run with a wrong clock thins no recent snapshot`(days: Int) throws {
        var store = SampleStore()
        let start = Int(store.time.seconds)
        for run in 0..<8 {
            store.advance()
            store.time.seconds = UInt32(start + run * 1200 + (run == 4 ? days * 86400 : 0))
            #expect(try store.backUp(to: path).removed == [])
        }
    }

    @Test func `Only this cluster's snapshots under their own names expire`() throws {
        var store = SampleStore()
        var other = SampleStore()
        other.fsid = CephUUID(high: 2, low: 2)
        other.time.seconds -= 7200
        try other.backUp(to: SnapshotSeries.datedName(of: path, time: other.time))
        try store.backUp(to: path)
        for name in ["keep", "previous", "2020-01-01T000000Z"] {
            try FileManager.default.copyItem(atPath: path, toPath: "\(path).\(name)")
        }
        try Disk.write("notes".utf8, to: "\(path).2021-01-01T000000Z")
        let names = try Disk.names(in: directory.path).sorted()
        store.advance()
        #expect(try store.backUp(to: path, keeping: nothing).removed.count == 1)
        #expect(try Disk.names(in: directory.path).sorted() == names)
    }

    @Test func `Another cluster's backup, and a file that is no backup, are not replaced`() throws {
        var other = SampleStore()
        other.fsid = CephUUID(high: 2, low: 2)
        try other.backUp(to: path)
        try Disk.write("notes".utf8, to: "\(path)2")
        for file in [path, "\(path)2"] {
            let before = try Disk.contents(of: file)
            #expect(throws: StoreError.self) { try SampleStore().backUp(to: file) }
            #expect(try Disk.contents(of: file) == before)
        }
        #expect(try Disk.names(in: directory.path).count == 2)
    }

    @Test func `An intact snapshot does not expire in favour of a corrupt one`() throws {
        var store = SampleStore()
        for _ in 0..<3 {
            store.advance()
            try store.backUp(to: path)
        }
        var bytes = try Disk.contents(of: path)
        bytes[bytes.count / 2] ^= 1
        try Disk.write(bytes, to: path)
        store.recover()
        store.advance()
        try store.backUp(to: path, keeping: nothing)
        #expect(try SnapshotSeries(path).snapshots.map(\.label?.version) == [4001, 3001, 2001])
    }

    @Test func `A second run is refused while the first is writing, and does not disturb it`() throws {
        let store = SampleStore()
        try store.backUp(to: path) { step in
            if step == .synced { #expect(throws: StoreError.self) { try store.backUp(to: path) } }
        }
        #expect(try versions() == [1])
    }

    @Test func `A snapshot that does not read back replaces nothing`() throws {
        var store = SampleStore()
        try store.backUp(to: path)
        store.advance()
        #expect(throws: StoreError.self) {
            try store.backUp(to: path, keeping: nothing) { step in
                if step == .synced { try Disk.truncate("\(path).part", to: 300) }
            }
        }
        #expect(try versions() == [1])
    }

    @Test func `A search yields the newest snapshot, and the newest intact one`() throws {
        _ = try threeSnapshots(at: path)
        let earlier = try SnapshotSeries(path).earlier.map(\.path)
        try FileManager.default.copyItem(atPath: path, toPath: "\(path).part")
        let found = ["\(path).part", directory.path, path] + earlier
        #expect(SnapshotSeries.newest(among: found) == [directory.path, path])
        try Disk.truncate(path, to: 200)
        #expect(SnapshotSeries.newest(among: found) == [directory.path, path, earlier[0]])
        try FileManager.default.removeItem(atPath: path)
        #expect(SnapshotSeries.newest(among: earlier.reversed()) == [earlier[0]])
    }

    @Test func `A backup of version 1 never expires, and a time finds it`() throws {
        let packed = "\(Fixtures.directory)/compatibility/a081f16.tar.gz"
        try #require(try Program.run("tar", ["-xzf", packed, "-C", directory.path]).status == 0)
        let file = "\(directory.path)/a081f16/backup"
        let old = try Disk.contents(of: file)
        var store = SampleStore()
        store.fsid = try #require(CephUUID("160dcc62-ac60-4012-932f-a7e1f8db5d1b"))
        for _ in 0..<3 {
            store.advance()
            try store.backUp(to: file, keeping: nothing)
        }
        let found = try SnapshotSeries(file).snapshot(at: UTime(seconds: 1_800_000_000))
        #expect(try Disk.contents(of: found.path) == old)
    }

    // MARK: Interrupted runs

    private func threeSnapshots(at file: String) throws -> SampleStore {
        var store = SampleStore()
        for _ in 0..<3 {
            try store.backUp(to: file)
            store.advance()
        }
        return store
    }

    @Test(arguments: BackupWriter.Step.allCases)
    func `A kill after any step leaves every snapshot, and the next run continues`(step: BackupWriter.Step)
        throws
    {
        var store = try threeSnapshots(at: path)
        let killed = try TemporaryDirectory()
        var policy = nothing
        policy.all = 7200
        try store.backUp(to: path, keeping: policy) {
            if $0 == step { _ = try Program.run("cp", ["-a", "\(directory.path)/.", killed.path]) }
        }
        let left = try versions("\(killed.path)/backup")
        #expect(left.drop { $0 == 3001 } == (step == .removed ? [2001, 1001] : [2001, 1001, 1]))
        store.advance()
        try store.backUp(to: "\(killed.path)/backup")
        #expect(try versions("\(killed.path)/backup") == [4001] + left)
        #expect(try Disk.names(in: killed.path).count == left.count + 1)
    }

    @Test(.enabled(if: LoopDisk.isPossible, "loop devices need root"), arguments: BackupWriter.Step.allCases)
    func `A power loss after any step leaves every snapshot`(step: BackupWriter.Step) throws {
        struct PowerLoss: Error {}
        let disk = try LoopDisk(.ext4, at: "\(directory.path)/disk")
        let file = "\(directory.path)/disk/backup"
        let store = try threeSnapshots(at: file)
        var policy = nothing
        policy.all = 7200
        #expect(throws: PowerLoss.self) {
            try store.backUp(to: file, keeping: policy) {
                guard $0 == step else { return }
                try disk.cutPower()
                throw PowerLoss()
            }
        }
        try disk.restorePower()
        let left = try versions(file)
        #expect(left.drop { $0 == 3001 }.starts(with: step == .removed ? [2001, 1001] : [2001, 1001, 1]))
        #expect(left.first == 3001 || ![.durable, .removed].contains(step))
        #expect(FileManager.default.fileExists(atPath: file))
    }

    @Test(.enabled(if: SmallDisk.canBeMade, "mounting needs root"))
    func `A snapshot that never fits fails, and leaves the old ones`() throws {
        let disk = try SmallDisk(megabytes: 2)
        var store = try threeSnapshots(at: "\(disk.path)/backup")
        store.grow(megabytes: 3)
        #expect(throws: StoreError.self) { try store.backUp(to: "\(disk.path)/backup", keeping: nothing) }
        #expect(try versions("\(disk.path)/backup") == [2001, 1001, 1])
        #expect(try Disk.names(in: disk.path).count == 3)
    }

    @Test(.enabled(if: SmallDisk.canBeMade, "mounting needs root"))
    func `Without space, a run deletes old snapshots, but not the last intact one`() throws {
        let disk = try SmallDisk(megabytes: 3)
        let file = "\(disk.path)/backup"
        var store = SampleStore()
        store.grow(megabytes: 1)
        for _ in 0..<3 {
            try store.backUp(to: file)
            store.advance()
        }
        #expect(try versions(file) == [2001, 1001])
        var bytes = try Disk.contents(of: file)
        bytes[bytes.count / 2] ^= 1
        try Disk.write(bytes, to: file)
        #expect(throws: StoreError.self) { try store.backUp(to: file) }
        #expect(try SnapshotSeries(file).earlier.map(\.label?.version) == [1001])
    }
}
