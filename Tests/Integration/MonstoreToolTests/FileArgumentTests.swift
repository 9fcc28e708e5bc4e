import Foundation
import SystemSupport
import TestSupport
import Testing

/// Tests the commands that read a file from the command line.
@Suite struct FileArgumentTests {
    private let directory: TemporaryDirectory
    private let store: String

    init() throws {
        directory = try TemporaryDirectory()
        store = try SmallStore.copy(in: directory)
    }

    @Test func `A value is read from a pipe`() throws {
        let script = #"printf piped | "$0" "$1" set a b in /dev/stdin"#
        let result = try Program.run("/bin/sh", ["-c", script, Tool.path, store])
        #expect(result.status == 0, "\(result.errorText)")
        let copy = "\(directory.path)/copy"
        #expect(try Tool.run(store, "get", "a", "b", "out", copy).status == 0)
        #expect(try Program.run("cat", [copy]).text == "piped")
    }

    @Test func `A record is decoded from a pipe`() throws {
        let map = "\(directory.path)/monmap"
        #expect(try Tool.run(store, "get", "monmap", "--", "--out", map).status == 0)
        let script = #"cat "$1" | "$0" decode MonMap /dev/stdin"#
        let result = try Program.run("/bin/sh", ["-c", script, Tool.path, map])
        #expect(result.text.contains("062ada58-4365-4029-9b20-10746b4db03b"), "\(result.errorText)")
    }

    @Test func `A record is decoded from a socket`() throws {
        let map = "\(directory.path)/monmap"
        #expect(try Tool.run(store, "get", "monmap", "--", "--out", map).status == 0)
        var ends: [Int32] = [0, 0]
        try #require(socketpair(AF_UNIX, Int32(SOCK_STREAM.rawValue | SOCK_CLOEXEC.rawValue), 0, &ends) == 0)
        defer { for end in ends { close(end) } }
        let bytes = try FileSystem.contents(of: map)
        try #require(
            write(ends[0], bytes, bytes.count) == bytes.count && shutdown(ends[0], Int32(SHUT_WR)) == 0)
        var tool = Spawn([Tool.path, "decode", "MonMap", "-"])
        tool.redirections = [.duplicate(0, of: ends[1]), .write(1, to: "/dev/null")]
        #expect(try Spawn.wait(for: tool.start()) == 0)
    }

    @Test(arguments: [
        ["set", "a", "b", "in"], ["rebuild", "--keyring"], ["rebuild", "--monmap"], ["rebuild", "--conf"],
        ["rewrite-crush", "--crush"],
    ])
    func `An unreadable file is reported with the real cause`(_ command: [String]) throws {
        let result = try Program.run(Tool.path, [store] + command + [directory.path])
        #expect(result.status == 74)
        #expect(result.errorText.contains("\(directory.path): Is a directory"), "\(result.errorText)")
    }

    @Test func `Input that never ends is refused`() throws {
        let result = try Tool.run(store, "set", "a", "b", "in", "/dev/zero")
        #expect(result.status == 74)
        #expect(result.errorText.contains("/dev/zero: File too large"), "\(result.errorText)")
    }
}
