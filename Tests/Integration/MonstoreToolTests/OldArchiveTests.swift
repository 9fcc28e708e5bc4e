import Foundation
import TestSupport
import Testing

/// Archives and a backup that commit 5a026e0 wrote (`Fixtures/compatibility`).
@Suite struct OldArchiveTests {
    private let directory: TemporaryDirectory
    private var sample: String { "\(directory.path)/5a026e0" }

    init() throws {
        directory = try TemporaryDirectory()
        let packed = "\(Fixtures.directory)/compatibility/5a026e0.tar.gz"
        let unpacked = try Program.run("tar", ["-xzf", packed, "-C", directory.path])
        try #require(unpacked.status == 0, "\(unpacked.errorText)")
    }

    private func text(of name: String) throws -> String {
        try String(contentsOfFile: "\(sample)/\(name)", encoding: .utf8)
    }

    private func checksums(of name: String, _ options: [String]) throws -> String {
        let result = try Program.run(
            Program.built("monstore-tool"), ["\(sample)/\(name)"] + options + ["list-crc"])
        #expect(result.status == 0 && result.errorText.isEmpty && !result.text.isEmpty, "\(result.errorText)")
        return result.text
    }

    @Test(arguments: [("backup", false), ("plain", false), ("empty", true), ("binary", true)])
    func `The newest state has every key and value that it had`(name: String, isEncrypted: Bool) throws {
        let options = isEncrypted ? ["--archive-key", "\(sample)/\(name).key"] : []
        #expect(try checksums(of: name, options) == text(of: "\(name).txt"))
    }

    @Test func `An earlier state has every key and value that it had`() throws {
        let moment = try text(of: "moment").trimmingCharacters(in: .newlines)
        #expect(try checksums(of: "plain", ["--at", moment]) == text(of: "then.txt"))
        #expect(try text(of: "then.txt") != text(of: "plain.txt"))
    }
}
