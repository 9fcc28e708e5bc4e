import Foundation
import TestSupport
import Testing

/// Archives and a backup that commit 5a026e0 wrote (`Fixtures/compatibility`).
@Suite struct OldArchiveTests {
    private let sample: OldSample

    init() throws { sample = try OldSample(commit: "5a026e0") }

    private func checksums(of name: String, _ options: [String]) throws -> String {
        let result = try Program.run(
            Program.built("monstore-tool"), ["\(sample.path)/\(name)"] + options + ["list-crc"])
        #expect(result.status == 0 && result.errorText.isEmpty && !result.text.isEmpty, "\(result.errorText)")
        return result.text
    }

    @Test(arguments: [("backup", false), ("plain", false), ("empty", true), ("binary", true)])
    func `The newest state has every key and value that it had`(name: String, isEncrypted: Bool) throws {
        let options = isEncrypted ? ["--archive-key", "\(sample.path)/\(name).key"] : []
        #expect(try checksums(of: name, options) == sample.text(of: "\(name).txt"))
    }

    @Test func `An earlier state has every key and value that it had`() throws {
        let moment = try sample.text(of: "moment").trimmingCharacters(in: .newlines)
        #expect(try checksums(of: "plain", ["--at", moment]) == sample.text(of: "then.txt"))
        #expect(try sample.text(of: "then.txt") != sample.text(of: "plain.txt"))
    }
}
