import CephEncoding
import CephMessages
import CephPlacement
import Consensus
import ConsensusTypes
import Monitor
import MonitorServices
import NIOCore

/// The parts of a stretch cluster besides its monitors: two sites with OSDs and their data, and a manager.
/// Monitors `a` and `b` are in `west`, `c` and `d` are in `east`, and `e` is the tiebreaker.
final class SimulatedSites {
    static let names = ["west", "east"]
    static let hosts = [0...1, 2...3]
    unowned let simulation: Simulation
    private(set) var osds: [SimulatedOSD] = []
    /// When the pool last accepted a write.
    private(set) var lastWrite: Int64 = 0
    /// How long an OSD takes to recover the writes that it missed.
    private let copyTime: Int64
    private var copyingSince: [Int32: Int64] = [:]
    private var isStopped = false
    private var heartbeats = 0
    private var manager: (process: Int, connection: ConnectionID)?

    init(_ simulation: Simulation) {
        self.simulation = simulation
        copyTime = Int64.random(in: 2_000_000_000...40_000_000_000, using: &simulation.random)
        osds = (0..<4).map { SimulatedOSD(self, number: $0, site: Int($0) / 2) }
    }

    func start() { heartbeat() }
    func stop() { isStopped = true }

    /// Whether two sites can reach each other, judging by the link between their first monitors.
    func isLinked(_ one: Int, _ other: Int) -> Bool {
        one == other
            || !simulation.network.isBlocked(Self.hosts[one].lowerBound, Self.hosts[other].lowerBound)
    }

    /// The monitor that OSDs of a site talk to.
    func monitor(ofSite site: Int) -> SimulatedProcess? {
        let processes = Self.hosts[site].compactMap { simulation.hosts[$0].process }
        return processes.first { $0.monitor.isInQuorum } ?? processes.first
    }

    private var leader: SimulatedProcess? {
        simulation.hosts.compactMap(\.process)
            .filter { $0.monitor.isLeader }
            .max { $0.monitor.electionEpoch < $1.monitor.electionEpoch }
    }

    /// The leader's osdmap.
    var map: OSDMap? { leader?.monitor.services.osdMaps.committed }

    private func heartbeat() {
        guard !isStopped else { return }
        let now = simulation.now
        writeData(at: now)
        for osd in osds { osd.heartbeat(at: now) }
        heartbeats += 1
        if heartbeats % 3 == 0 { reportDigest() }
        simulation.schedule(at: now + 2_000_000_000) { [weak self] in self?.heartbeat() }
    }

    // MARK: Data

    /// Whether the map lets the pool take writes with these OSDs (`PeeringState::choose_acting`).
    private static func serves(_ pool: PGPool, _ up: [SimulatedOSD], _ map: OSDMap) -> Bool {
        let sites = Set(up.map(\.site))
        let buckets = sites.map { map.crush.item(named: names[$0]) }
        let member = pool.peeringCrushMandatoryMember
        return up.count >= Int(pool.minSize) && sites.count >= Int(pool.peeringCrushBucketCount)
            && (member == PGPool.noItem || buckets.contains(member))
    }

    /// Simulates a write to all OSDs that are up. An unresponsive OSD blocks the write until the map marks it
    /// down.
    private func writeData(at now: Int64) {
        guard let map, let pool = map.pools.values.first else { return }
        let up = osds.filter { map.isUp($0.number) }
        let linked = up.allSatisfy { one in up.allSatisfy { isLinked(one.site, $0.site) } }
        guard linked, up.allSatisfy(\.isRunning), Self.serves(pool, up, map) else { return }
        guard up.contains(where: { !$0.isStale }) else {
            return simulation.checker.report(
                .newestData,
                "OSDs \(up.map(\.number)) serve in epoch \(map.epoch), and lack what others wrote")
        }
        lastWrite = now
        for osd in osds {
            if !up.contains(where: { $0 === osd }) {
                osd.isStale = true
                copyingSince[osd.number] = nil
            } else if osd.isStale {
                let since = copyingSince[osd.number] ?? now
                copyingSince[osd.number] = since
                osd.isStale = now - since < copyTime
            }
        }
    }

    /// Sends the manager's PG statistics to the leader (`MMonMgrReport`).
    private func reportDigest() {
        guard let leader, let map else { return }
        var digest = PGMapDigest()
        digest.numPG = 8
        let up = osds.filter { map.isUp($0.number) }
        if let pool = map.pools.values.first, Self.serves(pool, up, map) { digest.numPGActive = 8 }
        digest.pgSum.stats.sum.numObjects = 100
        digest.pgSum.stats.sum.numObjectCopies = 400
        digest.pgSum.stats.sum.numObjectsDegraded = up.count < 4 || osds.contains(where: \.isStale) ? 50 : 0
        let report = MMonMgrReport(data: CephEncoder.encode(digest))
        leader.run { [self] in
            // A monitor that was alone for a while has closed its connections.
            let isOpen = manager.map { leader.monitor.sessions[$0.connection] != nil } ?? false
            if manager?.process != leader.serial || !isOpen {
                let name = EntityName(.mgr, 1)
                manager = (
                    leader.serial,
                    simulation.network.connect(name, at: EntityAddressVector(), to: leader)
                )
            }
            guard let connection = manager?.connection else { return }
            leader.receive(
                MessageEnvelope(report, tid: 1, source: EntityName(.mgr, 1)), on: connection)
        }
    }

    // MARK: Summary

    /// A one-line summary of the OSDs that are up, the stretch mode state and the pool's peering
    /// requirements.
    var text: String {
        guard let map, let pool = map.pools.values.first else { return "no leader, or no pool" }
        let state =
            map.recoveringStretchMode != 0
            ? "recovering" : map.degradedStretchMode != 0 ? "degraded" : "healthy"
        let member = map.crush.itemNames[pool.peeringCrushMandatoryMember].map { ", one is \($0)" } ?? ""
        return "\(map.upOSDCount) of \(map.osdCount) OSDs up: \(state), sites needed:"
            + " \(pool.peeringCrushBucketCount)\(member), min_size \(pool.minSize)"
    }
}
