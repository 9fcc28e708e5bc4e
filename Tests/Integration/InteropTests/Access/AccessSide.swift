import CephEncoding
import CephMessages
import Foundation
import MonitorHarness
import NIOCore
import TestSupport

/// A one-monitor cluster with an admin client that observes the changes made by other clients.
final class AccessSide {
    private let cluster: OwnCluster
    let addresses: EntityAddressVector
    private(set) var admin: DirectClient
    private var versions: [String: String] = [:]

    init(_ cluster: OwnCluster) async throws {
        self.cluster = cluster
        addresses = EntityAddressVector(cluster.addresses[0]) ?? EntityAddressVector()
        admin = try await Self.admin(of: cluster, addresses)
    }

    static func admin(
        of cluster: OwnCluster, _ addresses: EntityAddressVector
    ) async throws -> DirectClient {
        guard let address = addresses.msgr2 else {
            throw OwnCluster.Failure(description: "\(addresses) lacks a v2 address")
        }
        return try await DirectClient.admitted(.admin(of: cluster), to: address)
    }

    /// - Parameter argument: an additional argument for the monitor's command line.
    func startAgain(with argument: String? = nil) async throws {
        await admin.shutDown()
        cluster.kill()
        if let argument { try cluster.start("a", argument) } else { try cluster.start() }
        admin = try await Self.admin(of: cluster, addresses)
        _ = try await changes()
    }

    @discardableResult
    func ask(_ json: String, input: ByteBuffer = ByteBuffer()) async throws -> ByteBuffer {
        let reply = await admin.command(json, input: input, of: PreparedCluster.fsid, within: .seconds(20))
        guard let reply, reply.result == 0 else {
            let text = reply.map { "\($0.result) \($0.resultString)" } ?? "no answer"
            throw OwnCluster.Failure(description: "\(json): \(text)\n\(cluster.log().suffix(2000))")
        }
        return reply.data
    }

    /// The services that have committed since the last call.
    func changes() async throws -> Set<String> {
        let now = try await currentVersions()
        defer { versions = now }
        return Set(now.keys.filter { now[$0] != versions[$0] })
    }

    /// The version of each service, or an equivalent marker.
    private func currentVersions() async throws -> [String: String] {
        let (report, manager) = (try await object("report"), try await object("mgr dump"))
        func nested(_ key: String, _ field: String) -> String {
            "\((report[key] as? [String: Any])?[field] ?? "none")"
        }
        let log = String(buffer: try await ask(#"{"prefix":"log last","num":1000}"#))
        return [
            "osdmap": "\(report["osdmap_last_committed"] ?? "none")",
            "monmap": "\(report["monmap_last_committed"] ?? "none")",
            "mdsmap": "\(report["mdsmap_last_committed"] ?? "none")",
            "auth": nested("auth", "last_committed"), "servicemap": nested("servicemap", "epoch"),
            "mgrmap": "\(manager["epoch"] ?? "none")",
            "config-key": String(buffer: try await ask(#"{"prefix":"config-key dump"}"#)),
            "log": "\(log.components(separatedBy: MessageSeeds.logText).count)",
        ]
    }

    private func object(_ command: String) async throws -> [String: Any] {
        let text = try await ask("{\"prefix\":\"\(command)\",\"format\":\"json\"}")
        return try JSONSerialization.jsonObject(with: Data(text.readableBytesView)) as? [String: Any] ?? [:]
    }
}
