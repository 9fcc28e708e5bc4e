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
        let result = try Program.run("sh", ["-c", script], environment: environment, limit: 600)
        try #require(result.status == 0, "\(command): \(result.errorText)")
        return result.text.trimmingCharacters(in: .newlines)
    }

    private func commitFiles(in path: String) throws -> String {
        try shell("cd \(path) && git init -q && git add . && git -c user.name=a -c user.email=a commit -qm a")
        return try shell("git -C \(path) rev-parse HEAD | cut -c 1-12")
    }

    @Test(arguments: ["echo >> project/tools/lib/commit", "install -D /dev/null project/Sources/New.swift"])
    func `a changed file or a new source marks the commit as modified`(change: String) throws {
        let commit = try commitFiles(in: "project")
        try shell("touch project/output")
        #expect(try shell("SOURCE_COMMIT=other project/tools/lib/commit") == commit)
        try shell(change)
        #expect(try shell("project/tools/lib/commit") == "\(commit)-modified")
    }

    @Test func `sources without history take no commit from a repository above them`() throws {
        _ = try commitFiles(in: ".")
        #expect(try shell("project/tools/lib/commit") == "unknown")
        #expect(try shell("SOURCE_COMMIT=abc123 project/tools/lib/commit") == "abc123")
    }

    /// SwiftPM plans the first builds, and reuses that plan for later ones.
    @Test(.tier(.slow)) func `an incremental build names the current commit`() throws {
        let manifest = """
            // swift-tools-version: 6.2
            import PackageDescription
            let plugin = Target.plugin(name: "Commit", capability: .buildTool(), path: "tools/lib/commit-plugin")
            let package = Package(name: "app", targets: [plugin, .executableTarget(name: "app", plugins: ["Commit"])])
            """
        try shell("cp -r '\(Repository.root.path)/tools/lib/commit-plugin' project/tools/lib")
        try shell("cd project && mkdir -p Sources/app && echo 'print(sourceCommit)' > Sources/app/main.swift")
        try shell("cd project && echo .build > .gitignore && echo '\(manifest)' > Package.swift")
        let commit = try commitFiles(in: "project")
        // The compiler compares modification times in whole seconds, and this package builds in less than one.
        let run = "cd project && sleep 1 && swift build >&2 && .build/debug/app"
        for _ in 0..<3 { #expect(try shell(run) == commit) }
        try shell("echo >> project/Sources/app/main.swift")
        #expect(try shell(run) == "\(commit)-modified")
        let next = try commitFiles(in: "project")
        #expect(try shell(run) == next)
    }

    @Test func `a commit that would not be plain text in Swift is refused`() throws {
        let errors = try shell("! SOURCE_COMMIT='a\"b' project/tools/lib/commit 2>&1")
        #expect(errors.contains("SOURCE_COMMIT may have only letters"))
    }
}
