import Foundation
import TestSupport
import Testing

/// A killed command leaves a spool, whose transactions are in the opposite order of an undo trace.
@Suite struct UndoSpoolTests {
    private let folder: TemporaryDirectory
    private let store: String

    init() throws {
        folder = try TemporaryDirectory()
        store = try SmallStore.copy(in: folder)
    }

    private func contents(of name: String) throws -> Data {
        try Data(contentsOf: URL(filePath: "\(store)/\(name)"))
    }

    private func replay(_ bytes: Data, named name: String) throws -> ProgramResult {
        try bytes.write(to: URL(filePath: "\(folder.path)/\(name)"))
        return try Tool.run(store, "replay-trace", "\(folder.path)/\(name)", "--no-undo")
    }

    /// Changes one key twice, and returns the two undo traces, oldest first.
    private func changeOneKeyTwice() throws -> [Data] {
        try [1, 2].map { number in
            try #require(try Tool.run(store, "set", "test", "key", "ver", "\(number)").status == 0)
            return try contents(of: "undo-\(number).trace")
        }
    }

    @Test(arguments: ["undo-2.trace.part", "renamed"])
    func `A command that was killed while it rewrote the same keys can be undone`(name: String) throws {
        try #require(try Tool.run(store, "rm-prefix", "auth").status == 0)
        let before = try Tool.run(store, "list-crc").text
        let process = Process()
        process.executableURL = URL(filePath: Tool.path)
        process.arguments = [store, "replay-trace", "\(store)/undo-1.trace", "--num-replays", "1000000"]
        process.standardError = FileHandle.nullDevice
        try process.start()
        let (wanted, deadline) = (3 * (try contents(of: "undo-1.trace").count), Date() + 60)
        while (try? contents(of: "undo-2.trace.part").count) ?? 0 < wanted, Date() < deadline { usleep(2000) }
        process.crash()
        try #require(try Tool.run(store, "list-crc").text != before)

        let undo = try replay(contents(of: "undo-2.trace.part"), named: name)
        #expect(undo.status == 0, "\(undo.errorText)")
        #expect(try Tool.run(store, "list-crc").text == before)
    }

    @Test(arguments: [0, 3, 20])
    func `A spool without a header is replayed backwards, without its incomplete end`(torn: Int) throws {
        let before = try Tool.run(store, "list-crc").text
        let traces = try changeOneKeyTwice()
        let undo = try replay(traces[0] + traces[1] + traces[1].prefix(torn), named: "undo-1.trace.part")
        #expect(undo.status == 0, "\(undo.errorText)")
        #expect(undo.errorText.contains("Ignoring the incomplete transaction") == (torn > 0))
        #expect(try Tool.run(store, "list-crc").text == before)
    }

    /// The offsets are those of the length's highest byte and of a key.
    @Test(arguments: [5, 20])
    func `A corrupt spool is an error, and changes nothing`(offset: Int) throws {
        let traces = try changeOneKeyTwice()
        let before = try Tool.run(store, "list-crc").text
        var spool = traces[0] + traces[1]
        spool[offset] ^= 4
        #expect(try replay(spool, named: "undo-1.trace.part").status == 65)
        #expect(try Tool.run(store, "list-crc").text == before)
    }
}
