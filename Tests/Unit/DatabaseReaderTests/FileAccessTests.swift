import Glibc
import Testing

@testable import DatabaseReader

/// Opening, locking and buffered reading of a store's files.
@Suite struct FileAccessTests {
    private let directory = TemporaryDirectory()

    private func window(over bytes: [UInt8], limit: Int) throws -> ReadWindow {
        directory.write(bytes, to: "file")
        let window = ReadWindow()
        window.attach(
            try #require(try OpenDirectory(path: directory.path).openIfPresent("file")), limit: limit)
        return window
    }

    private func read(_ window: ReadWindow, _ range: Range<Int>) throws -> [UInt8] {
        let bytes = try window.bytes(at: range.lowerBound, count: range.count)
        return Array(copying: bytes.span)
    }

    @Test func `a directory that cannot be opened is not taken for a missing one`() throws {
        try #require(symlink("loop", "\(directory.path)/loop") == 0)
        let error = #expect(throws: DatabaseReaderError.self) {
            try OpenDirectory(path: "\(directory.path)/loop")
        }
        #expect(error?.kind == .unreadable)
        #expect(error?.reason.hasPrefix("cannot open the directory") == true)
    }

    @Test func `only a missing file has no status`() throws {
        let open = try OpenDirectory(path: directory.path)
        #expect(try open.status(of: "missing") == nil)
        let error = #expect(throws: DatabaseReaderError.self) {
            try open.status(of: String(repeating: "x", count: 300))
        }
        #expect(error?.reason.hasPrefix("cannot stat") == true)
    }

    @Test func `a small file is read up to the limit, and a missing one has no contents`() {
        directory.write([1, 2, 3], to: "file")
        #expect(contentsIfReadable(of: "\(directory.path)/file", limit: 2) == [1, 2])
        #expect(contentsIfReadable(of: "\(directory.path)/missing") == nil)
    }

    @Test(arguments: [F_RDLCK, F_WRLCK])
    func `asking for the holder of a lock does not release the lock`(type: Int32) throws {
        directory.write([], to: "LOCK")
        let descriptor = open("\(directory.path)/LOCK", O_RDWR | O_CLOEXEC)
        try #require(descriptor >= 0)
        defer { close(descriptor) }
        #expect(try StoreLock.holder(of: directory.path) == nil)
        var lock = flock()
        lock.l_type = Int16(type)
        let status = fcntl(descriptor, F_SETLK, &lock)
        try #require(status == 0)
        #expect(try StoreLock.holder(of: directory.path) == getpid())
        #expect(try StoreLock.holder(of: directory.path) == getpid())
    }

    @Test func `the limit of open files is never lowered`() throws {
        #expect(try #require(OpenFileLimit.raise(to: 0)) > 0)
    }

    @Test func `a window reads ahead only for sequential reads`() throws {
        let window = try window(over: HandMade.filler(200, 1), limit: 200)
        #expect(try read(window, 100..<110) == HandMade.filler(10, 1))
        directory.write(HandMade.filler(200, 2), to: "file")
        #expect(try read(window, 110..<120) == HandMade.filler(10, 2))
        directory.write(HandMade.filler(200, 3), to: "file")
        #expect(try read(window, 110..<200) == HandMade.filler(90, 2))
    }

    @Test func `a failed read leaves no wrong bytes in a window`() throws {
        let window = try window(over: Array(0..<100), limit: 200)
        #expect(try read(window, 10..<30) == Array(10..<30))
        let error = #expect(throws: DatabaseReaderError.self) { try read(window, 90..<110) }
        #expect(error?.reason == "the file ends here, 10 bytes early")
        #expect(try read(window, 10..<30) == Array(10..<30))
    }

    @Test func `a salvage refuses a file of more than 4 GiB`() throws {
        directory.write([], to: "file")
        // The file is sparse, and is refused before it is read.
        try #require(truncate("\(directory.path)/file", 4 << 30 + 1) == 0)
        let error = #expect(throws: DatabaseReaderError.self) {
            try FileContents(OpenDirectory(path: directory.path), "file")
        }
        #expect(error?.reason == "file of more than 4294967296 bytes")
    }
}
