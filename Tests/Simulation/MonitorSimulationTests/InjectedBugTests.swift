import Consensus
import ConsensusTypes
import Foundation
import Monitor
import TestSupport
import Testing

@testable import MonitorSimulation

/// Verifies that the invariant checker finds every injectable bug, and that a monitor's own invariant checks stop the
/// bugs that they cover before any data is harmed. `tools/dev/mutation/run --bugs` runs those tests once for each bug.
@Suite(.tier(.slow)) struct InjectedBugTests {
    /// The faults that expose a bug quickly, and the invariants that it may violate first. The second set is empty for
    /// bugs that only the monitor's own checks catch, because their damage takes many runs to appear.
    private static func plan(for bug: InjectedBug) -> (
        kinds: Set<PlannedFault.Kind>, broken: Set<Invariant>
    ) {
        switch bug {
        case .acceptLowerNumber: ([.crash, .powerCut], [.monotonicCounters])
        case .skipAcceptedValue, .commitWithMinority, .acknowledgeUnsynced: ([.crash], [.nothingLost])
        case .forgetUncommitted, .dropPendingVersion: ([], [.oneValue])
        case .reuseProposalNumber, .electOnEvenEpoch: ([.crash], [.monotonicCounters])
        case .readWithoutLease: ([.freeze], [.linearizable])
        case .forgetPromise, .trustRefusal: ([.reject], [.linearizable])
        case .starveLeases: ([], [.readsServed])
        case .leaveWithoutPermit: ([], [.neverWorse])
        case .readWhileWriting: ([], [.leadersStore])
        case .skipCommitSync: ([], [.leadersStore, .nothingLost])
        case .copyFromAnyPeer: ([], [.oneValue, .linearizable, .nothingLost])
        case .trustOwnGlobalIDs: ([], [.uniqueGlobalIDs])
        case .applyForwardedTwice: ([.crash], [.onceOnly])
        case .resumeHalfSync: ([], [.stability, .linearizable, .equalStores])
        case .trimPastSync: ([.crashAgain, .wipe], [.equalStores, .linearizable, .stability, .nothingLost])
        case .commitUnderOldLease, .winWithMinority: ([.oneWay, .pause, .crash], [])
        case .voteTwice, .leadUnpromised, .overlapRounds, .keepLeaseWhenAccepting, .trimNewest:
            ([.crash, .pause], [])
        }
    }

    private func firstViolation(
        of bug: InjectedBug, enforcingInvariants: Bool, seeds: ClosedRange<UInt64>
    ) throws -> Violation? {
        for seed in seeds {
            var plan = SimulationPlan(
                seed: seed, monitors: 3, seconds: 40, kinds: Self.plan(for: bug).kinds)
            if bug == .readWhileWriting { plan.slowLeadersDisk() }
            if [.forgetUncommitted, .dropPendingVersion].contains(bug) { plan.cutOffCommit() }
            if bug == .resumeHalfSync { plan.cutCopyShort(atWrite: Int(seed)) }
            if bug == .copyFromAnyPeer { plan.corruptLastHolder() }
            if bug == .trustOwnGlobalIDs { plan.forgetRangeOfGlobalIDs() }
            if bug == .leaveWithoutPermit { plan = .slowSite(seed: seed) }
            plan.usesLeases = [
                .forgetPromise, .trustRefusal, .starveLeases, .commitUnderOldLease, .keepLeaseWhenAccepting,
            ].contains(bug)
            plan.enforcesMonitorInvariants = enforcingInvariants
            if [.trimPastSync, .resumeHalfSync, .trimNewest].contains(bug) {
                plan.tunables.paxosMin = 5
                plan.tunables.paxosTrimMin = 2
                plan.tunables.syncMaxPayloadKeys = 5
            }
            guard let violation = try Simulation(plan).runPlan() else { continue }
            print("\(bug.rawValue), seed \(seed): \(violation)")
            return violation
        }
        return nil
    }

    @Test(.needsInjectedBug, arguments: InjectedBug.applied.filter { !plan(for: $0).broken.isEmpty })
    func `the invariant checker finds an injected bug`(_ bug: InjectedBug) throws {
        let broken = Self.plan(for: bug).broken
        let violation = try #require(
            try firstViolation(of: bug, enforcingInvariants: false, seeds: 1...60),
            "no violation in 60 seeds")
        #expect(broken.contains(violation.invariant), "\(violation)")
    }

    @Test(.needsInjectedBug, arguments: InjectedBug.applied.filter(\.isCaughtByMonitor))
    func `a monitor stops before it violates one of its own invariants`(_ bug: InjectedBug) throws {
        let violation = try #require(
            try firstViolation(of: bug, enforcingInvariants: true, seeds: 1...60), "no violation in 60 seeds"
        )
        #expect(violation.invariant == .monitorInvariants, "\(violation)")
    }

    @Test func `every bug is covered by the invariant checker or by the monitor`() {
        #expect(
            InjectedBug.allCases.filter { Self.plan(for: $0).broken.isEmpty && !$0.isCaughtByMonitor } == []
        )
    }

    @Test func `every bug has a patch, and every patch a test`() throws {
        let patches = try FileManager.default.contentsOfDirectory(
            atPath: "\(Repository.root.path)/tools/dev/mutation/bugs")
        #expect(Set(patches) == Set(InjectedBug.allCases.map { "\($0.rawValue).patch" }))
    }

    @Test func `a corrupt monitor waits for the only peer that has the newest values`() throws {
        var plan = SimulationPlan(seed: 1, monitors: 3, seconds: 40)
        plan.corruptLastHolder()
        #expect(try Simulation(plan).runPlan() == nil)
    }

    @Test func `a monitor whose store went back in time issues no global id twice`() throws {
        var plan = SimulationPlan(seed: 1, monitors: 3, seconds: 25)
        plan.forgetRangeOfGlobalIDs()
        #expect(try Simulation(plan).runPlan() == nil)
    }

    @Test func `slow disks on all members break nothing`() throws {
        var plan = SimulationPlan(seed: 1, monitors: 3, seconds: 10)
        plan.slowLeadersDisk()
        plan.events += [1, 2].map {
            PlannedFault(
                kind: .slowDisk, time: 2_000_000_000, span: plan.span / 2, host: $0, other: 0, amount: 200)
        }
        #expect(try Simulation(plan).runPlan() == nil)
    }

    @Test func `slow syncs on all monitors, or at one site, cause no outage`() throws {
        var plan = SimulationPlan(seed: 1, monitors: 3, seconds: 40)
        plan.slowSyncs(of: 0b111)
        #expect(try Simulation(plan).runPlan() == nil)
        #expect(try Simulation(.slowSite(seed: 1)).runPlan() == nil)
    }

    @Test func `the same runs break nothing without an injected bug`() throws {
        for seed in UInt64(1)...8 {
            let plan = SimulationPlan(
                seed: seed, monitors: 3, seconds: 40, kinds: [.crashAgain, .wipe, .powerCut, .oneWay])
            let violation = try Simulation(plan).runPlan()
            #expect(violation == nil, "seed \(seed)")
        }
    }
}

extension SimulationPlan {
    /// Each sync takes 0.8 s on the hosts in a bit set, while enough clients write to keep Paxos busy.
    fileprivate mutating func slowSyncs(of hosts: Int) {
        clients = 8
        events = [
            PlannedFault(
                kind: .sharedSlowSyncs, time: 6_000_000_000, span: span, host: 0, other: hosts, amount: 3500)
        ]
        comparesAvailability = true
    }

    fileprivate static func slowSite(seed: UInt64) -> SimulationPlan {
        var plan = SimulationPlan(correlatedSeed: seed, monitors: 5)
        plan.slowSyncs(of: 0b1100)
        (plan.isStretched, plan.clients) = (true, 1)
        return plan
    }

    /// A monitor restarts and issues ids from a new range. Then its store goes back to before that range was committed.
    fileprivate mutating func forgetRangeOfGlobalIDs() {
        let second: Int64 = 1_000_000_000
        for (kind, time) in [
            (PlannedFault.Kind.oldStore, 2 * second), (.crash, 3 * second), (.oldStore, 12 * second),
        ] {
            events.append(PlannedFault(kind: kind, time: time, span: second, host: 1, other: 0, amount: 1))
        }
    }

    /// Two monitors commit without the third. Then one of the two goes down, the other's store is corrupt, and the third
    /// returns.
    fileprivate mutating func corruptLastHolder() {
        let second: Int64 = 1_000_000_000
        events += [
            PlannedFault(kind: .crash, time: 4 * second, span: 9 * second, host: 2, other: 0, amount: 0),
            PlannedFault(kind: .crash, time: 12 * second, span: 15 * second, host: 0, other: 0, amount: 0),
            PlannedFault(kind: .logHole, time: 12 * second, span: second, host: 1, other: 0, amount: 0),
        ]
    }

    /// A monitor loses its disk, and crashes during its full sync. The crash does harm only near the end of the sync, and
    /// only if the others commit little before the restart. Random faults rarely combine these conditions.
    /// - Parameter position: selects one of the monitor's 22nd to 33rd writes, where the sync ends.
    fileprivate mutating func cutCopyShort(atWrite position: Int) {
        let second: Int64 = 1_000_000_000
        (clients, thinkTime) = (1, 2 * second)
        // These amounts select a crash rather than a pause.
        let amounts = (Int64(84)..<132).filter { $0 % 3 == 0 && $0 % 4 < 2 }
        events.append(
            PlannedFault(
                kind: .wipe, time: 30 * second, span: second / 100, host: 2, other: 0,
                amount: amounts[position % amounts.count]))
    }

    /// The leader takes so long to apply a value that a peon's client is answered, and another one reads, meanwhile.
    fileprivate mutating func slowLeadersDisk() {
        (clients, thinkTime) = (8, 30_000_000)
        events.append(
            PlannedFault(kind: .slowDisk, time: 2_000_000_000, span: span / 2, host: 0, other: 0, amount: 200)
        )
    }

    /// The leader is the last to accept, and is cut off meanwhile: it commits a value, and no peon receives the commit.
    fileprivate mutating func cutOffCommit() {
        slowLeadersDisk()
        events.append(
            PlannedFault(
                kind: .partition, time: 4_000_000_000, span: span / 2, host: 0, other: 1, amount: 1))
    }
}

extension Trait where Self == ConditionTrait {
    fileprivate static var needsInjectedBug: Self {
        .enabled(if: !InjectedBug.applied.isEmpty, "INJECTED_BUG is not set")
    }
}
