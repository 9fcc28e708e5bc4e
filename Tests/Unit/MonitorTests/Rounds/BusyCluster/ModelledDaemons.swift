import CephCluster
import CephEncoding
import CephMessages

@testable import Monitor
@testable import MonitorServices

/// One process of a daemon that the monitors replace when its beacons stop.
protocol ModelledDaemon: AnyObject {
    /// - Returns: false if the process has exited, because the monitors have dropped it.
    func beat() -> Bool
}

/// An MDS that takes any rank, and passes through the states to `active`.
final class ModelledMDS: ModelledDaemon {
    private let name: String
    private let gid: UInt64
    private let link: MonitorLink
    private var sequence: UInt64 = 0
    private var wasListed = false

    init(_ name: String, nonce: Int, in quorum: SteppedQuorum) {
        self.name = name
        gid = UInt64(nonce)
        link = MonitorLink(EntityName(.mds, -1), nonce: nonce, in: quorum)
    }

    func beat() -> Bool {
        let map = link.monitor.services.fileSystems.map
        let info = map.info(ofGID: gid)
        guard info != nil || !wasListed else { return false }
        wasListed = info != nil
        sequence += 1
        link.send(
            MMDSBeacon(
                paxos: PaxosServiceHeader(version: UInt64(map.effectiveEpoch(of: gid) ?? 0)),
                fsid: link.monitor.monmap.fsid, globalID: gid, state: info.map(Self.nextState) ?? .boot,
                sequence: sequence, name: name, compat: .mdsDefault(at: .tentacle),
                features: CephFeatures.all.rawValue))
        return true
    }

    private static func nextState(of info: MDSInfo) -> MDSState {
        switch info.state {
        case .creating, .rejoin: .active
        case .replay: .reconnect
        case .reconnect: .rejoin
        default: info.state
        }
    }
}

/// A manager that reports its address once it is active.
final class ModelledManager: ModelledDaemon {
    private let name: String
    private let gid: UInt64
    private let link: MonitorLink
    private var wasActive = false

    init(_ name: String, nonce: Int, in quorum: SteppedQuorum) {
        self.name = name
        gid = UInt64(nonce)
        link = MonitorLink(EntityName(.mgr, Int64(nonce)), nonce: nonce, in: quorum)
    }

    func beat() -> Bool {
        let isActive = link.monitor.services.managers.map.activeGID == gid
        guard isActive || !wasActive else { return false }
        wasActive = isActive
        link.send(
            MMgrBeacon(
                serverAddresses: link.addresses, gid: gid, isAvailable: isActive, name: name,
                fsid: link.monitor.monmap.fsid, features: CephFeatures.all.rawValue))
        return true
    }
}

/// A gateway with one namespace, whose client the monitors blocklist in a failover.
final class ModelledGateway: ModelledDaemon {
    private let gateway: PlayedGateway

    init(_ name: String, nonce: Int, in quorum: SteppedQuorum) throws {
        gateway = try PlayedGateway(
            name, number: UInt64(nonce % 200), monitor: quorum.monitors[nonce % quorum.monitors.count],
            sent: { quorum.sent })
    }

    func beat() -> Bool {
        gateway.beat()
        return !gateway.hasExited
    }
}
