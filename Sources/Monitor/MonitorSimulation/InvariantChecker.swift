import CephCluster
import CephCommon
import CephEncoding
import CephMessages
import Consensus
import ConsensusTypes
import Monitor
import NIOCore
import StoreModel

/// The properties that must hold in every run.
package enum Invariant: String, Sendable {
    case oneValue = "one value per version"
    case nothingLost = "committed values are never lost"
    case leadersStore = "the leader's store alone has every acknowledged commit"
    case uniqueGlobalIDs = "global ids are unique"
    case monotonicCounters = "versions and proposal numbers never decrease on a disk"
    case uniqueNumbers = "each proposal number is used by one leader"
    case oneLeader = "at most one leader in an election epoch"
    case linearizable = "reads and writes are linearizable"
    case sameReply = "a write gets the same reply from any leader"
    case onceOnly = "a request is executed at most once"
    case equalStores = "stores are equal after all faults end"
    case progress = "writes resume after all faults end"
    case electionsEnd = "every election has a timeout"
    case readsServed = "every quorum member answers reads"
    case neverWorse = "failover and self-repair cause no outage"
    case steadyQuorum = "a steady fault leads to a steady quorum"
    case staysInQuorum = "a monitor that Ceph's timers would keep stays in the quorum"
    case daemonsReplaced = "a dead daemon is dropped within its grace"
    case stability = "no monitor aborts"
    case monitorInvariants = "a monitor's own invariants hold"
    case siteLost = "writes continue after a site fails"
    case siteBack = "a stretch cluster recovers by itself"
    case release = "the release follows the oldest ceph-mon, and never decreases"
    case newestData = "no site serves alone without the newest data"
}

/// An invariant violation found in a run.
package struct Violation: Error, Sendable, CustomStringConvertible {
    package var invariant: Invariant
    package var text: String
    /// The time of the violation in virtual seconds.
    package var time: Double
    package var description: String { "\(invariant.rawValue): \(text) (at \(time) s)" }
}

/// The invariant checker. It observes every write, message, state and reply, and compares them with the
/// history of committed values.
final class InvariantChecker {
    unowned let simulation: Simulation
    private(set) var violation: Violation?

    /// The committed value of each Paxos version.
    private var chosen: [UInt64: ByteBuffer] = [:]
    /// The versions that the current write is the first to commit.
    private var newlyChosen: [UInt64] = []
    private(set) var newestCommitted: UInt64 = 0
    /// When a new version was last committed by any monitor.
    private(set) var lastCommitTime: Int64 = 0
    private var leaders: [UInt32: Int] = [:]
    private var numbers: [UInt64: NumberUser] = [:]
    /// The writes in each version of the register service. Version 1 is empty.
    private var history: [UInt64: [(register: String, text: String)]] = [:]
    /// The version in which each text was written.
    private var written: [String: UInt64] = [:]
    /// The newest version of the registers that any client has seen.
    private(set) var newestSeen: UInt64 = 0
    private(set) var writesDone = 0
    private(set) var readsDone = 0
    private(set) var lastWriteTime: Int64 = 0
    /// The cluster's release, as of the monmap epoch `releaseEpoch`.
    var release = CephRelease.pacific
    var releaseEpoch: UInt32 = 0

    init(_ simulation: Simulation) { self.simulation = simulation }

    func report(_ invariant: Invariant, _ text: String) {
        guard violation == nil else { return }
        violation = Violation(invariant: invariant, text: text, time: Double(simulation.now) / 1e9)
        simulation.note(.verdict("\(invariant.rawValue): \(text)"))
    }

    // MARK: Elections

    private var steps = 0
    private var epochAtCommit: (version: UInt64, epoch: UInt32) = (0, 0)

    /// Detects endless elections, which would keep a run from finishing.
    func countStep() {
        steps += 1
        guard steps % 1024 == 0 else { return }
        let epoch = simulation.hosts.compactMap { $0.process?.monitor.electionEpoch }.max() ?? 0
        if newestCommitted != epochAtCommit.version || epoch < epochAtCommit.epoch {
            epochAtCommit = (newestCommitted, epoch)
        }
        if epoch - epochAtCommit.epoch > 2000 {
            report(.progress, "1000 elections since the last commit: \(simulation.stateText)")
        }
    }

    // MARK: Disks

    /// The keys whose values must never decrease on a disk.
    private static let counters: Set<StoreKey> = [
        StoreKey.lastCommitted(StorePrefix.paxos), StoreKey.acceptedPN, StoreKey.lastPN,
        StoreKey.pendingPN, StoreKey.electionEpoch,
    ]

    func willApply(_ transaction: StoreTransaction, on host: SimulatedHost) {
        var newLast: UInt64?
        for case .put(let key, let value) in transaction.operations {
            guard key.prefix == StorePrefix.paxos || key.prefix == StorePrefix.monitor,
                Self.counters.contains(key)
            else {
                continue
            }
            let new: UInt64 = value.getInteger(at: value.readerIndex, endianness: .little) ?? 0
            let old = host.disk.number(key)
            if new < old {
                report(.monotonicCounters, "mon.\(host.name) writes \(key.key) \(new), it was \(old)")
            }
            switch key.key {
            case StoreKeyName.lastCommitted: newLast = new
            case StoreKeyName.pendingPN:
                let promised = host.disk.number(.acceptedPN)
                if new < promised {
                    report(
                        .monotonicCounters,
                        "mon.\(host.name) accepts under \(new) and has promised \(promised)")
                }
            default: break
            }
        }
        guard let newLast else { return }
        checkCommit(transaction, from: host.disk.number(.lastCommitted(StorePrefix.paxos)), to: newLast, host)
    }

    private func checkCommit(
        _ transaction: StoreTransaction, from old: UInt64, to new: UInt64, _ host: SimulatedHost
    ) {
        guard new > old else { return }
        for version in max(old + 1, new > 200 ? new - 200 : 0)...new {
            var value = host.disk.value(of: StoreKey(StorePrefix.paxos, String(version)))
            for case .put(let key, let put) in transaction.operations
            where key.prefix == StorePrefix.paxos && key.key == String(version) {
                value = put
            }
            guard let value else { continue }
            // When a round commits one version, the value's changes are in the same write.
            choose(value, as: version, by: host, changes: new == old + 1 ? transaction : nil)
        }
    }

    private func choose(
        _ value: ByteBuffer, as version: UInt64, by host: SimulatedHost, changes: StoreTransaction? = nil
    ) {
        if let known = chosen[version] {
            if known != value {
                report(.oneValue, "mon.\(host.name) commits a different value as version \(version)")
            }
            return
        }
        chosen[version] = value
        newlyChosen.append(version)
        newestCommitted = max(newestCommitted, version)
        lastCommitTime = simulation.now
        if let changes = changes ?? (try? CephDecoder.decode(StoreTransaction.self, from: value)) {
            noteRegisters(changes)
        }
    }

    /// Checks that each newly committed value is durable on a majority of disks, so that no power loss can
    /// undo it.
    func checkDurability(for process: SimulatedProcess) {
        guard !newlyChosen.isEmpty else { return }
        let versions = newlyChosen
        newlyChosen = []
        let needed = process.monitor.monmap.majority
        for version in versions {
            let key = StoreKey(StorePrefix.paxos, String(version))
            let holders = simulation.hosts.filter {
                // A leader cannot know that a peon's store was corrupted after it accepted the value.
                $0.disk.value(of: key) == chosen[version] && $0.disk.isDurable(key)
                    || $0.keptStore?.values[key] == chosen[version]
            }
            guard holders.count < needed else { continue }
            report(
                .nothingLost,
                "mon.\(process.host.name) commits version \(version), which"
                    + " \(holders.count) of \(needed) disks hold durably")
        }
    }

    private func noteRegisters(_ change: StoreTransaction) {
        for case .put(let key, let text) in change.operations where key.prefix == RegisterService.prefix {
            guard let version = UInt64(key.key) else { continue }
            var lines: [(register: String, text: String)] = []
            for line in text.cephText.split(separator: "\n") {
                let parts = line.split(separator: "=", maxSplits: 1).map(String.init)
                guard parts.count == 2 else { continue }
                lines.append((parts[0], parts[1]))
                // A request from within the process has no mark, so an election may repeat it.
                if let before = written[parts[1]], parts[0] != AvailabilityChecker.register {
                    report(.onceOnly, "\(line) was executed in version \(before) and in \(version)")
                }
                written[parts[1]] = version
            }
            history[version] = lines
        }
    }

    // MARK: States and messages

    var electionCount: Int { leaders.count }

    /// The last epoch that a different process has led.
    func lastEpoch(notLedBy process: SimulatedProcess) -> UInt32 {
        leaders.filter { $0.value != process.serial }.keys.max() ?? 0
    }

    func checkState(at process: SimulatedProcess) {
        let monitor: Monitor = process.monitor
        let elector = monitor.member.elector
        if monitor.state == .electing, elector.isParticipating, !elector.willTimeOut,
            !monitor.member.isLeavingQuorum
        {
            report(.electionsEnd, "mon.\(process.host.name) has none in epoch \(monitor.electionEpoch)")
        }
        guard monitor.state == .leader else { return }

        checkRelease(of: monitor)
        if monitor.paxos.isActive || monitor.quorum.count == 1 && monitor.paxos.isReadable() {
            checkLeadersStore(of: process.host, holds: monitor.paxos.lastCommitted)
        }
        let epoch = monitor.electionEpoch
        if let known = leaders[epoch] {
            if known != process.serial {
                report(
                    .oneLeader, "mon.\(process.host.name) leads in epoch \(epoch), which already has a leader"
                )
            }
        } else {
            leaders[epoch] = process.serial
        }
    }

    func checkMessage(_ message: any CephMessage, from host: Int) {
        guard let paxos = message as? MMonPaxos else { return }
        if paxos.op == .commit { checkLeadersStore(of: simulation.hosts[host], holds: paxos.lastCommitted) }
        guard paxos.op == .begin else { return }
        let user = NumberUser(
            host: host, process: simulation.hosts[host].process?.serial ?? -1, epoch: paxos.epoch)
        if let known = numbers[paxos.pn], known != user {
            report(.uniqueNumbers, "\(paxos.pn) was used by \(known) and by \(user)")
        }
        numbers[paxos.pn] = user
    }

    /// Forgets the proposal numbers of a host that has lost its disk, and so may reuse them.
    func forgetNumbers(of host: SimulatedHost) {
        numbers = numbers.filter { $0.value.host != host.index }
    }

    /// The leader that proposes values under a proposal number.
    private struct NumberUser: Equatable, CustomStringConvertible {
        let host: Int
        let process: Int
        let epoch: UInt32
        var description: String { "process \(process) in epoch \(epoch)" }
    }

    // MARK: Clients

    private var globalIDs: Set<UInt64> = []

    func issued(globalID id: UInt64, by host: SimulatedHost) {
        if !globalIDs.insert(id).inserted { report(.uniqueGlobalIDs, "mon.\(host.name) issues \(id) again") }
    }

    func checkReply(_ request: ClientRequest, _ ack: MMonCommandAck) {
        guard ack.result == 0 else { return }
        switch request.operation {
        case .command: break
        case .write(let register, let text):
            writesDone += 1
            let answer = ack.data.cephText
            if answer != "\(register)=\(text)" {
                report(.sameReply, "\(request.operation) was answered with «\(answer)»")
            }
            lastWriteTime = simulation.now
            guard let version = written[text] else {
                return report(.nothingLost, "\(request.operation) was answered, and is committed nowhere")
            }
            guard version > request.floor else {
                return report(
                    .linearizable,
                    "\(request.operation) is version \(version), and \(request.floor) had been seen before")
            }
            newestSeen = max(newestSeen, version)
        case .read(let register):
            readsDone += 1
            let answer = ack.data.cephText.split(separator: " ", maxSplits: 1).map(String.init)
            guard let version = answer.first.flatMap({ UInt64($0) }) else {
                return report(.linearizable, "\(request.operation) was answered with nothing")
            }
            guard version >= request.floor else {
                return report(
                    .linearizable,
                    "\(request.operation) shows version \(version), \(request.floor) had been seen before")
            }
            let text = answer.count > 1 ? answer[1] : ""
            guard text == valueOf(register, at: version) else {
                return report(
                    .linearizable,
                    "\(request.operation) shows «\(text)», not «\(valueOf(register, at: version))»")
            }
            newestSeen = max(newestSeen, version)
        }
    }

    private func valueOf(_ register: String, at version: UInt64) -> String {
        var version = version
        while version > 0 {
            if let text = history[version]?.last(where: { $0.register == register })?.text { return text }
            version -= 1
        }
        return ""
    }

    // MARK: Final checks

    /// Compares all stores once the cluster is idle.
    func compareStores() {
        let hosts = simulation.hosts.filter { !$0.isRetired }
        guard let first = hosts.first else { return }
        // These prefixes may differ. As in Ceph, monitor metadata is committed again when it changes.
        let own: Set<String> = [
            StorePrefix.monitor, StorePrefix.monitorStore, StorePrefix.sync, StorePrefix.mkfs,
            StorePrefix.paxos,
        ]
        let expected = first.disk.listing { !own.contains($0) }
        for host in hosts {
            let last = host.disk.number(.lastCommitted(StorePrefix.paxos))
            if last < newestCommitted {
                return report(.nothingLost, "mon.\(host.name) ends at version \(last) of \(newestCommitted)")
            }
            for version in max(host.disk.number(.firstCommitted(StorePrefix.paxos)), 1)...last
            where host.disk.value(of: StoreKey(StorePrefix.paxos, String(version))) != chosen[version] {
                return report(.equalStores, "mon.\(host.name) has a wrong or no paxos/\(version)")
            }
            let found = host.disk.listing { !own.contains($0) }
            guard found.count == expected.count, zip(found, expected).allSatisfy({ $0 == $1 }) else {
                let different = zip(found, expected).first { $0 != $1 }
                return report(
                    .equalStores,
                    "mon.\(host.name) has \(found.count) keys, mon.\(first.name) \(expected.count), different"
                        + " from \(different?.0.key ?? "the end") on")
            }
        }
    }
}
