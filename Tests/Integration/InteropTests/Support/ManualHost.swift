import Foundation
import TestSupport
import Testing

/// A host on which the commands of manual pages run with their printed paths, addresses and ports.
///
/// The host has its own mount, network and PID namespaces, and a Ceph cluster from `Scripts/manual-host/set-up`. `systemctl`,
/// `snap`, `docker`, `kubectl` and `ssh` are replaced by `Scripts/manual-host/stand-in`.
final class ManualHost {
    /// The working directory of all commands.
    let directory: TemporaryDirectory
    /// Replacements for text that cannot run as printed, such as times and placeholders.
    var substitutions: [String: String] = [:]
    /// The commands of the pages that have not run yet.
    private(set) var remaining: Set<ManualPage.Command>
    private let commands: [ManualPage.Command]
    private let namespaces = Process()
    private let environment: [String: String]

    init(pages: [String]) throws {
        commands = try pages.map(ManualPage.init).flatMap { $0.commands + $0.inlineCommands }
        remaining = Set(commands)
        directory = try TemporaryDirectory()
        let programs = URL(fileURLWithPath: Program.built("monctl")).deletingLastPathComponent().path
        environment = [
            "PATH": "/run/bin:\(programs):/usr/sbin:/usr/bin:/sbin:/bin",
            "SCRIPTS": "\(Repository.scripts)/manual-host", "CALLS": "\(directory.path)/calls",
        ]
        namespaces.executableURL = URL(fileURLWithPath: try #require(Program.installed("unshare")))
        // As process 1, bash reaps the daemons. When it is killed, the kernel kills them all.
        namespaces.arguments = [
            "--mount", "--net", "--pid", "--fork", "--kill-child", "--mount-proc", "bash", "-c",
            "touch \"$0/ready\"; sleep 1800; exit", directory.path,
        ]
        try namespaces.start()
        try waitUntil("the namespaces exist") {
            FileManager.default.fileExists(atPath: "\(directory.path)/ready")
        }
        try shell("\"$SCRIPTS/set-up\"")
    }

    deinit { if namespaces.isRunning { namespaces.crash() } }

    // MARK: Commands of the test

    private func attempt(_ script: String) throws -> ProgramResult {
        let links = "/proc/\(namespaces.processIdentifier)/ns"
        return try Program.run(
            "nsenter",
            ["--mount=\(links)/mnt", "--net=\(links)/net", "--pid=\(links)/pid_for_children", "env", "-i"]
                + environment.map { "\($0)=\($1)" }
                + ["bash", "-eo", "pipefail", "-c", "cd \"$0\"\n\(script)", directory.path], limit: 300)
    }

    /// Runs a script, and requires that it succeeds.
    /// - Returns: its standard output, followed by its standard error.
    @discardableResult
    func shell(_ script: String, sourceLocation: SourceLocation = #_sourceLocation) throws -> String {
        let result = try attempt(script)
        let output = result.text + result.errorText
        try #require(result.status == 0, "\(script)\n\(output)", sourceLocation: sourceLocation)
        return output
    }

    /// Repeats a script until it succeeds.
    func wait(for script: String) throws {
        var output = ""
        try waitUntil("this succeeds: \(script)\n\(output)") {
            let result = try attempt(script)
            output = result.text + result.errorText
            return result.status == 0
        }
    }

    /// Waits until a server returns a page with status 200, and checks its body.
    func expectPage(_ url: String, toContain text: String) throws {
        let program =
            "import sys, urllib.request as r; sys.stdout.buffer.write(r.urlopen(sys.argv[1]).read())"
        try wait(for: "python3 -c '\(program)' \(url) > response")
        #expect(try shell("cat response").contains(text), "\(url)")
    }

    // MARK: Commands of the pages

    /// Finds a command, and counts it as run.
    /// - Parameter fragment: the entire command, or a part that no other command has.
    func take(_ fragment: String) throws -> ManualPage.Command {
        let exact = commands.filter { $0.text == fragment }
        let found = exact.isEmpty ? commands.filter { $0.text.contains(fragment) } : exact
        try #require(Set(found.map(\.text)).count == 1, "'\(fragment)' matches \(found.map(\.text))")
        remaining.subtract(found)
        return found[0]
    }

    private func substituted(_ command: ManualPage.Command) -> String {
        substitutions.reduce(command.text) { $0.replacingOccurrences(of: $1.key, with: $1.value) }
    }

    /// Runs a command of the pages, requires that it succeeds, and checks its output.
    /// - Parameter answer: a line to type. The command then runs on a terminal.
    @discardableResult
    func run(
        _ fragment: String, typing answer: String? = nil, prints expected: String...,
        sourceLocation: SourceLocation = #_sourceLocation
    ) throws -> String {
        var script = substituted(try take(fragment))
        if let answer { script = "echo \(answer) | script --quiet --return --command '\(script)' /dev/null" }
        let output = try shell(script, sourceLocation: sourceLocation)
        for text in expected {
            #expect(output.contains(text), "\(script)\n\(output)", sourceLocation: sourceLocation)
        }
        return output
    }

    /// Runs a command that has no effect on this host, and checks that its stand-in was called.
    func runStandIn(_ fragment: String) throws {
        try run(fragment)
        let unquoted = try substituted(take(fragment)).filter { $0 != "'" }
        #expect(try shell("tail -n 1 calls") == unquoted + "\n")
    }

    /// Runs a command of the pages in the background during `body`, and requires that it does not exit by itself.
    /// Its output goes to the file `background.out`.
    func whileRunning(_ fragment: String, _ body: () throws -> Void) throws {
        let command = substituted(try take(fragment))
        try shell("\(command) > background.out 2>&1 & echo $! > /run/units/background")
        do {
            try body()
        } catch {
            Issue.record("\(command)\n\(try shell("cat background.out"))")
            throw error
        }
        try shell("systemctl stop background")
    }
}
