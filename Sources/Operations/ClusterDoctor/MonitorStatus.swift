import CephCluster
import CephCommon
import CephEncoding

/// A monitor's `mon_status`.
struct MonitorStatus: Decodable, Sendable {
    struct Sync: Decodable, Sendable { let syncProvider: String }

    let name: String
    let state: String
    let electionEpoch: Int?
    let quorum: [Int]
    /// While the monitor probes: itself, and the members without a quorum that have answered.
    let outsideQuorum: [String]?
    let monmap: MemberList
    let sync: Sync?

    var isInQuorum: Bool { state == "leader" || state == "peon" }
    var members: [MemberList.Member] {
        isInQuorum ? quorum.filter(monmap.mons.indices.contains).map { monmap.mons[$0] } : []
    }
}

/// The parts of a monmap that a diagnosis needs, from a reply or from a store.
struct MemberList: Decodable, Sendable {
    struct Member: Hashable, Sendable {
        let name: String
        /// Empty while a new cluster knows only the name.
        let addresses: [EntityAddress]

        var text: String { "\(name) at \(addresses.first?.socket.description ?? "no address")" }
    }

    let epoch: Int
    let fsid: String
    let minMonRelease: UInt8?
    /// In the order of their ranks.
    let mons: [Member]
    /// The time of the last change, as a text that sorts by time.
    var modified: String?

    /// Whether this monmap has a higher epoch than `other`, but is not its successor.
    func conflicts(with other: MemberList) -> Bool {
        guard let own = modified, let theirs = other.modified, other.epoch > 0, epoch > other.epoch else {
            return false
        }
        return own < theirs
    }

    var text: String { "e\(epoch) with " + mons.map(\.text).joined(separator: ", ") }

    func contains(_ name: String) -> Bool { mons.contains { $0.name == name } }
}

extension MemberList {
    init(_ map: MonMap) {
        let members = map.ranks.map { Member($0, at: map.monitors[$0]?.publicAddresses.addresses ?? []) }
        self.init(
            epoch: Int(map.epoch), fsid: "\(map.fsid)", minMonRelease: map.minMonRelease.rawValue,
            mons: members, modified: map.lastChanged.zuluDescription)
    }
}

extension MemberList.Member: Decodable {
    private struct Dump: Decodable {
        struct Vector: Decodable { let addrvec: [Address] }
        struct Address: Decodable { let type: String, addr: String }
        let name: String
        let publicAddrs: Vector
    }

    init(from decoder: any Decoder) throws {
        let dump = try Dump(from: decoder)
        self.init(
            dump.name, at: dump.publicAddrs.addrvec.compactMap { EntityAddress("\($0.type):\($0.addr)") })
    }

    /// Drops the nonces, which a reply lacks.
    fileprivate init(_ name: String, at addresses: [EntityAddress]) {
        let known = addresses.filter { !$0.socket.isBlank }
        self.init(
            name: name, addresses: known.map { EntityAddress(kind: $0.kind ?? .any, socket: $0.socket) })
    }
}

extension SocketAddress {
    var isLoopback: Bool { family == Self.ipv4 ? host.first == 127 : host.drop { $0 == 0 } == [1] }
}
