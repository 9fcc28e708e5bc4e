import CephCluster
import CephEncoding
import CephMessages
import Consensus
import ConsensusTypes
import Monitor
import MonitorServices

/// Two managers and two MDS daemons that send beacons. The first of each dies, and the monitors must drop it in time.
final class SimulatedDaemons {
    /// Ceph's minute for an MDS after an election would outlast a run.
    static var options: MonitorOptions { MonitorOptions(["mds_beacon_mon_down_grace": "30"]) }
    /// The grace, the allowance for a young quorum, and two ticks.
    private static let limit = 30 + 10 + 10
    private static let dying: UInt64 = 1
    private static let surviving: UInt64 = 2

    private unowned let simulation: Simulation
    private var connections: [EntityName: ConnectionID] = [:]
    private var seconds: UInt64 = 0
    /// The epoch before the leader's term, and the seconds since the deaths in which the leader has committed something.
    private var term: (start: UInt32, version: UInt64, seconds: Int)?

    init(_ simulation: Simulation) { self.simulation = simulation }

    /// Called once per second with the quorum members that are running.
    func poll(_ members: [SimulatedProcess]) {
        seconds += 1
        guard
            let leader = members.filter(\.monitor.isLeader).max(by: {
                $0.monitor.electionEpoch < $1.monitor.electionEpoch
            }),
            let contact = members.last(where: { $0.monitor.electionEpoch == leader.monitor.electionEpoch })
        else { return }
        if seconds % 2 == 0 { sendBeacons(of: Self.surviving, to: contact) }
        if seconds < 5 { sendBeacons(of: Self.dying, to: contact) } else { check(leader) }
    }

    private func check(_ leader: SimulatedProcess) {
        let monitor: Monitor = leader.monitor
        let version = monitor.paxos.lastCommitted
        // Another leader has not seen the last beacons, and starts the grace again.
        let start = simulation.checker.lastEpoch(notLedBy: leader)
        let waited =
            term.map { $0.start == start ? $0.seconds + (version > $0.version ? 1 : 0) : 0 } ?? 0
        term = (start, version, waited)
        guard waited > Self.limit else { return }
        let hasManager =
            monitor.mgrMap.activeGID == Self.dying || monitor.mgrMap.standbys.contains(Self.dying)
        if hasManager || monitor.fsMap.info(ofGID: Self.dying) != nil {
            simulation.checker.report(
                .daemonsReplaced,
                "a dead \(hasManager ? "manager" : "MDS") is in the map after \(waited) s with a quorum")
        }
    }

    private func sendBeacons(of gid: UInt64, to process: SimulatedProcess) {
        let map = process.monitor.fsMap
        send(
            MMgrBeacon(gid: gid, name: "x\(gid)", fsid: simulation.fsid), from: EntityName(.mgr, Int64(gid)),
            to: process)
        let beacon = MMDSBeacon(
            paxos: PaxosServiceHeader(version: UInt64(map.effectiveEpoch(of: gid) ?? 0)),
            fsid: simulation.fsid, globalID: gid,
            state: map.info(ofGID: gid)?.state ?? .boot, sequence: seconds, name: "m\(gid)",
            compat: map.defaultCompat,
            features: CephFeatures.all.rawValue)
        send(beacon, from: EntityName(.mds, Int64(gid)), to: process)
    }

    private func send(_ beacon: any CephMessage, from name: EntityName, to process: SimulatedProcess) {
        guard process.isAlive else { return }
        let connection =
            connections[name].flatMap { process.monitor.sessions[$0]?.connection }
            ?? simulation.network.connect(
                name, at: EntityAddressVector("v2:10.0.2.\(name.number):6800/1") ?? EntityAddressVector(),
                to: process)
        connections[name] = connection
        process.receive(MessageEnvelope(beacon, source: name), on: connection)
    }
}
