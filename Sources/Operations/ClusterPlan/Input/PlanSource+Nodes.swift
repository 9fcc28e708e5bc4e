import CephCommands
import FoundationEssentials
import Monitor
import NIOCore

extension PlanSource {
    /// An OSD's number, or another daemon's name.
    private struct DaemonID: Decodable {
        let text: String

        init(from decoder: any Decoder) throws {
            let value = try decoder.singleValueContainer()
            text = try (try? value.decode(String.self)) ?? String(value.decode(Int.self))
        }
    }

    /// Parses the reply to `node ls`.
    package static func nodes(in json: ByteBuffer) throws -> [String: [String: [String]]] {
        try JSONDecoder().decode([String: [String: [DaemonID]]].self, from: Data(json.readableBytesView))
            .mapValues { $0.mapValues { $0.map(\.text) } }
    }

    /// A daemon whose metadata cannot be read has no host, so its failure is not judged.
    func daemonHosts() throws -> DaemonHosts {
        if let nodes { return DaemonHosts(nodes) }
        let reply = try Monitor.offline(store: store, name: nil, now: now).answer(
            CommandArguments(prefix: "node ls", [:]))
        return DaemonHosts(reply.flatMap { try? Self.nodes(in: $0.output) } ?? [:])
    }
}
