import CephCluster
import CephCommands
import CephEncoding
import Consensus
import ConsensusTypes
import Monitor
import MonitorServices

/// Polls all monitors once per second: checks that quorum members answer reads, and measures outages.
final class AvailabilityChecker {
    /// Within this many seconds, Ceph's timers end a quorum that does not work.
    private static let longestRead = 20
    static let register = "poll"

    /// A read that waits on a quorum member.
    private struct Read {
        let epoch: UInt32
        var seconds = 0
    }

    private unowned let simulation: Simulation
    /// By the serial number of the process.
    private var reads: [Int: Read] = [:]
    /// When writes, and reads at each site, last succeeded. Empty unless outages are being measured.
    private var lastServed: [String: Int64] = [:]
    /// The longest outage of each of those, in seconds.
    private(set) var outages: [String: Int64] = [:]
    private var writes = 0
    /// The hosts in the newest quorum, at each poll in the second half of the faults.
    private var quorums: [Set<Int>] = []
    private lazy var daemons = SimulatedDaemons(simulation)

    init(_ simulation: Simulation) { self.simulation = simulation }

    func start() {
        simulation.schedule(at: simulation.now + 1_000_000_000) { [weak self] in
            self?.poll()
            self?.start()
        }
    }

    func measureOutages() {
        for name in ["writes"] + (simulation.sites == nil ? [] : SimulatedSites.names) {
            lastServed[name] = simulation.now
        }
    }

    /// The share of the second half of the faults in which a host was in the quorum.
    func presence(of host: Int) -> Double {
        Double(quorums.count { $0.contains(host) }) / Double(max(quorums.count, 1))
    }

    private func noteQuorum() {
        let monitors = simulation.hosts.compactMap { $0.process?.monitor }
        let epoch = monitors.map(\.electionEpoch).max()
        let members = simulation.hosts.filter {
            $0.process?.monitor.isInQuorum == true && $0.process?.monitor.electionEpoch == epoch
        }
        quorums.append(Set(members.map(\.index)))
    }

    private func poll() {
        let now = simulation.now
        if simulation.plan.periodicHost != nil, now > simulation.plan.span / 2 { noteQuorum() }
        for (name, time) in lastServed {
            outages[name] = max(outages[name] ?? 0, (now - time) / 1_000_000_000)
        }
        let members = simulation.hosts.filter {
            max($0.pausedUntil, $0.eventsHeldUntil, $0.diskStalledUntil) <= now
        }
        .compactMap(\.process).filter(\.monitor.isInQuorum)
        for process in members { read(at: process) }
        guard !lastServed.isEmpty, !simulation.haveFaultsEnded else { return }
        daemons.poll(members)
        // The clients may all be waiting for monitors outside the quorum.
        for process in members where process.monitor.isLeader { write(at: process) }
    }

    private func read(at process: SimulatedProcess) {
        let epoch = process.monitor.electionEpoch
        guard var read = reads[process.serial], read.epoch == epoch else {
            reads[process.serial] = Read(epoch: epoch)
            return finishRead(at: process)
        }
        read.seconds += 1
        reads[process.serial] = read
        if read.seconds > Self.longestRead {
            simulation.checker.report(
                .readsServed,
                "mon.\(process.host.name) has served no read for \(read.seconds) s in epoch \(epoch)")
        }
    }

    /// Waits as a request does.
    private func finishRead(at process: SimulatedProcess, with old: ReadTicket? = nil) {
        let barrier = process.monitor.paxos.reads
        let ticket = barrier.ticket(renewing: old)
        guard let ticket, barrier.admits(ticket) else {
            return barrier.wait(for: ticket) { [weak self, unowned process] reason in
                if reason == .ready { self?.finishRead(at: process, with: ticket) }
            }
        }
        reads[process.serial] = nil
        if let site = SimulatedSites.hosts.firstIndex(where: { $0.contains(process.host.index) }) {
            note(SimulatedSites.names[site])
        }
    }

    private func write(at process: SimulatedProcess) {
        writes += 1
        let session = Session(connection: ConnectionID(.max), name: EntityName(.client, 0))
        session.caps = .allowAll
        let arguments = CommandArguments(
            prefix: "sim set", ["register": .string(Self.register), "text": .string("poll\(writes)")])
        process.monitor.execute(arguments, session: session) { [weak self] reply in
            if reply.code == 0 { self?.note("writes") }
        }
    }

    private func note(_ served: String) {
        if lastServed[served] != nil { lastServed[served] = simulation.now }
    }
}
