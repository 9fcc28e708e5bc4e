import CephAuth
import CephCluster
import CephEncoding
import TestSupport
import Testing

@testable import Messenger

/// The files and DNS records from which a client learns its monitors and its key.
@Suite struct ClientSetupTests {
    /// An empty `mon_dns_srv_name` keeps the client from querying DNS.
    private func configuration(file: String?, monitors: String) throws -> MonClientConfiguration {
        try MonClientConfiguration(
            file: file,
            overrides: [("mon_dns_srv_name", ""), ("mon_host", monitors), ("auth_client_required", "none")])
    }

    @Test func `a configuration without monitors is rejected`() {
        let error = #expect(throws: ClusterFileError.self) { try configuration(file: nil, monitors: "") }
        #expect(error?.description.hasPrefix("the command line names no monitor") == true)
    }

    @Test func `the configuration file must be a regular file or the null device`() throws {
        #expect(try configuration(file: "/dev/null", monitors: "127.0.0.1").monitors.count == 1)
        let directory = try TemporaryDirectory()
        let error = #expect(throws: ClusterFileError.self) {
            try configuration(file: directory.path, monitors: "127.0.0.1")
        }
        #expect(error?.description == "cannot read \(directory.path): not a regular file")
    }

    @Test func `a keyring is exposed only if it has the monitors' key and others can read its file`() throws {
        let directory = try TemporaryDirectory()
        let monitors = KeyRing([AuthEntityName(.mon): EntityAuth()])
        #expect(monitors.exposureWarning(forFile: "\(directory.path)/absent") == nil)
        #expect(KeyRing([TestKeys.admin: EntityAuth()]).exposureWarning(forFile: "/dev/null") == nil)
    }

    @Test(arguments: [(63, true), (64, false), (191, false)] as [(UInt8, Bool)])
    func `a label in a DNS record has at most 63 bytes`(length: UInt8, isValid: Bool) {
        let label = String(repeating: "a", count: Int(length))
        let header: [UInt8] = [0, 1, 0x81, 0x80, 0, 0, 0, 1, 0, 0, 0, 0]
        let data: [UInt8] = [0, 10, 0, 5, 0x0c, 0xe4, length] + Array(label.utf8) + [0]
        let record: [UInt8] = [0, 0, 33, 0, 1, 0, 0, 0, 60, 0, UInt8(data.count)]
        #expect(ServiceRecords(header + record + data).sorted.map(\.host) == (isValid ? [label] : []))
    }
}
