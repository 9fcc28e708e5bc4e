import Glibc
import SystemPackage
import SystemSupport
import TestSupport
import Testing

@Suite struct FileSystemTests {
    private let directory: TemporaryDirectory
    private let path: String

    init() throws {
        directory = try TemporaryDirectory()
        path = "\(directory.path)/file"
    }

    private func code(of body: () throws -> Void) -> Errno? {
        #expect(throws: SystemError.self, performing: body)?.code
    }

    @Test(arguments: [0, 1, 64 << 10, 200_001])
    func `a file is read back as it was written`(size: Int) throws {
        let bytes = (0..<size).map { UInt8($0 % 251) }
        try FileSystem.write([1, 2, 3], to: path, mode: 0o600)
        try FileSystem.write(bytes, to: path, mode: 0o600)
        #expect(try FileSystem.contents(of: path) == bytes)
        #expect(try FileStatus(of: path).size == size)
    }

    @Test func `a positioned write keeps the other bytes, and a read past the end fails`() throws {
        #expect(code { _ = try OpenFile(updating: path, creatingWith: nil) } == .noSuchFileOrDirectory)
        try FileSystem.write([1, 2, 3, 4], to: path, mode: 0o600)
        try [UInt8]([8, 9]).withUnsafeBytes {
            try OpenFile(updating: path, creatingWith: nil).write($0, at: 1)
        }
        var bytes = [UInt8](repeating: 0, count: 3)
        try bytes.withUnsafeMutableBytes { try OpenFile(reading: path).read(into: $0, at: 1) }
        #expect(bytes == [8, 9, 4])
        let short = code {
            try bytes.withUnsafeMutableBytes { try OpenFile(reading: path).read(into: $0, at: 2) }
        }
        #expect(short == .noData)
        #expect(try OpenFile(reading: path).read(upTo: 2) == [1, 8])
    }

    @Test func `an error names the action, the path and the cause`() {
        let error = #expect(throws: SystemError.self) { _ = try FileSystem.contents(of: path) }
        #expect(error?.description == "cannot open \(path): No such file or directory")
        #expect(code { _ = try FileSystem.contents(of: directory.path) } == .isDirectory)
    }

    @Test func `text is read only from regular files in UTF-8`() throws {
        #expect(FileSystem.text(of: "/proc/self/status")?.hasPrefix("Name:") == true)
        #expect(FileSystem.text(of: path) == nil)
        try FileSystem.write([0xff], to: path, mode: 0o600)
        #expect(FileSystem.text(of: path) == nil && FileSystem.contents(ofRegularFile: path) == [0xff])
        try #require(mkfifo("\(path).fifo", 0o600) == 0)
        #expect(FileSystem.contents(ofRegularFile: "\(path).fifo") == nil)
    }

    @Test func `a replacement is a new private file, and readers of the old one keep it`() throws {
        try FileSystem.write("old".utf8, to: path, mode: 0o644)
        try FileSystem.hardLink(path, as: "\(path).link")
        try FileSystem.replace(path, with: "new".utf8)
        #expect(FileSystem.text(of: path) == "new" && FileSystem.text(of: "\(path).link") == "old")
        #expect(try FileStatus(of: path).mode == 0o600)
        #expect(try FileSystem.names(in: directory.path).sorted() == ["file", "file.link"])
    }

    @Test func `a replacement does not write through a symlink at its temporary name`() throws {
        try FileSystem.write("other".utf8, to: "\(path).other", mode: 0o600)
        try FileSystem.makeSymlink("\(path).new", to: "\(path).other")
        try FileSystem.replace(path, with: "new".utf8)
        #expect(FileSystem.text(of: path) == "new" && FileSystem.text(of: "\(path).other") == "other")
    }

    @Test func `a failed replacement leaves the old contents`() throws {
        try FileSystem.write("old".utf8, to: path, mode: 0o600)
        try FileSystem.makeDirectory("\(path).new", mode: 0o700)
        #expect(code { try FileSystem.replace(path, with: "new".utf8) } == .fileExists)
        #expect(FileSystem.text(of: path) == "old")
    }

    @Test func `a directory sync fails for anything but a directory`() throws {
        try FileSystem.syncDirectory(directory.path)
        #expect(code { try FileSystem.syncDirectory(path) } == .noSuchFileOrDirectory)
        try FileSystem.write([], to: path, mode: 0o600)
        try FileSystem.sync(path)
        #expect(code { try FileSystem.syncDirectory(path) } == .notDirectory)
    }

    @Test func `a failed sync is an error`() throws {
        // The kernel cannot sync files in /proc.
        #expect(code { try FileSystem.sync("/proc/self/status") } == .invalidArgument)
    }

    @Test func `a renamed file keeps its identity`() throws {
        try FileSystem.write([], to: path, mode: 0o600)
        let before = try FileStatus(of: path)
        #expect(
            before.isRegularFile && before.linkCount == 1 && before.owner.user == FileOwner.ofProcess.user)
        try FileSystem.rename(path, to: "\(path).moved")
        #expect(try FileStatus(of: "\(path).moved").identity == before.identity)
        #expect(!FileSystem.exists(path) && FileSystem.isDirectory(directory.path))
    }

    @Test func `a copy has the requested bytes, and fails if its source is shorter`() throws {
        try FileSystem.write("abcdef".utf8, to: path, mode: 0o600)
        let source = try OpenFile(reading: path)
        let copy = try OpenFile(creating: "\(path).copy", mode: 0o600)
        try copy.copy(4, from: source)
        #expect(FileSystem.text(of: "\(path).copy") == "abcd")
        #expect(code { try copy.copy(4, from: source) } == .ioError)
    }

    @Test func `a file is closed once, whether explicitly or by going out of scope`() throws {
        func openCount() throws -> Int {
            let status = try FileStatus(of: path)
            return try FileSystem.names(in: "/proc/self/fd").count {
                (try? FileStatus(of: "/proc/self/fd/\($0)"))?.identity == status.identity
            }
        }
        let file = try OpenFile(creating: path, mode: 0o600)
        #expect(try openCount() == 1)
        try file.close()
        _ = try FileSystem.contents(of: path)
        #expect(try openCount() == 0)
    }

    @Test func `a file system has no more space available than its size`() throws {
        let space = try FileSystemSpace(of: directory.path)
        #expect(space.total > 0 && space.used + space.available <= space.total)
    }

    @Test(arguments: [("a", "."), ("/a", "/"), ("a/b", "a"), ("/a/b/c", "/a/b")])
    func `the parent of a path ends before its last slash`(path: String, parent: String) {
        #expect(FileSystem.parent(of: path) == parent)
    }
}
