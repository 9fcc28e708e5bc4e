import CephCluster
import CephCommands
import CephEncoding
import CephMessages
import Consensus
import ConsensusTypes
import Monitor
import MonitorServices
import SeededRandom

/// Injecting faults, and ending them.
extension Simulation {
    func inject(_ fault: PlannedFault) {
        guard !haveFaultsEnded, !isBusyRecovering else { return }
        let host = hosts[fault.host]
        let other = hosts[fault.other % hosts.count]
        note(.fault(fault.summary(names)))
        switch fault.kind {
        case .crash:
            restartAfter[host.index] = fault.span
            crash(host)
        case .crashAtWrite:
            restartAfter[host.index] = fault.span
            // A leader's writes alternate between accept and commit. The crash may come before or after
            // either.
            deathAtWrite[host.index] = (fault.amount % 12 + 1, fault.amount / 12 % 2 == 0)
        case .partition:
            network.keepsStuck = fault.amount % 2 == 0
            split(fault.other)
            later(fault.span) { $0.network.openAll() }
        case .oneWay:
            network.keepsStuck = fault.amount % 2 == 0
            network.block(host.index, other.index)
            later(fault.span) { $0.network.openAll() }
        case .flap: flap(host, other, until: now + fault.span)
        case .pause: host.pausedUntil = max(host.pausedUntil, now + fault.span)
        case .clock: host.clockError += (fault.amount - 500_000) * 40_000
        case .slowDisk, .slowSyncs:
            host.diskSlowness = fault.kind == .slowDisk ? fault.amount % 2000 + 2 : fault.syncSlowness
            later(fault.span) { _ in host.diskSlowness = 1 }
        case .stalledDisk: host.diskStalledUntil = max(host.diskStalledUntil, now + fault.span)
        case .sharedSlowSyncs, .passingReadErrors, .latentCorruption, .reject, .latency:
            injectCorrelated(fault)
        case .stalls, .freeze, .wrongClock, .rejectInbound: injectMisleading(fault, on: host)
        case .restart:
            stop(host)
            later(fault.span) { $0.start(host) }
        case .diskFull:
            host.isDiskFull = true
            later(fault.span) { simulation in
                host.isDiskFull = false
                simulation.start(host)
            }
        case .bitFlip, .readError, .logHole: corrupt(host, by: fault)
        case .syncError: host.failsNextSync = true
        case .reset:
            if let one = host.process, let peer = other.process, one !== peer { network.reset(one, peer) }
        case .wipe, .oldStore: loseDisk(of: host, fault)
        case .membership: changeMembers(host, fault)
        case .powerCut: cutPower(fault)
        case .upgrade:
            restartAfter[host.index] = fault.span
            crash(host)
            // A new cluster takes its release from its first monitors, so programs change only after the
            // first commit.
            if host.process == nil, checker.newestCommitted > 0 { install(fault.amount, on: host) }
        case .crashAgain:
            restartAfter[host.index] = fault.span
            crash(host)
            interruptAtWrite(of: host, fault)
        }
    }

    func later(_ span: Int64, _ action: @escaping (Simulation) -> Void) {
        schedule(at: now + span) { [unowned self] in
            guard !haveFaultsEnded else { return }
            action(self)
        }
    }

    /// Cuts the power of the hosts in the bit set `other`. They restart at different times.
    private func cutPower(_ fault: PlannedFault) {
        for host in hosts where fault.other >> host.index & 1 == 1 {
            restartAfter[host.index] = fault.span / Int64((fault.amount + Int64(host.index)) % 4 + 1)
            crash(host)
        }
    }

    /// Plans a crash or pause during a restarted monitor's first writes, which may belong to a store sync.
    private func interruptAtWrite(of host: SimulatedHost, _ fault: PlannedFault) {
        let write = fault.amount / 4 % 60 + 1
        if fault.amount % 4 < 2 {
            deathAtWrite[host.index] = (write, fault.amount % 2 == 0)
        } else {
            pauseAtWrite[host.index] = (write, fault.span)
        }
    }

    private func split(_ side: Int) {
        for one in hosts.indices {
            for other in hosts.indices where one != other && side >> one & 1 != side >> other & 1 {
                network.block(one, other)
            }
        }
    }

    private func flap(_ one: SimulatedHost, _ other: SimulatedHost, until end: Int64) {
        guard now < end, one !== other, !haveFaultsEnded else { return network.openAll() }
        network.block(one.index, other.index)
        network.block(other.index, one.index)
        let pause = Int64.random(in: 10_000_000...1_500_000_000, using: &random)
        later(pause) { $0.network.openAll() }
        later(pause * 2) { $0.flap(one, other, until: end) }
    }

    /// Whether a monitor that lost its disk has not caught up yet. No other fault is injected meanwhile,
    /// because a committed value may no longer be on a majority of disks.
    private var isBusyRecovering: Bool {
        guard let index = recovering else { return false }
        if hasFullQuorum, hosts[index].process?.monitor.isInQuorum == true { recovering = nil }
        return recovering != nil
    }

    /// Removes a monitor from the monmap, and later lets it rejoin with a new disk.
    private func changeMembers(_ host: SimulatedHost, _ fault: PlannedFault) {
        // Removals may wait for a quorum and then take effect together. Fewer than three monitors survive no corruption.
        let staying = hosts.filter {
            !$0.isRetired && !$0.isBeingRemoved && newestMap?.contains($0.name) == true
        }
        guard staying.count > 3, staying.contains(where: { $0 === host }) else { return }
        guard let leader = hosts.compactMap(\.process).first(where: { $0.monitor.isLeader }) else { return }
        host.isBeingRemoved = true
        let session = Session(connection: ConnectionID(.max), name: EntityName(.client, 0))
        session.authName = AuthEntityName(.client, "admin")
        session.caps = .allowAll
        leader.wake(at: now) { [unowned self] in
            leader.monitor.execute(
                CommandArguments(prefix: "mon rm", ["name": .string(host.name)]), session: session
            ) { [unowned self] reply in
                guard reply.code == 0 else { return }
                later(fault.span) { $0.rejoin(host) }
            }
        }
    }

    /// The newest monmap that any monitor uses.
    private var newestMap: MonMap? {
        hosts.compactMap { $0.process?.monitor.monmap }.max { $0.epoch < $1.epoch }
    }

    /// Rejoins a removed monitor with a new disk. This waits until the others have elected a leader without
    /// it, because until then its disk may be needed for a majority.
    private func rejoin(_ host: SimulatedHost) {
        let isOut = hosts.contains { other in
            guard let monitor = other.process?.monitor, monitor.isLeader else { return false }
            return !monitor.monmap.contains(host.name)
        }
        guard isOut else { return later(1_000_000_000) { $0.rejoin(host) } }
        guard let fresh = try? mkfs(newestMap, on: host) else { return }
        // The monitor may still be running because it has not noticed its removal.
        takeDown(host)
        host.isRetired = false
        host.isRebuilding = false
        host.corruption = nil
        host.isBeingRemoved = false
        host.isStoreIntact = false
        host.hasLatentCorruption = false
        host.canGoBack = false
        host.program = .own
        checker.forgetNumbers(of: host)
        host.disk.wipe()
        host.disk.apply(fresh, sync: true)
        start(host)
    }

    /// Recreates a joining monitor with the current monmap, as an operator would, if all the members that it
    /// knew have left.
    func recreateOrphanedMonitors() {
        guard let members = newestMap else { return }
        for host in hosts {
            guard let monitor = host.process?.monitor, !members.contains(host.name) else { continue }
            if !monitor.monmap.monitors.contains(where: { members.contains($0.key) }) { rejoin(host) }
        }
    }

    private func loseDisk(of host: SimulatedHost, _ fault: PlannedFault) {
        guard hasFullQuorum, hosts.count > 2, network.isOpen, !hosts.contains(where: \.hasLostStore) else {
            return
        }
        if fault.kind == .oldStore, oldDisks[host.index] == nil {
            // The first such fault on a host only saves the snapshot that later ones restore.
            oldDisks[host.index] = host.disk.copy()
            return
        }
        recovering = host.index
        deathAtWrite = [:]
        pauseAtWrite = [:]
        takeDown(host)
        checker.forgetNumbers(of: host)
        if fault.kind == .oldStore, let old = oldDisks[host.index] {
            host.disk.restore(old)
        } else {
            host.disk.wipe()
            if let fresh = try? mkfs(newestMap, on: host) { host.disk.apply(fresh, sync: true) }
        }
        if fault.amount % 3 == 0 { interruptAtWrite(of: host, fault) }
        schedule(at: now + fault.span) { [unowned self] in start(host) }
    }

    /// Ends all faults.
    func endFaults() {
        haveFaultsEnded = true
        note(.fault("all faults end"))
        network.openAll()
        network.loss = 0
        network.duplication = 0
        network.reordering = 0
        network.delay = 100_000...1_000_000
        network.distance = nil
        deathAtWrite = [:]
        pauseAtWrite = [:]
        for host in hosts {
            host.diskSlowness = 1
            host.diskStalledUntil = 0
            host.isDiskFull = false
            host.failsNextSync = false
            endReadErrors(on: host)
            if let process = host.process, host.corruption != nil { process.noticeCorruption() }
            host.pausedUntil = min(host.pausedUntil, now)
            host.thaw(at: now)
            start(host)
        }
    }
}
