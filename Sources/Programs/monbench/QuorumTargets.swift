import CephCluster
import CephEncoding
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
        let monmap = client.monMap
        await client.shutdown()
        let status = try reply.decoded(as: Status.self, command: "quorum_status")
        leader = try cluster.limited(to: status.quorumLeaderName, of: monmap)
        members = try status.quorumNames.map { try cluster.limited(to: $0, of: monmap) }
    }
}

extension MonClientConfiguration {
    /// A copy that lists only the named monitor.
    func limited(to name: String, of monmap: MonMap?) throws -> MonClientConfiguration {
        guard let monitor = monmap?.monitors[name] else {
            throw BenchError("mon.\(name) is not in the monmap")
        }
        var copy = self
        copy.monitors = [monitor.publicAddresses]
        return copy
    }
}
