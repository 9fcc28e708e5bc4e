import Foundation
import TestSupport
import Testing

/// Backups of version 2 that commit 535f699 wrote (`Fixtures/compatibility`).
@Suite struct OldSnapshotTests {
    private let directory: TemporaryDirectory
    private var sample: String { "\(directory.path)/535f699" }

    init() throws {
        directory = try TemporaryDirectory()
        let packed = "\(Fixtures.directory)/compatibility/535f699.tar.gz"
        let unpacked = try Program.run("tar", ["-xzf", packed, "-C", directory.path])
        try #require(unpacked.status == 0, "\(unpacked.errorText)")
    }

    private func text(of name: String) throws -> String {
        try String(contentsOfFile: "\(sample)/\(name)", encoding: .utf8)
    }

    @Test func `The newest snapshot has every key and value that it had`() throws {
        #expect(try Tool.run("\(sample)/plain", "list-crc").text == text(of: "plain.txt"))
    }

    @Test func `An encrypted snapshot has every key and value that it had`() throws {
        let result = try Tool.run("\(sample)/sealed", "--archive-key", "\(sample)/sealed.key", "list-crc")
        #expect(try result.text == text(of: "sealed.txt"))
    }

    @Test func `A time finds the earlier snapshot`() throws {
        let moment = try text(of: "moment").trimmingCharacters(in: .newlines)
        #expect(try Tool.run("\(sample)/plain", "--at", moment, "list-crc").text == text(of: "then.txt"))
    }
}
