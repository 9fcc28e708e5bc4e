import CephAuth
import CephCluster
import CephEncoding
import Foundation
import TestSupport
import Testing

@testable import Messenger

/// Every file here names its monitors, because a client would otherwise query DNS.
@Suite struct ClientFileTests {
    private static let key = "AQD8hAFrSx3pOhAAS0fXSdbCvbx+r+dCE2FnYA=="
    private let directory: TemporaryDirectory

    // A keyring counts as exposed only if others can reach it, and TMPDIR may be private.
    init() throws { directory = try TemporaryDirectory(in: "/tmp") }

    private func read(_ lines: String..., keyring: String? = nil) throws -> MonClientConfiguration {
        let path = "\(directory.path)/ceph.conf"
        try (["[global]", "keyring = ring"] + lines + [""]).joined(separator: "\n")
            .write(toFile: path, atomically: false, encoding: .utf8)
        try keyring?.write(toFile: "\(directory.path)/ring", atomically: false, encoding: .utf8)
        return try MonClientConfiguration(file: path)
    }

    @Test func `the sections of monitors count only without mon_host`() throws {
        let (key, section) = ("key = \(Self.key)", "[mon.a]\nmon_addr = v2:127.0.0.2:3300")
        #expect(try read(key, section).monitors.map(\.description) == ["v2:127.0.0.2:3300/0"])
        let both = try read(key, "mon_host = v2:127.0.0.1:3300", section)
        #expect(both.monitors.map(\.description) == ["v2:127.0.0.1:3300/0"])
    }

    @Test(arguments: [("cephx", nil), ("cephx, none", true), ("none", false)] as [(String, Bool?)])
    func `a keyring may be missing only if the client may do without cephx`(methods: String, isMissed: Bool?)
    {
        let configuration = try? read("mon_host = 127.0.0.1", "auth_client_required = \(methods)")
        #expect(configuration.map { $0.missingKeyring != nil } == isMissed)
        #expect(configuration?.policy.clientMethods ?? [AuthMethod.none] == [AuthMethod.none])
    }

    @Test func `a keyring must have the user's key`() {
        let error = #expect(throws: ClusterFileError.self) {
            try read("mon_host = 127.0.0.1", keyring: "[client.other]\nkey = \(Self.key)\n")
        }
        #expect(error?.description.contains("has no key for client.admin") == true)
    }

    @Test func `an exposed key of the monitors is reported once`() throws {
        let keyring = "[client.admin]\nkey = \(Self.key)\n[mon.]\nkey = \(Self.key)\n"
        var configuration = try read("mon_host = 127.0.0.1", keyring: keyring)
        try Program.run("chmod", ["-R", "a+rX", directory.path])
        for _ in 0..<2 { try configuration.reloadKeyring() }
        #expect(configuration.warnings.count { $0.contains("every user can read the mon. key") } == 1)
    }

    @Test func `a keyring on the command line is used instead of the file's key`() throws {
        _ = try read("mon_host = 127.0.0.1", "key = \(Self.key)")
        #expect(throws: ClusterFileError.self) {
            try MonClientConfiguration(
                file: "\(directory.path)/ceph.conf", overrides: [("keyring", "absent")])
        }
    }

    @Test func `a key is read from keyfile, unless it is given itself`() throws {
        try (Self.key + "\n").write(toFile: "\(directory.path)/key", atomically: false, encoding: .utf8)
        let given = try read("mon_host = 127.0.0.1", "key = \(Self.key)", "keyfile = absent")
        let fromFile = try read("mon_host = 127.0.0.1", "keyfile = \(directory.path)/key")
        for configuration in [given, fromFile] {
            #expect(configuration.keyring.keys[TestKeys.admin]?.key == CryptoKey(base64: Self.key))
        }
    }
}
