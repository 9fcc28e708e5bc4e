import CephCluster
import CephEncoding
import CephMessages
import CephPlacement
import NIOCore
import TestClusters
import Testing

@testable import CephCommands
@testable import MonitorServices

@Suite struct ConcurrentKeyChangeTests {
    private let cluster: OSDCluster
    private var monitor: StubMonitor { cluster.monitor }

    init() throws { cluster = try OSDCluster(osds: 0, release: .tentacle) }

    /// ceph-mon's `auth rotate` reads only the committed keys, and would bring the removed key back.
    @Test(arguments: ["auth rotate", "auth get-or-create-pending", "auth add"])
    func `a command on a key sees the removal that is not committed yet`(_ command: String) throws {
        try monitor.run("auth add", ["entity": "client.x"])
        var codes: [Int32] = []
        monitor.turn {
            for prefix in ["auth rm", command] {
                monitor.execute(
                    CommandArguments(prefix: prefix, ["entity": "client.x"]), session: cluster.client()
                ) { codes.append($0.code) }
            }
        }
        try cluster.environment.advance(by: .seconds(5))
        let isAdded = command == "auth add"
        #expect(codes == [0, isAdded ? 0 : -2])
        #expect(try (monitor.refusal("auth get", ["entity": "client.x"]) == nil) == isAdded)
    }

    @Test func `a keyring that is parsed in the background is imported`() throws {
        let comments = String(repeating: "# " + String(repeating: "x", count: 1022) + "\n", count: 256)
        let keyring = "[client.x]\nkey = AQD8hAFrSx3pOhAAS0fXSdbCvbx+r+dCE2FnYA==\ncaps mon = \"allow r\"\n"
        #expect(try monitor.ask("auth import", input: ByteBuffer(string: comments + keyring)).code == 0)
        try monitor.run("auth get", ["entity": "client.x"])
    }
}
