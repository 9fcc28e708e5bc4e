import CephAuth
import CephCluster
import CephEncoding
import CephPlacement
import FoundationEssentials
import Messenger
import NIOCore
import NIOPosix

/// Looks for a quorum of the cluster that is to be recovered. Next to one, a recovered monitor would be a second cluster with the
/// same fsid, keys and OSDs.
struct LiveQuorum: Sendable {
    private struct Reply: Decodable {
        struct Status: Decodable {
            struct Map: Decodable { let fsid: String }
            let name: String
            let state: String
            let monmap: Map
        }
        private enum CodingKeys: String, CodingKey { case status = "mon_status" }
        let status: Status
    }

    private let fsid: String
    private let addresses: Set<EntityAddress>
    /// msgr v2 needs a key even for a ping, and a source may have an outdated one.
    private let pings: [MonitorPing]

    /// - Parameter configured: the monitors in this host's configuration.
    init(of plan: RescuePlan, configured: [EntityAddressVector]) {
        fsid = "\(plan.rescue.osdMap.fsid)"
        addresses = Set((plan.rescue.formerAddresses + configured).flatMap(\.addresses))
        var keyring = KeyRing(plan.rescue.authKeys.state.keys)
        keyring.keys[AuthEntityName(.mon)] = EntityAuth(key: plan.monitorKey)
        pings = [AuthEntityName(.client, "admin"), AuthEntityName(.mon)].map {
            MonitorPing(MonClientConfiguration(monitors: [], name: $0, keyring: keyring))
        }
    }

    /// Takes up to three seconds.
    /// - Returns: the name and address of a monitor that is in a quorum.
    func findMember() throws -> String? {
        let loop = MultiThreadedEventLoopGroup.singleton.next()
        let answers = addresses.flatMap { address in
            pings.map { ping in loop.makeFutureWithTask { await member(at: address, ping) } }
        }
        return try answers.compactMap { try $0.wait() }.min()
    }

    private func member(at address: EntityAddress, _ ping: MonitorPing) async -> String? {
        guard
            let json = await ping.ask(EntityAddressVector([address]), MultiThreadedEventLoopGroup.singleton),
            let status = try? JSONDecoder().decode(Reply.self, from: Data(json.utf8)).status,
            status.monmap.fsid == fsid, ["leader", "peon"].contains(status.state)
        else { return nil }
        return "mon.\(status.name) at \(address.socket)"
    }
}
