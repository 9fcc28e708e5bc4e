import CephCluster
import CephCommon
import CephEncoding
import Foundation
import NIOCore
import TestSupport
import Testing

/// The release and the security settings of a cluster that is created without options.
@Suite struct NewClusterTests {
    private let host: BareHost
    private var harness: ClusterHarness { host.harness }
    private var directory: String { host.directory }

    init() throws { host = try BareHost() }

    @Test func `without Ceph, a cluster has release 20.2, only aes256k and no insecure reclaim`() throws {
        try host.monitor("--generate-keyring", harness.keyring)
        #expect(try host.monitor("--mkfs") == "")
        try host.whileRunning {
            let map = try host.monctl("mon", "dump").text
            #expect(map.contains("(tentacle)"))
            #expect(map.contains("auth_allowed_ciphers aes256k\n"))
            let option = "auth_allow_insecure_global_id_reclaim"
            #expect(try host.monctl("config", "get", "mon", option).text == "false\n")
            #expect(try host.monctl("tell", "mon.a", "config", "get", option).text.contains("false"))
        }
    }

    @Test(arguments: [
        ("16.2.15", "pacific", false), ("18.2.7", "reef", false), ("19.2.6", "squid", true),
        ("20.2.3", "tentacle", false),
    ])
    func `an older installed Ceph gets what it requires, and mkfs says so once`(
        version: String, release: String, hasAES256K: Bool
    ) throws {
        try host.installCeph(version)
        try host.monitor("--generate-keyring", harness.keyring)
        let note = try host.monitor("--mkfs")
        #expect(
            note.ranges(of: "starts at release \(release), because Ceph \(version) is installed").count == 1)
        #expect(note.contains("CVE-2025-30156") == !hasAES256K)
        try host.whileRunning {
            let map = try host.monctl("mon", "dump").text
            #expect(map.contains("(\(release))"))
            #expect(map.contains("auth_allowed_ciphers aes256k\n") == hasAES256K)
            #expect(
                try host.monctl("auth", "get-key", "client.admin").text.hasPrefix(hasAES256K ? "Ag" : "AQ"))
        }
    }

    @Test(arguments: ["16.2.15", "18.2.7", "20.2.3"])
    func `an old client does not weaken the cluster, and the operator is sent to monctl`(version: String)
        throws
    {
        try host.installClient(version)
        #expect(try host.monitor("--generate-keyring", harness.keyring).contains("use monctl"))
        #expect(try host.monitor("--mkfs").contains("ceph command is \(version)"))
        let map = try host.dumpMonMap()
        #expect(map.contains("(tentacle)"))
        #expect(map.contains("auth_allowed_ciphers aes256k\n"))
    }

    @Test func `an OSD on a host without ceph-mon gets the release that it requires`() throws {
        try host.installCeph("18.2.7", daemon: "ceph-osd")
        try host.monitor("--generate-keyring", harness.keyring)
        #expect(
            try host.monitor("--mkfs").contains("starts at release reef, because Ceph 18.2.7 is installed"))
    }

    @Test func `a keyring with aes keys gets that cipher, and nothing else is weakened`() throws {
        try host.monitor("--generate-keyring", harness.keyring, "--release", "pacific")
        #expect(try host.monitor("--mkfs").contains("because the given keyring has it"))
        try host.whileRunning {
            let map = try host.monctl("mon", "dump").text
            #expect(map.contains("auth_service_cipher aes256k\nauth_allowed_ciphers aes, aes256k\n"))
        }
    }

    @Test func `a Ceph that cannot read the keys does not weaken the cluster`() throws {
        try host.monitor("--generate-keyring", harness.keyring, "--release", "tentacle")
        try host.installCeph("18.2.7")
        try host.monitor("--mkfs")
        #expect(try host.dumpMonMap().contains("auth_allowed_ciphers aes256k\n"))
    }

    @Test func `the log names the way out when it refuses an aes key`() throws {
        try host.monitor("--generate-keyring", harness.keyring)
        try host.monitor("--generate-keyring", "\(directory)/old", "--release", "reef")
        try host.monitor("--mkfs")
        let refusal = try host.whileRunning { try host.monctl("-k", "\(directory)/old", "fsid") }
        #expect(refusal.status != 0)
        let log = try String(contentsOfFile: "\(directory)/mon.a.log", encoding: .utf8)
        #expect(log.contains(/refused .*client.admin.*--release/))
    }

    /// Injects the cluster's map as `monmaptool --create` would write it: without features.
    /// - Returns: the standard error output.
    private func injectMonMap(with ciphers: CipherSettings) throws -> String {
        let file = harness.directory.url.appending(path: "map")
        try host.monitor("--extract-monmap", file.path)
        var map = try MonMap.decode(from: .init(bytes: Data(contentsOf: file)))
        map.persistentFeatures = []
        map.created = UTime(seconds: 1)
        map.minMonRelease = .pacific
        map.ciphers = ciphers
        try Data(CephEncoder.encode(map, level: .reef).readableBytesView).write(to: file)
        return try host.monitor("--inject-monmap", file.path)
    }

    @Test func `an injected monmap without cipher settings keeps the weak cipher shut out`() throws {
        try host.monitor("--generate-keyring", harness.keyring)
        try host.monitor("--mkfs")
        try host.whileRunning {}
        #expect(try injectMonMap(with: CipherSettings()).contains("the cluster keeps its own"))
        #expect(try host.dumpMonMap().contains("auth_allowed_ciphers aes256k\n"))
        #expect(try host.dumpMonMap().contains("min_mon_release 20"))
    }

    @Test func `an injected monmap keeps the cluster's time of creation`() throws {
        try host.monitor("--generate-keyring", harness.keyring)
        try host.monitor("--mkfs")
        let created = try #require(try host.dumpMonMap().firstMatch(of: /created .*/)).output
        _ = try injectMonMap(with: .strict)
        #expect(try host.dumpMonMap().contains(created))
    }

    @Test func `an injected monmap that locks keys out gets a warning`() throws {
        try host.monitor("--generate-keyring", harness.keyring, "--release", "pacific")
        try host.monitor("--mkfs")
        try host.whileRunning {}
        #expect(try injectMonMap(with: .strict).contains("such as the aes key of client.admin"))
    }
}
