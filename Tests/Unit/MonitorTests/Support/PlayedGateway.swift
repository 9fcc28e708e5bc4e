import CephCluster
import CephEncoding
import CephMessages
import CephPlacement
import Consensus
import ConsensusTypes
import MonitorHarness
import TestClusters
import Testing

@testable import CephCommands
@testable import Monitor
@testable import MonitorServices

/// A simulated NVMe-oF gateway that sends beacons and applies maps as `ceph-nvmeof-monitor-client` does.
final class PlayedGateway {
    typealias Sent = [(message: MessageEnvelope, connection: ConnectionID)]

    static let key = NVMeofMap.GroupKey("rbd", "g")

    let name: String
    /// The number of beacons that the gateway sends between its first map and the start of its target.
    var startupBeacons = 0
    /// False for a gateway of 19.2, which always lists all subsystems.
    var knowsDifferences = true
    /// The names of its subsystems.
    var offers = ["nqn"]
    /// Whether a map has made the gateway exit.
    private(set) var hasExited = false
    /// Its entry of the last map that it has applied.
    private(set) var state: MNVMeofGwMap.Gateway?

    private let monitor: Monitor
    private let sent: () -> Sent
    private let connection: ConnectionID
    private var sequence = UInt64(0)
    private var mapEpoch = UInt32(0)
    private var sendsDifferences = false
    private var reported: [String] = []
    private var heard: Int

    /// - Parameter sent: the monitor's messages to its sessions, if a quorum has taken them from the environment.
    init(_ name: String, number: UInt64, monitor: Monitor, sent: (() -> Sent)? = nil) throws {
        (self.name, self.monitor) = (name, monitor)
        let environment = try #require(monitor.environment as? SteppedEnvironment)
        self.sent = sent ?? { environment.sent }
        heard = self.sent().count
        connection = ConnectionID(number)
        let address = try #require(EntityAddressVector("v2:10.0.0.\(number):0/\(number)"))
        let session = Session(
            connection: connection, name: EntityName(.client, Int64(number)),
            authName: AuthEntityName(.client, name), addresses: address, features: .all)
        session.caps = try MonCap("profile rbd")
        session.isAuthenticated = true
        monitor.sessionOpened(session)
        send(MMonSubscribe(what: ["NVMeofGw": MMonSubscribe.Item()]))
    }

    /// The ANA groups, from 0, for which it takes writes.
    var served: [Int] {
        let states = hasExited ? [] : state?.subsystems.values.first?.states ?? []
        return states.indices.filter { states[$0].isOptimized }
    }

    /// Applies the maps that it was sent.
    func listen() {
        let all = sent()
        for one in all.dropFirst(heard) where one.connection == connection {
            if let map = one.message.body as? MNVMeofGwMap { apply(map) }
        }
        heard = all.count
    }

    private func apply(_ map: MNVMeofGwMap) {
        mapEpoch = map.epoch
        guard let own = map.groups[Self.key]?[name] else {
            hasExited = hasExited || state != nil
            return
        }
        sendsDifferences = knowsDifferences && own.tellsDifferences != 0
        if knowsDifferences, own.mustTellAll {
            (sequence, reported) = (own.sequence + 1, [])
        } else {
            state = own
        }
    }

    /// - Parameter isLost: whether the beacon is dropped in transit.
    func beat(isLost: Bool = false) {
        listen()
        guard !hasExited else { return }
        let isUp = state != nil && startupBeacons == 0
        if state != nil, !isUp { startupBeacons -= 1 }
        let current = isUp ? offers : []
        let listed = current.filter { !sendsDifferences || !reported.contains($0) }
        var beacon = MNVMeofGwBeacon(
            gateway: name, group: Self.key, subsystems: listed.map(subsystem),
            availability: state == nil ? .created : isUp ? .available : .unavailable,
            osdEpoch: monitor.osdMap.epoch, mapEpoch: mapEpoch)
        beacon.isDifferential = sendsDifferences
        if sendsDifferences {
            (beacon.sequence, beacon.changes) = (sequence, NVMeofSubsystemChanges(listed.map { _ in .added }))
        }
        if !isLost { send(beacon) }
        (sequence, reported) = (sequence + 1, current)
    }

    private func send(_ message: any CephMessage) {
        monitor.receive(MessageEnvelope(message, tid: 1, source: EntityName(.client, 1)), on: connection)
    }

    /// Its own ANA group has a namespace whose client is known to OSDs.
    private func subsystem(_ name: String) -> NVMeofSubsystem {
        let group = (state?.groupID ?? 0) + 1
        var namespace = NVMeofSubsystem.Namespace()
        (namespace.groupID, namespace.nonce) = (group, "10.0.0.\(group):0/77")
        var subsystem = NVMeofSubsystem()
        (subsystem.name, subsystem.namespaces) = (name, [namespace])
        subsystem.listeners = [NVMeofSubsystem.Listener()]
        return subsystem
    }
}
