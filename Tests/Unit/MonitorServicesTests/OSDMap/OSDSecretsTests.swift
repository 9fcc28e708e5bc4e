import CephEncoding
import Testing

@testable import CephCommands
@testable import MonitorServices

struct OSDSecretsTests {
    @Test func `a name with different capitalization is rejected, since the OSD would have no key`() throws {
        #expect(throws: CommandError(.invalid, "'CEPHX_SECRET' must be in lower case: cephx_secret")) {
            try OSDSecrets(["CEPHX_SECRET": "x"], osd: 1, uuid: .zero)
        }
        let secrets = try OSDSecrets(["cephx_secret": "x", "crush_device_class": "ssd"], osd: 1, uuid: .zero)
        #expect(secrets.cephx == "x")
    }
}
