import Foundation
import TestSupport
import Testing

/// An unpacked copy of the files that an earlier version wrote (`Fixtures/compatibility`).
struct OldSample {
    private let directory: TemporaryDirectory
    let path: String

    init(commit: String) throws {
        directory = try TemporaryDirectory()
        path = "\(directory.path)/\(commit)"
        let packed = "\(Fixtures.directory)/compatibility/\(commit).tar.gz"
        let unpacked = try Program.run("tar", ["-xzf", packed, "-C", directory.path])
        try #require(unpacked.status == 0, "\(unpacked.errorText)")
    }

    func text(of name: String) throws -> String {
        try String(contentsOfFile: "\(path)/\(name)", encoding: .utf8)
    }
}
