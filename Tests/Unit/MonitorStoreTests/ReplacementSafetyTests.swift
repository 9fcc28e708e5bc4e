import Glibc
import SystemPackage
import SystemSupport
import TestSupport
import Testing

@testable import MonitorStore

/// The checks and fallbacks with which exchanges and moves protect a store.
@Suite struct ReplacementSafetyTests {
    private struct Stop: Error {}

    private let scratch: TemporaryDirectory
    private let directory: MonitorDirectory
    private var database: String { directory.database }
    private var backend: String { "\(scratch.path)/mon.a/kv_backend" }
    private var holder: String { "\(scratch.path)/\(MoveRecord.scratchPrefix).1" }
    private var copy: String { "\(holder)/store.db" }

    init() throws {
        scratch = try TemporaryDirectory()
        directory = try StoreSamples.oldStore(at: "\(scratch.path)/mon.a")
    }

    private func makeCopy() throws {
        try FileSystem.makeDirectory(holder, mode: 0o700)
        try StoreSamples.build("new", at: copy)
    }

    /// Replaces `store.db` with a link to a scratch copy.
    private func linkToCopy() throws {
        try makeCopy()
        try FileSystem.removeTree(database)
        try FileSystem.makeSymlink(database, to: copy)
    }

    private func preparedExchange(by engine: StoreEngine = .leveldb) throws -> StoreExchange {
        let exchange = try StoreExchange(directory, by: engine)
        try StoreSamples.build("new", at: exchange.newDatabase, engine: engine)
        return exchange
    }

    /// Runs an exchange in which swapping the directories, the second step, fails.
    private func run(_ exchange: StoreExchange, swapFailingWith error: any Error) throws {
        var steps = 0
        exchange.willStep = {
            steps += 1
            if steps == 2 { throw error }
        }
        try exchange.run()
    }

    private func inode(_ path: String) throws -> UInt64 { try FileStatus(of: path).identity.inode }

    // MARK: Exchanges

    @Test func `an exchange refuses a database that contradicts kv_backend, unless the store is lost`() throws
    {
        try FileSystem.write("rocksdb\n".utf8, to: backend, mode: 0o600)
        let error = #expect(throws: StoreError.self) { try StoreExchange(directory, by: .rocksdb) }
        #expect(error?.kind == .unsupported)
        try MoveRecord(in: database, source: copy).write()
        #expect(throws: Never.self) { try StoreExchange(directory, by: .rocksdb) }
    }

    @Test func `a store whose move can still be finished is not replaced`() throws {
        try makeCopy()
        try MoveRecord(in: database, source: copy).write()
        let error = #expect(throws: StoreError.self) { try StoreExchange(directory, by: .leveldb) }
        #expect(error?.kind == .notAStore)
        #expect(error?.description.contains(copy) == true)
    }

    @Test func `a store whose moved copy is lost can be replaced`() throws {
        try MoveRecord(in: database, source: copy).write()
        try preparedExchange().run()
        #expect(try StoreSamples.value(in: database) == "new")
    }

    @Test func `the files are replaced if the file system cannot swap directories`() throws {
        let before = try inode(database)
        let exchange = try preparedExchange()
        try run(exchange, swapFailingWith: SystemError("exchange", database, .invalidArgument))
        #expect(try inode(database) == before)
        #expect(try StoreSamples.value(in: database) == "new")
        #expect(try StoreSamples.value(in: exchange.oldDatabase) == "old")
        #expect(!FileSystem.exists(exchange.newDatabase))
    }

    @Test func `any other failure before the swap leaves the old store, and removes the new one`() throws {
        #expect(throws: Stop.self) { try run(preparedExchange(), swapFailingWith: Stop()) }
        #expect(try StoreSamples.value(in: database) == "old")
        #expect(try FileSystem.names(in: "\(scratch.path)/mon.a").sorted() == ["kv_backend", "store.db"])
    }

    @Test func `an exchange in place never links kv_backend, and leaves other files alone`() throws {
        try FileSystem.write("notes".utf8, to: "\(database)/home", mode: 0o600)
        let exchange = try preparedExchange(by: .rocksdb)
        exchange.willStep = { #expect(FileSystem.linkTarget(of: backend) == nil) }
        try exchange.run()
        #expect(FileSystem.text(of: "\(database)/home") == "notes")
        #expect(!FileSystem.exists(exchange.newDatabase))
        #expect(directory.backend == "rocksdb")
    }

    @Test func `an exchange in place that is interrupted can be finished as a move`() throws {
        try FileSystem.write([], to: "\(database)/notes", mode: 0o600)
        do {
            let exchange = try preparedExchange()
            exchange.willStep = { if directory.unfinishedMove != nil { throw Stop() } }
            #expect(throws: Stop.self) { try exchange.run() }
        }
        try StoreMove(directory).resume()
        #expect(try StoreSamples.value(in: database) == "new")
        #expect(!FileSystem.exists("\(database)/store.db.converting"))
    }

    // MARK: Moves

    @Test func `a source that is not a scratch copy is removed without its parent`() throws {
        let parent = "\(scratch.path)/mount"
        try FileSystem.makeDirectory(parent, mode: 0o700)
        try StoreSamples.build("new", at: "\(parent)/store.db.incoming")
        try StoreMove(directory).run(from: "\(parent)/store.db.incoming")
        #expect(try FileSystem.names(in: parent) == [])
    }

    @Test func `moved files get the mode of the old CURRENT, and a correct kv_backend is not rewritten`()
        throws
    {
        try makeCopy()
        try OpenFile(reading: "\(database)/CURRENT").setMode(0o660)
        let backendBefore = try inode(backend)
        try StoreMove(directory).run(from: copy)
        let names = try FileSystem.names(in: database).filter { $0 != "LOCK" }
        #expect(try names.map { try FileStatus(of: "\(database)/\($0)").mode } == [0o660, 0o660, 0o660])
        #expect(try inode(backend) == backendBefore)
    }

    @Test func `a move is not resumed from a source that is a link`() throws {
        let other = "\(scratch.path)/other"
        try StoreSamples.build("other", at: other)
        try FileSystem.makeDirectory(holder, mode: 0o700)
        try FileSystem.makeSymlink(copy, to: other)
        try MoveRecord(in: database, source: copy).write()
        let error = #expect(throws: StoreError.self) { try StoreMove(directory).resume() }
        #expect(error?.kind == .notAStore)
        #expect(directory.unfinishedMove?.source == copy)
    }

    @Test func `a linked copy stays linked if the disk lacks the space for it`() throws {
        try linkToCopy()
        try StoreSamples.makeOversizedFile("\(copy)/LOG")
        let move = try StoreMove(directory)
        move.willStep = { throw Stop() }
        let error = #expect(throws: StoreError.self) { try move.resume() }
        #expect(error?.description.contains("of free space") == true)
        #expect(FileSystem.linkTarget(of: database) == copy)
    }

    @Test func `a linked copy stays linked if it is corrupt`() throws {
        try linkToCopy()
        var table = try FileSystem.contents(of: "\(copy)/000001.ldb")
        table[4] ^= 1
        try FileSystem.write(table, to: "\(copy)/000001.ldb", mode: 0o600)
        let error = #expect(throws: StoreError.self) { try StoreMove(directory).resume() }
        #expect(error?.kind == .corruption)
        #expect(FileSystem.linkTarget(of: database) == copy)
    }

    @Test func `a store stays locked at every step while a linked copy is moved back`() throws {
        try linkToCopy()
        let move = try StoreMove(directory)
        var holders: Set<Int32?> = []
        move.willStep = { holders.insert(try StoreHolder.find(of: database)?.processID) }
        try move.resume()
        #expect(holders == [getpid()])
    }

    @Test func `the error for a moved store names its location if this process holds the lock`() throws {
        try MoveRecord(in: database, source: copy).write()
        let move = try StoreMove(directory)
        defer { extendLifetime(move) }
        let error = #expect(throws: StoreError.self) { try SnapshotStore(path: database) }
        #expect(error?.kind == .notAStore)
        #expect(error?.description.contains(copy) == true)
    }

    @Test func `a move that another process is running is reported as a lock`() throws {
        try MoveRecord(in: database, source: copy).write()
        let file = try OpenFile(updating: "\(database)/LOCK", creatingWith: 0o600)
        // The kernel reports no pid for a lock of an open file description, so it looks like another process's.
        let setDescriptionLock: Int32 = 37
        var lock = flock()
        lock.l_type = Int16(F_WRLCK)
        let result = fcntl(file.raw, setDescriptionLock, &lock)
        try #require(result == 0)
        let error = #expect(throws: StoreError.self) { try SnapshotStore(path: database) }
        #expect(error?.kind == .locked)
        try file.close()
    }
}
