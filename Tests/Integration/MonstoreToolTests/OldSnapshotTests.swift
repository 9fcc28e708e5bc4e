import Foundation
import TestSupport
import Testing

/// Backups of version 2 that commit 535f699 wrote (`Fixtures/compatibility`).
@Suite struct OldSnapshotTests {
    private let sample: OldSample

    init() throws { sample = try OldSample(commit: "535f699") }

    @Test func `The newest snapshot has every key and value that it had`() throws {
        #expect(try Tool.run("\(sample.path)/plain", "list-crc").text == sample.text(of: "plain.txt"))
    }

    @Test func `An encrypted snapshot has every key and value that it had`() throws {
        let result = try Tool.run(
            "\(sample.path)/sealed", "--archive-key", "\(sample.path)/sealed.key", "list-crc")
        #expect(try result.text == sample.text(of: "sealed.txt"))
    }

    @Test func `A time finds the earlier snapshot`() throws {
        let moment = try sample.text(of: "moment").trimmingCharacters(in: .newlines)
        #expect(
            try Tool.run("\(sample.path)/plain", "--at", moment, "list-crc").text
                == sample.text(of: "then.txt"))
    }
}
