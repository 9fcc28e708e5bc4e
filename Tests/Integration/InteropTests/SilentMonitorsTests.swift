import NIOCore
import NIOPosix
import TestSupport
import Testing

/// After a timeout, `monctl` explains the state of each monitor. An operator must not wait for them one by one.
@Suite struct SilentMonitorsTests {
    @Test func `monctl diagnoses many silent and stopped monitors soon after its timeout`() async throws {
        var listeners: [any Channel] = []
        defer { for listener in listeners { listener.close(promise: nil) } }
        for _ in 0..<12 {
            let bootstrap = ServerBootstrap(group: DirectClient.group)
            listeners.append(try await bootstrap.bind(host: "127.0.0.1", port: 0).get())
        }
        let silent = listeners.compactMap(\.localAddress?.port).map { "v2:127.0.0.1:\($0)" }
        let stopped = "v2:127.0.0.1:\(try CephMonitor.freePort())"
        let folder = try TemporaryDirectory()
        let keyring = "\(folder.path)/keyring"
        try Program.run(Program.built("swift-ceph-mon"), ["--generate-keyring", keyring])

        let monitors = (silent + [stopped]).joined(separator: ",")
        let words = ["-c", "/dev/null", "-k", keyring, "-m", monitors, "--timeout", "1", "status"]
        // A silent monitor takes three seconds.
        let result = try Program.run(Program.built("monctl"), words, limit: 30)
        #expect(result.status == 1)
        for address in silent {
            #expect(result.errorText.contains("\(address)/0: accepts connections"), "\(result.errorText)")
        }
        #expect(result.errorText.contains("\(stopped)/0: connection refused"), "\(result.errorText)")
    }
}
