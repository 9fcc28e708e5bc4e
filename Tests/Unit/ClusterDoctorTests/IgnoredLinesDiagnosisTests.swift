import Foundation
import TestSupport
import Testing

@testable import ClusterDoctor

struct IgnoredLinesDiagnosisTests {
    @Test func `the doctor names the lines of the configuration that have no effect`() async throws {
        let directory = try TemporaryDirectory()
        defer { withExtendedLifetime(directory) {} }
        let path = "\(directory.path)/ceph.conf"
        let text = """
            [global]
            fsid = 3d0c5f0e-7b1a-4c55-9a41-6e2f8d9b7c10
            mon_host = v2:127.0.0.1:1
            mon_data = \(directory.path)/$name
            keyring = \(directory.path)/keyring
            [Mon]
            auth_service_required = none

            """
        try text.write(toFile: path, atomically: false, encoding: .utf8)
        let host = try await HostFacts(file: path, name: "client.admin", cluster: "ceph", overrides: []) {
            _ in []
        }
        let diagnosis = MonitorDiagnosis([], host, login: .untested("no monitor runs"))
        #expect(diagnosis.text.contains("Note: \(path): line 7: 'auth_service_required' has no effect"))
    }
}
