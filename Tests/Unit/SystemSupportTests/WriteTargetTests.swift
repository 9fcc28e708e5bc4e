import Glibc
import SystemSupport
import TestSupport
import Testing

@Suite struct WriteTargetTests {
    private let directory: TemporaryDirectory
    private let link: String
    private let file: String

    init() throws {
        directory = try TemporaryDirectory()
        link = "\(directory.path)/link"
        file = "\(directory.path)/file"
    }

    @Test(arguments: [false, true])
    func `a replacement through symlinks replaces their target`(exists: Bool) throws {
        if exists { try FileSystem.write("old".utf8, to: file, mode: 0o600) }
        try FileSystem.makeSymlink("\(link)2", to: file)
        try FileSystem.makeSymlink(link, to: "link2")
        try FileSystem.replace(link, with: "new".utf8)
        #expect(FileSystem.linkTarget(of: link) == "link2")
        #expect(FileSystem.text(of: file) == "new")
    }

    @Test func `a pipe is a stream, and is never replaced`() throws {
        try #require(mkfifo(file, 0o600) == 0)
        try FileSystem.makeSymlink(link, to: file)
        for path in [file, link] {
            #expect(try WriteTarget(path) == .stream)
            #expect(throws: SystemError.self) { try FileSystem.replace(path, with: [1]) }
            #expect(!FileSystem.isRegularFile(path))
        }
    }

    @Test func `an open descriptor is a stream, even if it names a regular file`() throws {
        let opened = try OpenFile(creating: file, mode: 0o600)
        try FileSystem.makeSymlink(link, to: "/proc/self/fd/\(opened.raw)")
        #expect(try WriteTarget(link) == .stream)
        try opened.close()
    }

    @Test func `a directory and a loop of symlinks are refused`() throws {
        try FileSystem.makeSymlink(link, to: "link")
        #expect(throws: SystemError.self) { try WriteTarget(link) }
        #expect(throws: SystemError.self) { try WriteTarget(directory.path) }
    }

    @Test(.enabled(if: geteuid() == 0, "only root can give a symlink away"))
    func `another user's symlink does not make root replace a file`() throws {
        try FileSystem.write("old".utf8, to: file, mode: 0o600)
        try FileSystem.makeSymlink(link, to: file)
        try #require(lchown(link, 64045, 64045) == 0)
        #expect(throws: SystemError.self) { try FileSystem.replace(link, with: [1]) }
        #expect(FileSystem.text(of: file) == "old")
    }
}
