import Foundation
import TestSupport
import Testing

@Suite struct UndoTraceTests {
    private let directory: TemporaryDirectory
    private let store: String

    init() throws {
        directory = try TemporaryDirectory()
        store = try SmallStore.copy(in: directory)
    }

    private func contents(of name: String) throws -> Data {
        try Data(contentsOf: URL(filePath: "\(store)/\(name)"))
    }

    @Test func `Only the owner can read an undo trace`() throws {
        try #require(try Tool.run(store, "rm-prefix", "auth").status == 0)
        let attributes = try FileManager.default.attributesOfItem(atPath: "\(store)/undo-1.trace")
        #expect(attributes[.posixPermissions] as? Int == 0o600)
    }

    @Test func `Removing a prefix holds only a few large values at once, and can be undone`() throws {
        try Tool.run(store, "set", "a", "small", "ver", "1", "--no-undo")
        let value = "\(directory.path)/value"
        try Data(repeating: 7, count: 3 << 20).write(to: URL(filePath: value))
        for key in 0..<6 { try Tool.run(store, "set", "a", "\(key)", "in", value, "--no-undo") }
        let before = try Tool.run(store, "list-crc").text
        try #require(try Tool.run(store, "rm-prefix", "a").status == 0)
        #expect(try Tool.run(store, "list", "a").text == "")

        // The trace has a transaction for each batch. Each begins with a version, a compat version and its length.
        var rest = try contents(of: "undo-1.trace")[...]
        while !rest.isEmpty {
            let length = Int(rest.withUnsafeBytes { $0.loadUnaligned(fromByteOffset: 2, as: UInt32.self) })
            #expect(length < 8 << 20)
            rest = rest.dropFirst(6 + length)
        }
        #expect(try Tool.run(store, "replay-trace", "\(store)/undo-1.trace", "--no-undo").status == 0)
        #expect(try Tool.run(store, "list-crc").text == before)
    }

    @Test func `A command that fails partway can be undone`() throws {
        try #require(try Tool.run(store, "rm-prefix", "auth").status == 0)
        let trace = try contents(of: "undo-1.trace")
        let truncated = "\(directory.path)/truncated"
        try (trace + trace.prefix(20)).write(to: URL(filePath: truncated))
        let before = try Tool.run(store, "list-crc").text

        let failed = try Tool.run(store, "replay-trace", truncated)
        #expect(failed.status == 65)
        #expect(failed.errorText.contains("replay-trace \(store)/undo-2.trace"))
        try #require(try Tool.run(store, "list-crc").text != before)
        #expect(try Tool.run(store, "replay-trace", "\(store)/undo-2.trace", "--no-undo").status == 0)
        #expect(try Tool.run(store, "list-crc").text == before)
    }

    @Test func `A corrupt undo trace is an error, and its values are not written`() throws {
        try #require(try Tool.run(store, "rm-prefix", "auth").status == 0)
        let trace = try contents(of: "undo-1.trace")
        let before = try Tool.run(store, "list-crc").text
        let corrupt = "\(directory.path)/corrupt"
        // The version, a value, and the checksum itself.
        for offset in [0, trace.count / 2, trace.count - 1] {
            var bytes = trace
            bytes[offset] ^= 4
            try bytes.write(to: URL(filePath: corrupt))
            let replay = try Tool.run(store, "replay-trace", corrupt)
            #expect(replay.status == 65 && replay.errorText.contains("wrong checksum"), "byte \(offset)")
        }
        #expect(try Tool.run(store, "list-crc").text == before)
    }

    @Test func `A command that fails before its first change leaves no file`() throws {
        #expect(try Tool.run(store, "replay-trace", "\(directory.path)/missing").status != 0)
        #expect(
            try FileManager.default.contentsOfDirectory(atPath: store).filter { $0.hasPrefix("undo") } == [])
    }

    @Test func `The old values that a killed command left are not overwritten`() throws {
        let left = Data("old values".utf8)
        try left.write(to: URL(filePath: "\(store)/undo-1.trace.part"))
        let result = try Tool.run(store, "rm-prefix", "auth")
        #expect(result.errorText.contains("undo-2.trace"))
        #expect(try Tool.run(store, "rm-prefix", "logm", "--undo-file", "\(store)/undo-1.trace").status == 0)
        #expect(try contents(of: "undo-1.trace.part") == left)
    }

    // MARK: Spools, which killed commands leave, oldest transaction first

    private func replay(_ bytes: Data, named name: String) throws -> ProgramResult {
        try bytes.write(to: URL(filePath: "\(directory.path)/\(name)"))
        return try Tool.run(store, "replay-trace", "\(directory.path)/\(name)", "--no-undo")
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
        let wanted = 3 * (try contents(of: "undo-1.trace").count)
        try waitUntil("the undo trace has grown", every: 0.002) {
            (try? contents(of: "undo-2.trace.part").count) ?? 0 >= wanted
        }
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
