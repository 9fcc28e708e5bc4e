import CephAuth
import CephCluster
import CephEncoding
import Messenger
import NIOCore
import NIOPosix
import ToolAdvice

/// Waits until a newly started monitor replies to `status`, authenticated as `client.admin`.
struct StartupProbe {
    private let cluster: MonClientConfiguration

    init(from rescue: Rescue) {
        let admin = AuthEntityName(.client, "admin")
        var keyring = KeyRing([:])
        keyring.keys[admin] = rescue.authKeys.state.keys.secrets[admin]
        cluster = MonClientConfiguration(
            monitors: rescue.monMap.ranks.compactMap { rescue.monMap.monitors[$0]?.publicAddresses },
            name: admin, keyring: keyring)
    }

    func wait(seconds: Int64) throws {
        let group = MultiThreadedEventLoopGroup(numberOfThreads: 1)
        defer { group.shutdownGracefully { _ in } }
        let client = MonClient(group: group, configuration: cluster)
        let reply = group.next().makeFutureWithTask { try await client.command(#"{"prefix": "status"}"#) }
        let timeout = group.next().scheduleTask(in: .seconds(seconds)) {
            _ = group.next().makeFutureWithTask { await client.shutdown() }
        }
        defer { timeout.cancel() }
        do {
            _ = try reply.wait()
        } catch {
            throw ToolError(
                .unavailable,
                "the monitor was started, but did not reply within \(seconds) s (\(error)); see its log, and then follow the steps above"
            )
        }
    }
}
