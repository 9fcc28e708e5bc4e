import CephCluster
import CephEncoding
import Consensus
import ConsensusTypes
import Monitor
import MonitorServices

/// An authenticated client that sends arbitrary requests.
package struct HostileClient: Sendable {
    package let name: EntityName
    package let entity: AuthEntityName
    package let caps: String
    package let addresses: EntityAddressVector
    package var features = CephFeatures.all

    private init(_ type: EntityType, _ number: Int64, _ id: String, _ caps: String) {
        name = EntityName(type, number)
        entity = AuthEntityName(type, id)
        self.caps = caps
        let port = type == .osd ? 6800 + number * 10 : 7900
        addresses = Self.addresses(Int(port))
    }

    /// Returns msgr2 and msgr v1 addresses like those of the daemons in ``PreparedCluster``.
    static func addresses(_ port: Int) -> EntityAddressVector {
        EntityAddressVector("[v2:127.0.0.1:\(port)/7,v1:127.0.0.1:\(port + 1)/7]") ?? EntityAddressVector()
    }

    static let admin = HostileClient(.client, 4100, "admin", "allow *")
    static let osds = (0..<Int64(4)).map { HostileClient(.osd, $0, "\($0)", "allow profile osd") }
    static let mds = HostileClient(.mds, 4200, "a", "allow profile mds")
    static let manager = HostileClient(.mgr, 4300, "x", "allow profile mgr")

    /// One client for each capability profile.
    static let all: [HostileClient] = {
        var old = HostileClient(.client, 4102, "old", "allow rw")
        old.features = .nautilus
        let others = [
            ("r", "allow r"), ("rw", "allow rw"), ("rbd", "profile rbd"), ("none", ""),
            ("bootstrap-osd", "allow profile bootstrap-osd"), ("crash", "allow profile crash"),
            ("bootstrap-rbd", "allow profile bootstrap-rbd"), ("fs", "allow rw fsname=a"),
        ]
        return [admin, mds, manager, old] + osds
            + others.enumerated().map { HostileClient(.client, 4110 + Int64($0), $1.0, $1.1) }
    }()

    /// - Throws: `CapSyntaxError` for invalid capabilities.
    func session(on connection: ConnectionID) throws -> Session {
        let session = Session(
            connection: connection, name: name, authName: entity, addresses: addresses, features: features)
        session.caps = caps.isEmpty ? MonCap() : try MonCap(caps)
        session.globalID = UInt64(clamping: name.number)
        session.isAuthenticated = true
        return session
    }
}

extension HostileClient: CustomStringConvertible {
    package var description: String { "\(entity) (\(caps.isEmpty ? "no capability" : caps))" }
}
