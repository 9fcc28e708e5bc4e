import Messenger
import NIOCore

/// Client configurations that each list one monitor of the current quorum.
struct QuorumTargets {
    private struct Status: Decodable {
        let quorumLeaderName: String
        let quorumNames: [String]
    }

    let leader: MonClientConfiguration
    let members: [MonClientConfiguration]

    init(_ cluster: MonClientConfiguration, _ group: any EventLoopGroup) async throws {
        let client = try await MonClient.connected(cluster, group)
        let reply = try await client.command(#"{"prefix":"quorum_status","format":"json"}"#)
        let monitors = client.monMap?.monitors
        await client.shutdown()
        func target(_ name: String) throws -> MonClientConfiguration {
            guard let monitor = monitors?[name] else { throw BenchError("mon.\(name) is not in the monmap") }
            var target = cluster
            target.monitors = [monitor.publicAddresses]
            return target
        }
        let status = try reply.decoded(as: Status.self, command: "quorum_status")
        (leader, members) = (try target(status.quorumLeaderName), try status.quorumNames.map(target))
    }
}
