import CephCluster
import CephCommon
import CephEncoding
import CephMessages
import Consensus
import ConsensusTypes
import Monitor
import MonitorServices
import NIOCore
import SeededRandom
import StoreModel

/// A cluster of monitors in virtual time, with clients, injected faults and an invariant checker.
package final class Simulation {
    package let plan: SimulationPlan
    var seed: UInt64 { plan.seed }
    private var time = VirtualTime()
    var random: SeededRandom
    private(set) var hosts: [SimulatedHost] = []
    private var processes: [Int: SimulatedProcess] = [:]
    private var serial = 0
    private(set) var clients: [SimulatedClient] = []
    private(set) var network: Network!
    private(set) var checker: InvariantChecker!
    private(set) lazy var availability = AvailabilityChecker(self)
    let fsid = CephUUID(high: 0x0123_4567_89ab_cdef, low: 0xfedc_ba98_7654_3210)
    private var hash = TraceHash()
    private var lastStates: [MonitorState?] = []

    /// Whether events are recorded in `trace`.
    package var isTracing = false
    package var logLevel = 1
    package private(set) var trace: [TraceEvent] = []

    /// Returns true for messages that are to be dropped. Used by scripts.
    var messageFilter: ((any CephMessage, Int, Int) -> Bool)?
    /// The hosts that crash at one of their coming writes, and whether before or after it.
    var deathAtWrite: [Int: (writes: Int64, isAfter: Bool)] = [:]
    /// The hosts that pause after one of their coming writes, and for how long.
    var pauseAtWrite: [Int: (writes: Int64, span: Int64)] = [:]
    var restartAfter: [Int: Int64] = [:]
    var oldDisks: [Int: SimulatedDisk.Copy] = [:]
    /// The host that has lost its disk. No other fault is injected until it has caught up.
    var recovering: Int?
    var haveFaultsEnded = false
    /// The OSDs and the manager of a stretch cluster.
    var sites: SimulatedSites?

    package init(_ plan: SimulationPlan) throws {
        self.plan = plan
        random = SeededRandom(seed: plan.seed)
        network = Network(self)
        checker = InvariantChecker(self)
        for index in 0..<plan.monitors { hosts.append(SimulatedHost(index: index)) }
        lastStates = hosts.map { _ in nil }
        network.loss = plan.loss
        network.duplication = plan.duplication
        network.reordering = plan.reordering
        network.delay = 100_000...max(plan.slowestMessage, 200_000)
        for host in hosts { host.disk.apply(try mkfs(on: host), sync: true) }
        chooseFirstPrograms()
        for number in 0..<plan.clients { clients.append(SimulatedClient(self, number)) }
        if !plan.isStretched { scheduleFaults() }
    }

    func scheduleFaults() {
        for event in plan.events { schedule(at: now + event.time) { [unowned self] in inject(event) } }
    }

    /// Returns the contents of a new monitor's store.
    /// - Parameter known: the cluster's current monmap, if there is one. With the initial monmap, enough
    ///   monitors on new disks would form a separate cluster.
    func mkfs(_ known: MonMap? = nil, on own: SimulatedHost) throws -> StoreTransaction {
        var map = known ?? MonMap()
        if known == nil {
            map.fsid = fsid
            if plan.electsByConnectivity { map.strategy = .connectivity }
            for host in hosts {
                let isKnown = !plan.knowsAddressesOnly || host === own
                let name = isKnown ? host.name : MonMap.placeholder(host.index)
                map.add(MonInfo(name: name, publicAddresses: host.addresses))
            }
        }
        let keyring = "[mon.]\n\tkey = AQA2gwFrhBYdBRAA7zbzgBrGJdMSMhBgMuGtyA==\n\tcaps mon = \"allow *\"\n"
        return MonitorMkfs(monmap: map, keyring: ByteBuffer(cephText: keyring)).transaction
    }

    // MARK: Time

    var now: Int64 { time.now }
    /// Virtual seconds since the run began.
    package var seconds: Double { Double(now) / 1e9 }
    package var traceHash: UInt64 { hash.value }
    package var violation: Violation? { checker.violation }
    package var writes: Int { checker.writesDone }
    package var reads: Int { checker.readsDone }
    package var messages: Int { network.delivered }
    package var names: [String] { hosts.map(\.name) }

    func schedule(at time: Int64, _ action: @escaping () -> Void) { self.time.schedule(at: time, action) }

    /// Advances virtual time. Returns false if an invariant was violated.
    @discardableResult
    package func run(seconds: Double, until isDone: () -> Bool = { false }) -> Bool {
        let end = now + Int64(seconds * 1e9)
        while checker.violation == nil, !isDone(), let action = time.next(until: end) {
            action()
            checker.countStep()
        }
        return checker.violation == nil
    }

    /// Runs the whole plan: the faults, then a quiet period, then the final checks.
    package func runPlan() -> Violation? {
        let elections = runFaults()
        if plan.comparesAvailability, violation == nil { compareAvailability(lateElections: elections) }
        if let host = plan.periodicHost, violation == nil { comparePresence(of: host) }
        return violation ?? finishAndCheck()
    }

    /// Ends all faults, waits for the cluster to recover, and checks its final state.
    func finishAndCheck() -> Violation? {
        endFaults()
        let quiet = now
        // As in Ceph, a sync that has lost a message restarts after `mon_sync_timeout`, a minute. The majority may depend on it.
        let isSyncing = hosts.contains { $0.process?.monitor.member.state == .synchronizing }
        let lacksWrite = { self.checker.lastWriteTime <= quiet && !self.clients.isEmpty }
        run(seconds: 60) { self.checker.lastWriteTime > quiet + 2_000_000_000 && self.hasFullQuorum }
        let isLate = lacksWrite() && !isSyncing
        for _ in 0..<30 where violation == nil && !isLate && (!hasFullQuorum || lacksWrite()) {
            recreateOrphanedMonitors()
            upgradeExcluded()
            run(seconds: 1) { self.hasFullQuorum && !lacksWrite() }
        }
        if violation == nil, lacksWrite() {
            checker.report(
                .progress, "no write within \(isLate ? 60 : 90) s after the faults ended: \(stateText)")
            return violation
        }
        guard violation == nil else { return violation }
        if !hasFullQuorum {
            checker.report(
                .progress, "no full quorum within 90 s after the faults ended: \(stateText)")
            return violation
        }
        for client in clients { client.stop() }
        sites?.stop()
        run(seconds: 25)
        // A tick may have begun a commit just now.
        if Set(hosts.filter { !$0.isRetired }.map { $0.disk.number(.lastCommitted(StorePrefix.paxos)) }).count
            > 1
            || hosts.contains(where: { $0.process?.monitor.paxos.isActive == false })
        {
            run(seconds: 2)
        }
        if violation == nil { checker.checkFinalRelease() }
        if violation == nil { checker.compareStores() }
        return violation
    }

    func startAll() {
        for host in hosts { start(host) }
        for client in clients { client.start() }
        availability.start()
    }

    var stateText: String {
        hosts.map { host in
            guard let monitor = host.process?.monitor else { return "\(host.name) down" }
            return "\(host.name) \(monitor.state.rawValue) e\(monitor.electionEpoch)"
        }.joined(separator: ", ")
    }

    /// Whether all monitors that were not removed are in one quorum.
    var hasFullQuorum: Bool {
        let staying = hosts.filter { !$0.isRetired }
        guard let leader = staying.compactMap(\.process).first(where: { $0.monitor.isLeader }) else {
            return false
        }
        return leader.monitor.quorum.count == staying.count
            && staying.allSatisfy { $0.process?.monitor.electionEpoch == leader.monitor.electionEpoch }
    }

    // MARK: Processes

    func host(at addresses: EntityAddressVector) -> SimulatedHost? {
        hosts.first { $0.addresses == addresses }
    }

    func process(_ serial: Int) -> SimulatedProcess? { processes[serial] }

    func start(_ host: SimulatedHost) {
        guard host.process == nil, !host.isRetired, plan.tunables.selfRepair || host.corruption == nil else {
            return
        }
        prepareRepair(of: host)
        serial += 1
        let process = SimulatedProcess(self, host, serial: serial)
        host.process = process
        processes[serial] = process
        note(.started(host.index))
        do {
            try process.boot()
        } catch {
            checker.report(.stability, "mon.\(host.name) does not start: \(error)")
        }
    }

    func crash(_ host: SimulatedHost) {
        guard let process = host.process else { return }
        note(.crashed(host.index))
        process.die(&random)
        finish(process)
        let pause = restartAfter.removeValue(forKey: host.index) ?? 1_000_000_000
        schedule(at: now + pause) { [unowned self] in start(host) }
    }

    /// Takes a host down until it is started again.
    func takeDown(_ host: SimulatedHost) {
        guard let process = host.process else { return }
        note(.crashed(host.index))
        process.die(&random)
        finish(process)
    }

    /// Stops a monitor as SIGTERM does.
    func stop(_ host: SimulatedHost) {
        guard let process = host.process else { return }
        note(.crashed(host.index))
        process.monitor.member.resign()
        process.end()
        finish(process)
    }

    private func finish(_ process: SimulatedProcess) {
        network.died(process)
        processes[process.serial] = nil
        lastStates[process.host.index] = nil
        // The release is deferred because the process may be in the middle of a turn.
        schedule(at: now) { process.release() }
    }

    deinit {
        network.forgetStuck()
        for host in hosts {
            let process = host.process
            process?.end()
            process?.release()
        }
    }

    /// Ends a process without a power loss, and starts the next one.
    func restart(_ process: SimulatedProcess) {
        guard process.isAlive else { return }
        note(.crashed(process.host.index))
        process.end()
        finish(process)
        schedule(at: now + 50_000_000) { [unowned self] in start(process.host) }
    }

    /// Handles a monitor that has shut itself down.
    func stopped(_ process: SimulatedProcess, _ reason: String) {
        let host = process.host
        guard !process.hasDiskFailed else { return restart(process) }
        process.end()
        finish(process)
        if host.isDiskFull { return }
        if reason.contains("it must have been removed") {
            host.isRetired = true
            return
        }
        // The host got its program while the cluster's release was being raised. Ceph would lock it out too.
        if host.program.newest < release {
            return schedule(at: now + 1_000_000_000) { [weak self] in self?.upgrade(host) }
        }
        checker.report(.stability, "mon.\(host.name): \(reason)")
    }

    /// For scripts: makes the host crash at its `number`th write from now, and stay down.
    func planDeath(of host: SimulatedHost, at number: Int64, isAfter: Bool) {
        deathAtWrite[host.index] = (number, isAfter)
        restartAfter[host.index] = .max / 2
    }

    /// For scripts: replaces the host's disk with a new store from `mkfs`.
    func replaceDisk(of host: SimulatedHost) throws {
        takeDown(host)
        checker.forgetNumbers(of: host)
        host.disk.wipe()
        host.disk.apply(try mkfs(on: host), sync: true)
    }

    enum Death { case before, after }

    func diesAtWrite(_ process: SimulatedProcess) -> Death? {
        let index = process.host.index
        if let pause = pauseAtWrite[index] {
            pauseAtWrite[index] = pause.writes > 1 ? (pause.writes - 1, pause.span) : nil
            if pause.writes <= 1 {
                process.host.pausedUntil = max(process.host.pausedUntil, now + pause.span)
            }
        }
        guard var death = deathAtWrite[index] else { return nil }
        death.writes -= 1
        deathAtWrite[index] = death.writes > 0 ? death : nil
        return death.writes > 0 ? nil : death.isAfter ? .after : .before
    }

    // MARK: Checks and tracing

    func checkState(of process: SimulatedProcess) {
        guard process.isAlive else { return }
        checker.checkState(at: process)
        guard isTracing else { return }
        let state = MonitorState(process.monitor)
        guard lastStates[process.host.index] != state else { return }
        lastStates[process.host.index] = state
        note(.state(process.host.index, state))
    }

    func note(_ what: TraceEvent.What) {
        switch what {
        case .arrived(let from, let to, let message):
            hash.add(UInt64(bitPattern: now))
            hash.add(UInt64(from * 16 + to) << 16 | UInt64(message.messageType.rawValue))
            if let paxos = message as? MMonPaxos {
                hash.add(UInt64(paxos.op.rawValue) << 32 | paxos.lastCommitted)
            }
        case .sent(let from, _, let message): checker.checkMessage(message, from: from)
        case .crashed(let host), .started(let host): hash.add(UInt64(bitPattern: now) ^ UInt64(host))
        default: break
        }
        if isTracing { trace.append(TraceEvent(time: now, what: what)) }
    }

    func drops(_ message: any CephMessage, _ from: Int, _ to: Int) -> Bool {
        messageFilter?(message, from, to) ?? false
    }

    /// Encodes and decodes one in 16 messages, to exercise the wire format.
    func recoded(_ message: MessageEnvelope) -> MessageEnvelope {
        guard random.next() % 16 == 0 else { return message }
        let (front, version) = message.body.encodedPayload()
        guard
            let body = try? MessageCatalog.decode(
                type: message.body.messageType, version: version.version, compatible: version.compatible,
                front: front, data: message.body.data)
        else {
            checker.report(.stability, "\(message.body) cannot be decoded")
            return message
        }
        var copy = message
        copy.body = body
        return copy
    }
}
