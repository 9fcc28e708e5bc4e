import CephCluster
import CephEncoding
import TestSupport

/// The monitor to which a peer connects.
enum Route: CaseIterable {
    case leader, peon
}

/// A kind of subscriber, from `Fixtures/differential/peers.txt`.
struct SimulatedPeer {
    let name: String
    var entity: AuthEntityName
    let caps: String
    let features: CephFeatures
    let usesV1: Bool
    /// The monitors that the peer uses. Below the tier `all`, the peers take the leader and the peon in turn.
    let routes: [Route]

    /// Whether ceph-mon survives a subscription. After 16.2, it aborts when it encodes a log line for a peer older than 14.2.
    func maySubscribe(to name: String, at release: CephRelease) -> Bool {
        !name.hasPrefix("log-") || release < .quincy || features.contains(.serverNautilus)
    }

    /// The peers of the current tier.
    static func all(at release: CephRelease) throws -> [SimulatedPeer] {
        try Fixtures.lines("differential/peers.txt").enumerated().compactMap { index, line in
            let fields = line.split(separator: " | ").map(String.init)
            guard (5...6).contains(fields.count), let entity = AuthEntityName(fields[1]),
                let features = fields[3] == "release"
                    ? CephFeatures.all(of: release).rawValue : UInt64(fields[3].dropFirst(2), radix: 16)
            else { throw OwnCluster.Failure(description: "peers.txt: not a peer: \(line)") }
            guard fields.count == 5 || Tier.current == .all else { return nil }
            return SimulatedPeer(
                name: fields[0], entity: entity, caps: fields[2], features: CephFeatures(rawValue: features),
                usesV1: fields[4] == "v1",
                routes: Tier.current == .all ? Route.allCases : [index.isMultiple(of: 2) ? .leader : .peon])
        }
    }
}
