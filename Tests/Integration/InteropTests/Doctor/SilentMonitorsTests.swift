import Foundation
import Glibc
import NIOCore
import NIOPosix
import TestSupport
import Testing

/// After a timeout, `monctl` explains the state of each monitor. An operator must not wait for them one by one.
@Suite(.tier(.ceph)) struct SilentMonitorsTests {
    /// Runs `monctl status` with a new key until it times out.
    private func status(monitors: [String]) throws -> ProgramResult {
        let directory = try TemporaryDirectory()
        let keyring = "\(directory.path)/keyring"
        try Program.run(Program.built("swift-ceph-mon"), ["--generate-keyring", keyring])
        let options = [
            "-c", "/dev/null", "-k", keyring, "-m", monitors.joined(separator: ","), "--timeout", "1",
        ]
        let result = try Program.run(Program.built("monctl"), options + ["status"], limit: 30)
        #expect(result.status == 1)
        return withExtendedLifetime(directory) { result }
    }

    @Test func `a port that closes connections at once is reachable, and is listed once`() async throws {
        var listeners: [any Channel] = []
        defer { for listener in listeners { listener.close(promise: nil) } }
        // Whether the listener or monctl closes first is a race, so there are several. Half of them send a reset.
        for number in 0..<8 {
            let bootstrap = ServerBootstrap(group: DirectClient.group).childChannelInitializer { channel in
                guard number < 4, let socket = channel as? any SocketOptionProvider else {
                    return channel.close()
                }
                return socket.setSoLinger(linger(l_onoff: 1, l_linger: 0)).flatMap { channel.close() }
            }
            listeners.append(try await bootstrap.bind(host: "127.0.0.1", port: 0).get())
        }
        let addresses = listeners.compactMap(\.localAddress?.port).map { "127.0.0.1:\($0)" }
        let lines = try status(monitors: addresses).errorText.split(separator: "\n")
        for address in addresses {
            #expect(
                lines.filter { $0.contains("\(address)/") } == [
                    "  v2:\(address)/0: accepts connections; its state is unknown"
                ])
        }
    }

    @Test func `monctl diagnoses many silent and stopped monitors soon after its timeout`() async throws {
        var listeners: [any Channel] = []
        defer { for listener in listeners { listener.close(promise: nil) } }
        for _ in 0..<12 {
            let bootstrap = ServerBootstrap(group: DirectClient.group)
            listeners.append(try await bootstrap.bind(host: "127.0.0.1", port: 0).get())
        }
        let silent = listeners.compactMap(\.localAddress?.port).map { "v2:127.0.0.1:\($0)" }
        let stopped = "v2:127.0.0.1:\(try CephMonitor.freePort())"
        // A silent monitor takes three seconds.
        let result = try status(monitors: silent + [stopped])
        for address in silent {
            #expect(result.errorText.contains("\(address)/0: does not respond"), "\(result.errorText)")
        }
        #expect(result.errorText.contains("\(stopped)/0: is not running"), "\(result.errorText)")
        // Only doctor looks for data directories.
        #expect(!result.errorText.contains("data directory"), "\(result.errorText)")
    }

    @Test func `doctor says that it could not look for a store, instead of calling it missing`() throws {
        let directory = try TemporaryDirectory()
        let (parent, conf) = ("\(directory.path)/mon", "\(directory.path)/ceph.conf")
        // Root may list any directory, but not a file.
        try "".write(toFile: parent, atomically: true, encoding: .utf8)
        try "[global]\nmon_host = 127.0.0.1:\(try CephMonitor.freePort())\nmon_data = \(parent)/$name\n"
            .write(toFile: conf, atomically: true, encoding: .utf8)
        let result = try Program.run(Program.built("monctl"), ["-c", conf, "doctor"], limit: 30)
        #expect(result.status == 2 && result.text.contains("cannot list \(parent)"), "\(result.text)")
    }
}
