import CephAuth
import CephEncoding
import CephTypes
import Messenger
import NIOCore
import NIOPosix
import StoreAnalysis

/// Asks a monitor that was just started for the cluster's status, with the administrator's key.
struct FirstAnswer {
    private let cluster: MonClientConfiguration

    init(from rescue: Rescue) {
        let administrator = AuthEntityName(.client, "admin")
        var keyring = KeyRing([:])
        keyring.keys[administrator] = rescue.authKeys.state.keys.secrets[administrator]
        cluster = MonClientConfiguration(
            monitors: rescue.monMap.ranks.compactMap { rescue.monMap.monitors[$0]?.publicAddresses },
            name: administrator, keyring: keyring)
    }

    /// - Returns: what `ceph -s` would print.
    func wait(seconds: Int64) throws -> String {
        let group = MultiThreadedEventLoopGroup(numberOfThreads: 1)
        defer { group.shutdownGracefully { _ in } }
        let client = MonClient(group: group, configuration: cluster)
        let answer = group.next().makeFutureWithTask { try await client.command(#"{"prefix": "status"}"#) }
        let limit = group.next().scheduleTask(in: .seconds(seconds)) {
            _ = group.next().makeFutureWithTask { await client.shutdown() }
        }
        defer { limit.cancel() }
        do {
            return String(buffer: try answer.wait().output)
        } catch {
            throw ToolError(
                status: 69,
                description:
                    "the monitor was started, and has not answered within \(seconds) s (\(error)): its log tells why"
            )
        }
    }
}
