import Foundation
import TestSupport
import Testing

/// A host for one monitor, whose `PATH` has only the stand-ins of Ceph's programs that a test installs.
struct BareHost {
    let harness: ClusterHarness
    var directory: String { harness.directory.path }
    private static let releaseNames = [
        "16": "pacific", "18": "reef", "19": "squid", "20": "tentacle", "21": "umbrella",
    ]

    init(fsid: String = UUID().uuidString.lowercased()) throws {
        harness = try ClusterHarness(
            in: TemporaryDirectory(), fsid: fsid, addresses: ["[v2:127.0.0.1:\(CephMonitor.freePort())]"])
    }

    /// Installs a daemon that only prints its version.
    func installCeph(_ version: String, daemon: String = "ceph-mon") throws {
        let name = Self.releaseNames[String(version.prefix(2))] ?? ""
        // A script that this process had open for writing could be busy in a concurrent test's child.
        let script = #"printf '#!/bin/sh\necho "%s"\n' "$1" > "$0"; chmod +x "$0""#
        try Program.run(
            "sh", ["-c", script, "\(directory)/\(daemon)", "ceph version \(version) (0) \(name) (stable)"])
    }

    /// Installs the lines of the `ceph` command that name its version.
    func installClient(_ version: String) throws {
        try "CEPH_GIT_NICE_VER = \"\(version)\"\nCEPH_RELEASE = \"\(version.prefix(2))\"\n"
            .write(toFile: "\(directory)/ceph", atomically: true, encoding: .utf8)
    }

    /// - Returns: the standard error output.
    @discardableResult
    func monitor(_ words: String...) throws -> String {
        let result = try result(of: words)
        try #require(result.status == 0, "\(result.errorText)")
        return result.errorText
    }

    func result(of words: [String]) throws -> ProgramResult {
        try Program.run(
            OwnCluster.executable, ["-c", harness.configuration, "-i", "a"] + words,
            environment: ["PATH": directory])
    }

    func value(of option: String) throws -> String {
        try result(of: ["--show-config-value", option]).text.trimmingCharacters(in: .newlines)
    }

    func monctl(_ words: String...) throws -> ProgramResult {
        try Program.run(Program.built("monctl"), ["-c", harness.configuration, "--timeout", "100"] + words)
    }

    func whileRunning<Result>(_ body: () throws -> Result) throws -> Result {
        let process = try harness.start([OwnCluster.executable], id: "a", environment: ["PATH": directory])
        defer { process.end() }
        try waitUntil("the monitor replies") { try monctl("fsid").status == 0 || !process.isRunning }
        return try body()
    }

    func dumpMonMap() throws -> String { try whileRunning { try monctl("mon", "dump").text } }
}
