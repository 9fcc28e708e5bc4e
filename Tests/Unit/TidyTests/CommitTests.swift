import Foundation
import TestSupport
import Testing

/// `tools/lib/commit`, which names the commit in `--version`.
@Suite struct CommitTests {
    private let directory: TemporaryDirectory

    /// Copies the script into `project`, which is not a repository yet.
    init() throws {
        directory = try TemporaryDirectory()
        try shell("install -D '\(Repository.root.path)/tools/lib/commit' project/tools/lib/commit")
    }

    @discardableResult private func shell(_ command: String) throws -> String {
        let environment = ["GIT_CONFIG_GLOBAL": "/dev/null", "SOURCE_COMMIT": ""]
        let script = "cd '\(directory.path)' && \(command)"
        let result = try Program.run("sh", ["-c", script], environment: environment)
        try #require(result.status == 0, "\(command): \(result.errorText)")
        return result.text.trimmingCharacters(in: .newlines)
    }

    private func commitFiles(in path: String) throws -> String {
        try shell("cd \(path) && git init -q && git add . && git -c user.name=a -c user.email=a commit -qm a")
        return try shell("git -C \(path) rev-parse HEAD | cut -c 1-12")
    }

    @Test(arguments: ["echo >> project/tools/lib/commit", "touch project/new.swift"])
    func `a changed or added file marks the commit as modified`(change: String) throws {
        let commit = try commitFiles(in: "project")
        #expect(try shell("SOURCE_COMMIT=other project/tools/lib/commit") == commit)
        try shell(change)
        #expect(try shell("project/tools/lib/commit") == "\(commit)-modified")
    }

    @Test func `sources without history take no commit from a repository above them`() throws {
        _ = try commitFiles(in: ".")
        #expect(try shell("project/tools/lib/commit") == "unknown")
        #expect(try shell("SOURCE_COMMIT=abc123 project/tools/lib/commit") == "abc123")
    }

    @Test func `a commit that would not be plain text in Swift is refused`() throws {
        let errors = try shell("! SOURCE_COMMIT='a\"b' project/tools/lib/commit 2>&1")
        #expect(errors.contains("SOURCE_COMMIT may have only letters"))
    }
}
