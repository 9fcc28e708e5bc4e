import Foundation
import TestSupport
import Testing

/// The power loss tests rely on this disk, and run beside tests that create mount namespaces.
@Suite(.enabled(if: LoopDisk.isPossible, "loop devices need root"))
struct LoopDiskTests {
    @Test func `only synced data survives, even if another mount namespace holds the file system`() throws {
        let scratch = try TemporaryDirectory()
        let directory = "\(scratch.path)/disk"
        try FileManager.default.createDirectory(atPath: directory, withIntermediateDirectories: false)
        let disk = try LoopDisk(replacing: directory)
        let holder = try startMountNamespace()
        defer { holder.crash() }
        let script = "cd \"$0\" && echo old > file && sync file . && echo new > file.new"
        try #require(try Program.run("sh", ["-c", script, directory]).status == 0)
        try disk.cutPower()
        try disk.restorePower()
        #expect(try String(contentsOfFile: "\(directory)/file", encoding: .utf8) == "old\n")
        #expect((try? String(contentsOfFile: "\(directory)/file.new", encoding: .utf8)) != "new\n")
        withExtendedLifetime((disk, scratch)) {}
    }

    /// Returns once the process has its own copy of all mounts.
    private func startMountNamespace() throws -> Process {
        let (process, output) = (Process(), Pipe())
        process.executableURL = URL(fileURLWithPath: try #require(Program.installed("unshare")))
        process.arguments = ["--mount", "sh", "-c", "echo ready; exec sleep 600"]
        process.standardOutput = output
        try process.start()
        try #require(output.fileHandleForReading.availableData == Data("ready\n".utf8))
        return process
    }
}
