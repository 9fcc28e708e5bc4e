import CephCluster
import CephEncoding
import Foundation
import TestSupport
import Testing

/// The release and the security settings of a cluster that is created without options.
@Suite struct NewClusterTests {
    private let harness: ClusterHarness
    private var directory: String { harness.directory.path }
    private static let releaseNames = ["16": "pacific", "18": "reef", "19": "squid", "20": "tentacle"]

    init() throws {
        harness = try ClusterHarness(
            in: TemporaryDirectory(), addresses: ["[v2:127.0.0.1:\(CephMonitor.freePort())]"])
    }

    /// The monitor's `PATH` has only what this function installs.
    private func installCeph(_ version: String) throws {
        let name = Self.releaseNames[String(version.prefix(2))] ?? ""
        // A script that this process had open for writing could be busy in a concurrent test's child.
        let script = #"printf '#!/bin/sh\necho "%s"\n' "$1" > "$0"; chmod +x "$0""#
        try Program.run(
            "sh", ["-c", script, "\(directory)/ceph-mon", "ceph version \(version) (0) \(name) (stable)"])
    }

    /// - Returns: the standard error output.
    @discardableResult
    private func monitor(_ words: String...) throws -> String {
        let result = try Program.run(
            OwnCluster.executable, ["-c", harness.configuration, "-i", "a"] + words,
            environment: ["PATH": directory])
        try #require(result.status == 0, "\(result.errorText)")
        return result.errorText
    }

    private func monctl(_ words: String...) throws -> ProgramResult {
        try Program.run(Program.built("monctl"), ["-c", harness.configuration, "--timeout", "100"] + words)
    }

    private func whileRunning<Result>(_ body: () throws -> Result) throws -> Result {
        let process = try harness.start([OwnCluster.executable], id: "a", environment: ["PATH": directory])
        defer { process.end() }
        try waitUntil("the monitor replies") { try monctl("fsid").status == 0 || !process.isRunning }
        return try body()
    }

    private func dumpMonMap() throws -> String { try whileRunning { try monctl("mon", "dump").text } }

    @Test func `without Ceph, a cluster has the newest release, only aes256k and no insecure reclaim`() throws
    {
        try monitor("--generate-keyring", harness.keyring)
        #expect(try monitor("--mkfs") == "")
        try whileRunning {
            let map = try monctl("mon", "dump").text
            #expect(map.contains("(tentacle)"))
            #expect(map.contains("auth_allowed_ciphers aes256k\n"))
            let option = "auth_allow_insecure_global_id_reclaim"
            #expect(try monctl("config", "get", "mon", option).text == "false\n")
            #expect(try monctl("tell", "mon.a", "config", "get", option).text.contains("false"))
        }
    }

    @Test(arguments: [
        ("16.2.15", "pacific", false), ("18.2.7", "reef", false), ("19.2.6", "squid", true),
        ("20.2.3", "tentacle", false),
    ])
    func `an older installed Ceph gets what it requires, and mkfs says so once`(
        version: String, release: String, hasAES256K: Bool
    ) throws {
        try installCeph(version)
        try monitor("--generate-keyring", harness.keyring)
        let note = try monitor("--mkfs")
        #expect(
            note.ranges(of: "starts at release \(release), because Ceph \(version) is installed").count == 1)
        #expect(note.contains("CVE-2025-30156") == !hasAES256K)
        try whileRunning {
            let map = try monctl("mon", "dump").text
            #expect(map.contains("(\(release))"))
            #expect(map.contains("auth_allowed_ciphers aes256k\n") == hasAES256K)
            #expect(try monctl("auth", "get-key", "client.admin").text.hasPrefix(hasAES256K ? "Ag" : "AQ"))
        }
    }

    @Test func `a keyring with aes keys gets that cipher, and nothing else is weakened`() throws {
        try monitor("--generate-keyring", harness.keyring, "--release", "pacific")
        #expect(try monitor("--mkfs").contains("because the given keyring has it"))
        try whileRunning {
            let map = try monctl("mon", "dump").text
            #expect(map.contains("auth_service_cipher aes256k\nauth_allowed_ciphers aes, aes256k\n"))
        }
    }

    @Test func `a Ceph that cannot read the keys does not weaken the cluster`() throws {
        try monitor("--generate-keyring", harness.keyring, "--release", "tentacle")
        try installCeph("18.2.7")
        try monitor("--mkfs")
        #expect(try dumpMonMap().contains("auth_allowed_ciphers aes256k\n"))
    }

    @Test func `the log names the way out when it refuses an aes key`() throws {
        try monitor("--generate-keyring", harness.keyring)
        try monitor("--generate-keyring", "\(directory)/old", "--release", "reef")
        try monitor("--mkfs")
        let refusal = try whileRunning { try monctl("-k", "\(directory)/old", "fsid") }
        #expect(refusal.status != 0)
        let log = try String(contentsOfFile: "\(directory)/mon.a.log", encoding: .utf8)
        #expect(log.contains(/refused .*client.admin.*--release/))
    }

    /// Injects the cluster's map as `monmaptool --create` would write it: without features.
    /// - Returns: the standard error output.
    private func injectMonMap(with ciphers: CipherSettings) throws -> String {
        let file = harness.directory.url.appending(path: "map")
        try monitor("--extract-monmap", file.path)
        var map = try MonMap.decode(from: .init(bytes: Data(contentsOf: file)))
        map.persistentFeatures = []
        map.minMonRelease = .pacific
        map.ciphers = ciphers
        try Data(CephEncoder.encode(map, level: .reef).readableBytesView).write(to: file)
        return try monitor("--inject-monmap", file.path)
    }

    @Test func `an injected monmap without cipher settings keeps the weak cipher shut out`() throws {
        try monitor("--generate-keyring", harness.keyring)
        try monitor("--mkfs")
        try whileRunning {}
        #expect(try injectMonMap(with: CipherSettings()).contains("the cluster keeps its own"))
        #expect(try dumpMonMap().contains("auth_allowed_ciphers aes256k\n"))
        #expect(try dumpMonMap().contains("min_mon_release 20"))
    }

    @Test func `an injected monmap that locks keys out gets a warning`() throws {
        try monitor("--generate-keyring", harness.keyring, "--release", "pacific")
        try monitor("--mkfs")
        try whileRunning {}
        #expect(try injectMonMap(with: .strict).contains("such as the aes key of client.admin"))
    }
}
