import Glibc
import SeededRandom
import Testing

@testable import DatabaseReader

@Suite("Reading leaves the directory unchanged")
struct UntouchedDirectoryTests {
    /// The size and timestamps of the directory, followed by those of each file.
    private func times(of directory: TemporaryDirectory) -> [[Int]] {
        ([""] + directory.names()).map { name in
            var status = stat()
            lstat("\(directory.path)/\(name)", &status)
            let times = [status.st_mtim, status.st_ctim, status.st_atim]
            return [Int(status.st_size)] + times.flatMap { [$0.tv_sec, $0.tv_nsec] }
        }
    }

    /// Sets every access time before the modification time, so that an ordinary read would update it.
    private func ageAccessTimes(of directory: TemporaryDirectory) {
        for name in [""] + directory.names() {
            let old = timespec(tv_sec: 1000, tv_nsec: 0)
            // UTIME_OMIT leaves the modification time alone.
            let keep = timespec(tv_sec: 0, tv_nsec: (1 << 30) - 2)
            utimensat(AT_FDCWD, "\(directory.path)/\(name)", [old, keep], 0)
        }
    }

    @Test("Neither bytes nor names nor times change when a store is read", arguments: [false, true])
    func nothingChanges(isRocksDB: Bool) throws {
        let directory = TemporaryDirectory()
        var random = SeededRandom(seed: 8)
        if isRocksDB {
            var writer = RandomWriter(directory: directory, random: random)
            let database = try TestRocksDB(directory.path, RocksDBForm(using: &random))
            for _ in 0..<10 { try writer.change(database) }
        } else {
            let database = try TestDatabase(directory.path, writeBuffer: 64 << 10)
            try churn(database, &random, keys: 1000, changes: 3000)
        }
        let names = directory.names()
        let bytes = names.map { directory.read($0) }
        ageAccessTimes(of: directory)
        let before = times(of: directory)
        #expect(before.allSatisfy { $0[5] == 1000 })
        for maximum in [nil, 0] {
            let snapshot = try DatabaseSnapshot(
                path: directory.path, verifyChecksums: true, maximumTables: maximum)
            for entry in try snapshot.entries() { _ = try snapshot.get(entry.key) }
        }
        #expect(times(of: directory) == before)
        #expect(directory.names() == names)
        #expect(names.map { directory.read($0) } == bytes)
    }
}
