import Glibc
import SystemSupport
import TestSupport
import Testing

@testable import MonitorStore

/// Operations that change the umask, user, signal handlers or thread pools. Each test has its own process.
@Suite struct StoreProcessStateTests {
    private static let otherUser = FileOwner(user: 12345, group: 23456)

    /// Creates a database that belongs to another user if this process may give files away.
    private static func makeDatabase(in scratch: TemporaryDirectory) throws -> (
        path: String, owner: FileOwner
    ) {
        let path = "\(scratch.path)/store.db"
        try StoreSamples.build("old", at: path)
        try OpenFile(directory: path).setMode(0o750)
        try OpenFile(reading: "\(path)/CURRENT").setMode(0o640)
        if geteuid() == 0 { try? FileSystem.setOwner(of: path, to: otherUser) }
        return (path, try FileStatus(of: path).owner)
    }

    @Test func `a kept database is put back, and the replaced one is kept instead`() async {
        await #expect(processExitsWith: .success) {
            let scratch = try TemporaryDirectory()
            defer { extendLifetime(scratch) }
            let directory = try StoreSamples.oldStore(at: "\(scratch.path)/mon.a")
            let kept = "\(directory.database).before-repair-1"
            try StoreSamples.build("kept", at: kept)
            let replaced = try StoreExchange.putBack(kept, in: directory)
            #expect(try StoreSamples.value(in: directory.database) == "kept")
            #expect(try StoreSamples.value(in: replaced) == "old")
            #expect(!FileSystem.exists(kept))
        }
    }

    @Test func `new files get the store's owner and mode, but are filled as the process's user`() async {
        await #expect(processExitsWith: .success) {
            let scratch = try TemporaryDirectory()
            defer { extendLifetime(scratch) }
            let (path, owner) = try StoreProcessStateTests.makeDatabase(in: scratch)
            umask(0)
            try StoreAccess(ofDatabase: path).adoptForNewFiles()
            let file = try OpenFile(creating: "\(path)/before", mode: 0o666)
            try StoreAccess.fill(file) { () throws(SystemError) in
                try FileSystem.write([], to: "\(scratch.path)/during", mode: 0o666)
            }
            try FileSystem.write([], to: "\(path)/after", mode: 0o666)
            let before = try FileStatus(of: "\(path)/before")
            #expect(before.mode == 0o640)
            #expect(before.owner == owner)
            #expect(try FileStatus(of: "\(scratch.path)/during").owner.user == geteuid())
            #expect(try FileStatus(of: "\(path)/after").owner == owner)
        }
    }

    @Test func `a new database gets the owner of the old one`() throws {
        let scratch = try TemporaryDirectory()
        defer { extendLifetime(scratch) }
        let (path, owner) = try Self.makeDatabase(in: scratch)
        let new = "\(scratch.path)/new"
        try StoreSamples.build("new", at: new)
        try StoreAccess(ofDatabase: path).apply(toDatabase: new)
        #expect(try FileStatus(of: new).owner == owner)
        #expect(try FileStatus(of: "\(new)/CURRENT").owner == owner)
    }

    @Test func `a file that cannot be given to the store's owner stays private`() async {
        await #expect(processExitsWith: .success) {
            let scratch = try TemporaryDirectory()
            defer { extendLifetime(scratch) }
            let (path, owner) = try StoreProcessStateTests.makeDatabase(in: scratch)
            let access = try StoreAccess(ofDatabase: path)
            try OpenFile(directory: scratch.path).setMode(0o777)
            // The relative path works even if the third user may not enter the parent directories.
            try #require(chdir(scratch.path) == 0)
            let user = geteuid()
            if owner.user != user { try #require(seteuid(owner.user + 1) == 0) }
            defer { _ = seteuid(user) }
            try access.replace("./note", with: [1])
            #expect(try FileSystem.contents(of: "./note") == [1])
            #expect(try FileStatus(of: "./note").mode == (owner.user == user ? 0o640 : 0o600))
        }
    }

    @Test func `RocksDB accepts Ceph's settings for its thread pools`() async {
        await #expect(processExitsWith: .success) {
            var options = RocksDBOptions()
            options.settings = "compaction_threads=2,flusher_threads=0"
            #expect(throws: Never.self) { try options.validate() }
        }
    }
}
