import CephCluster
import CephCommands
import CephEncoding
import CephPlacement
import FoundationEssentials
import Messenger
import NIOCore

/// A running daemon to which commands can be sent.
package struct Daemon: Sendable {
    /// The entity name, such as `osd.0`.
    package let name: String
    let type: EntityType
    let addresses: EntityAddressVector
    /// The PG that the command is about, if this OSD was chosen as its primary.
    package fileprivate(set) var pgid: String?

    /// The systemd unit on a host without an orchestrator.
    var unit: String { "ceph-\(name.replacing(".", with: "@", maxReplacements: 1))" }

    /// Returns the error message for a rejected `get_command_descriptions`.
    package func describeRejection(_ reply: MonClientReply) -> String {
        let isForbidden = [-1, -13].contains(reply.code)
        let causes = [reply.status, isForbidden ? "the key needs the capability \(type.name) 'allow *'" : ""]
        return (["cannot list the commands of \(name)"] + causes.filter { !$0.isEmpty }).joined(
            separator: ": ")
    }
}

/// Resolves a ``TellTarget`` to daemons, using the cluster's maps.
package struct DaemonSearch {
    private let session: CommandSession

    package init(_ session: CommandSession) { self.session = session }

    /// - Throws: `CommandError` if the target does not exist or is down.
    package func daemons(_ target: TellTarget) async throws -> [Daemon] {
        switch target {
        case .monitor(let id): try monitors(id)
        case .osd(let id): try osds(id, try await osdMap())
        case .pg(let pg): [try primary(of: pg, try await osdMap())]
        case .manager(let id): [try await manager(id)]
        case .mds(let id): try await mdsDaemons(id)
        }
    }

    private func monitors(_ id: String) throws -> [Daemon] {
        let map = session.client.monMap ?? MonMap()
        let all = map.ranks.compactMap { map.monitors[$0] }.map {
            Daemon(name: "mon.\($0.name)", type: .mon, addresses: $0.publicAddresses)
        }
        guard id != "*" else { return all }
        // Names take precedence over ranks, because a monitor's name may be a number.
        if let found = all.first(where: { $0.name == "mon.\(id)" }) { return [found] }
        if let rank = Int(id), all.indices.contains(rank) { return [all[rank]] }
        throw missing("mon.\(id)", all.map(\.name))
    }

    private func osdMap() async throws -> OSDMap {
        let reply = try await query(#"{"prefix":"osd getmap"}"#)
        return try CephDecoder.decode(OSDMap.self, from: reply.output, named: "osdmap")
    }

    private func osds(_ id: String, _ map: OSDMap) throws -> [Daemon] {
        let existing = map.osdNumbers.filter(map.exists)
        guard id == "*" else {
            guard let number = Int32(id), map.exists(number) else {
                throw missing("osd.\(id)", existing.map { "osd.\($0)" })
            }
            return [try osd(number, map)]
        }
        let down = existing.filter(map.isDown)
        if !down.isEmpty {
            session.callbacks.report(
                "skipping OSDs that are down: \(Self.abbreviated(down.map { "osd.\($0)" }))")
        }
        return try existing.filter(map.isUp).map { try osd($0, map) }
    }

    private func osd(_ number: Int32, _ map: OSDMap) throws -> Daemon {
        guard map.isUp(number) else {
            throw CommandError(
                .noDevice, "osd.\(number) is down; to start it: systemctl start ceph-osd@\(number)")
        }
        return Daemon(name: "osd.\(number)", type: .osd, addresses: map.clientAddresses[Int(number)])
    }

    private func primary(of pg: PGID, _ map: OSDMap) throws -> Daemon {
        guard let pool = map.pools[pg.pool], pg.seed < pool.pgNum else {
            throw CommandError(.noEntry, "PG \(pg) does not exist")
        }
        let number = PGMapper(map).placement(of: pg).actingPrimary
        guard number >= 0 else {
            throw CommandError(
                .noDevice, "PG \(pg) has no primary OSD; see 'monctl pg map \(pg)'")
        }
        var found = try osd(number, map)
        found.pgid = "\(pg)"
        return found
    }

    private func manager(_ id: String?) async throws -> Daemon {
        let map = try await decodedReply(ManagerDescription.self, #"{"prefix":"mgr dump","format":"json"}"#)
        guard !map.activeName.isEmpty, let addresses = map.activeAddrs?.vector else {
            throw CommandError(.noDevice, "no manager is active; to start one: systemctl start ceph-mgr@ID")
        }
        guard id == nil || id == map.activeName else {
            throw CommandError(
                .noEntry, "only the active manager accepts commands; use mgr.\(map.activeName)")
        }
        return Daemon(name: "mgr.\(map.activeName)", type: .mgr, addresses: addresses)
    }

    private func mdsDaemons(_ id: String) async throws -> [Daemon] {
        let map = try await decodedReply(
            FileSystemsDescription.self, #"{"prefix":"fs dump","format":"json"}"#)
        let found = id == "*" ? map.servers : map.server(id).map { [$0] } ?? []
        guard !found.isEmpty else { throw missing("mds.\(id)", map.servers.map { "mds.\($0.name)" }) }
        return found.compactMap { server in
            server.addrs?.vector.map { Daemon(name: "mds.\(server.name)", type: .mds, addresses: $0) }
        }
    }

    // MARK: Helpers

    private func query(_ json: String) async throws -> MonClientReply {
        let reply = try await session.send(json, timeout: CommandSession.defaultTimeout)
        guard reply.code == 0 else { throw CommandError(code: reply.code, status: reply.status) }
        return reply
    }

    private func decodedReply<T: Decodable>(_: T.Type, _ json: String) async throws -> T {
        try JSONDecoder.forReplies.decode(T.self, from: Data(try await query(json).output.readableBytesView))
    }

    private func missing(_ name: String, _ known: [String]) -> CommandError {
        CommandError(
            .noEntry,
            "\(name) does not exist; the cluster has \(known.isEmpty ? "none" : Self.abbreviated(known))"
        )
    }

    private static func abbreviated(_ names: [String]) -> String {
        names.prefix(20).joined(separator: ", ") + (names.count > 20 ? " and \(names.count - 20) more" : "")
    }
}

/// `entity_addrvec_t` in JSON.
private struct AddressesDescription: Decodable {
    struct Address: Decodable {
        let type: String
        let addr: String
        let nonce: UInt32
    }

    let addrvec: [Address]

    /// The parsed addresses, or nil if there are none.
    var vector: EntityAddressVector? {
        guard !addrvec.isEmpty else { return nil }
        return EntityAddressVector(
            "[\(addrvec.map { "\($0.type):\($0.addr)/\($0.nonce)" }.joined(separator: ","))]")
    }
}

private struct ManagerDescription: Decodable {
    let activeName: String
    let activeAddrs: AddressesDescription?
}

/// The reply to `fs dump`.
private struct FileSystemsDescription: Decodable {
    struct Server: Decodable {
        let gid: UInt64
        let name: String
        let rank: Int
        let addrs: AddressesDescription?
    }

    struct FileSystem: Decodable {
        struct Map: Decodable {
            let fsName: String
            let info: [String: Server]
        }

        let id: Int
        let mdsmap: Map
    }

    let standbys: [Server]
    let filesystems: [FileSystem]

    var servers: [Server] {
        filesystems.flatMap { $0.mdsmap.info.values.sorted { $0.name < $1.name } } + standbys
    }

    /// Finds an MDS by rank, global id or name, in the same order as Ceph (`Client::resolve_mds`).
    func server(_ text: String) -> Server? {
        let role = text.split(separator: ":", maxSplits: 1, omittingEmptySubsequences: false).map(String.init)
        let filesystem =
            role.count == 1
            ? filesystems.first : filesystems.first { $0.mdsmap.fsName == role[0] || "\($0.id)" == role[0] }
        if let rank = role.last.flatMap({ Int($0) }),
            let found = filesystem?.mdsmap.info.values.first(where: { $0.rank == rank && rank >= 0 })
        {
            return found
        }
        return servers.first { "\($0.gid)" == text } ?? servers.first { $0.name == text }
    }
}
