import Foundation
import TestSupport
import Testing

/// Runs the `monstore-tool` commands of docs/archive.md. Only paths and times are replaced, by those of the fixtures.
@Suite struct ArchivePageTests {
    @Test func `The commands of the page succeed`() throws {
        let temporary = try TemporaryFolder()
        defer { withExtendedLifetime(temporary) {} }
        let folder = temporary.path
        try #require(
            try Program.run(
                "tar", ["-xzf", "\(Fixtures.folder)/compatibility/archive-1.tar.gz", "-C", folder]
            ).status == 0)
        let moment = try String(contentsOfFile: "\(folder)/archive-1/moment", encoding: .utf8)
            .trimmingCharacters(in: .newlines)
        let replacements = [
            ("/var/lib/ceph-archive", "archive-1/plain"), ("/var/lib/ceph/mon/", ""),
            // The fixture's cluster had no OSDs.
            (" --osd-maps /var/lib/ceph/osd/*", ""), ("/root/passphrase", "archive-1/passphrase"),
            ("2026-12-22 14:05", moment), ("yesterday 18:00", moment), ("--at 2h", "--at 1s"),
        ]
        let page = try String(contentsOfFile: "\(Fixtures.folder)/../../docs/archive.md", encoding: .utf8)
        let commands = page.split(separator: "\n").filter {
            $0.hasPrefix("$ monstore-tool ") && !$0.contains(".pem")
        }
        #expect(commands.count >= 10)
        for command in commands {
            let words = replacements.reduce(String(command.dropFirst("$ monstore-tool ".count))) {
                $0.replacingOccurrences(of: $1.0, with: $1.1)
            }
            let result = try Program.run(
                "/bin/sh", ["-c", "cd \"$0\" && \"$1\" \(words)", folder, Tool.path])
            #expect(result.status == 0, "\(command): \(result.errorText)")
        }
    }
}
