import Monitor
import Testing

@testable import MonitorSimulation

/// A judge that misses a mistake would be none: each that can be planted is found, by an invariant that it breaks. So are
/// the rules that a monitor keeps in production too: those mistakes that break one are stopped by it, before harm is done.
@Suite struct PlantedFaultTests {
    /// Under which faults a mistake shows soon, and what may be said of it first. Nothing of those that need the monitors'
    /// rules: their harm takes more than a few runs to be seen.
    private static func plan(for mistake: PlantedFault) -> (
        kinds: Set<PlannedFault.Kind>, broken: Set<Invariant>
    ) {
        switch mistake {
        case .acceptLowerNumber: ([.crash, .powerCut], [.noWayBack])
        case .skipAcceptedValue, .commitWithMinority, .acknowledgeUnsynced: ([.crash], [.nothingLost])
        case .forgetUncommitted, .dropPendingVersion: ([], [.oneValue])
        case .reuseProposalNumber, .electOnEvenEpoch: ([.crash], [.noWayBack])
        case .readWithoutLease: ([.oneWay, .pause], [.linearizable])
        case .forgetPromise: ([], [.linearizable])
        case .readWhileWriting: ([], [.leadersStore])
        case .skipCommitSync: ([], [.leadersStore, .nothingLost])
        case .copyFromAnyPeer: ([], [.oneValue, .linearizable, .nothingLost])
        case .trustOwnGlobalIDs: ([], [.uniqueGlobalIDs])
        case .applyForwardedTwice: ([.crash], [.onceOnly])
        case .resumeHalfSync: ([], [.stability, .linearizable, .equalStores])
        case .trimPastSync: ([.crashAgain, .wipe], [.equalStores, .linearizable, .stability, .nothingLost])
        case .commitUnderOldLease, .winWithMinority: ([.oneWay, .pause, .crash], [])
        case .voteTwice, .leadUnpromised, .reuseVersion, .overlapRounds, .keepLeaseWhenAccepting, .trimNewest:
            ([.crash, .pause], [])
        }
    }

    private func firstViolation(
        of mistake: PlantedFault, heedingRules: Bool, seeds: ClosedRange<UInt64>
    ) throws -> Violation? {
        for seed in seeds {
            var plan = SimulationPlan(
                seed: seed, monitors: 3, seconds: 40, kinds: Self.plan(for: mistake).kinds)
            if mistake == .forgetPromise { plan.callElectionsWithoutLeader() }
            if mistake == .readWhileWriting { plan.slowLeadersDisk() }
            if [.forgetUncommitted, .dropPendingVersion].contains(mistake) { plan.cutOffCommit() }
            if mistake == .resumeHalfSync { plan.cutCopyShort(atPlace: Int(seed)) }
            if mistake == .copyFromAnyPeer { plan.corruptLastHolder() }
            if mistake == .trustOwnGlobalIDs { plan.forgetRangeOfGlobalIDs() }
            plan.faults = [mistake]
            plan.heedsRules = heedingRules
            if [.trimPastSync, .resumeHalfSync, .trimNewest].contains(mistake) {
                (plan.tunables.paxosMin, plan.tunables.paxosTrimMin) = (5, 2)
                plan.tunables.syncMaxPayloadKeys = 5
            }
            guard let violation = try Simulation(plan).runPlan() else { continue }
            print("\(mistake.rawValue), seed \(seed): \(violation)")
            return violation
        }
        return nil
    }

    @Test(arguments: PlantedFault.allCases.filter { !plan(for: $0).broken.isEmpty })
    func `a planted mistake is found`(_ mistake: PlantedFault) throws {
        let broken = Self.plan(for: mistake).broken
        let violation = try #require(
            try firstViolation(of: mistake, heedingRules: false, seeds: 1...60),
            "it broke nothing in 60 seeds")
        #expect(broken.contains(violation.invariant), "\(violation)")
    }

    @Test(arguments: PlantedFault.allCases.filter(\.breaksRule))
    func `a monitor that would break its own rules stops`(_ mistake: PlantedFault) throws {
        let violation = try #require(
            try firstViolation(of: mistake, heedingRules: true, seeds: 1...60), "it broke nothing in 60 seeds"
        )
        #expect(violation.invariant == .ownRules, "\(violation)")
    }

    @Test func `every mistake is checked by an invariant or by a rule`() {
        #expect(PlantedFault.allCases.filter { Self.plan(for: $0).broken.isEmpty && !$0.breaksRule } == [])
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

    @Test func `the same runs break nothing without a mistake`() throws {
        for seed in UInt64(1)...8 {
            let plan = SimulationPlan(
                seed: seed, monitors: 3, seconds: 40, kinds: [.crashAgain, .wipe, .powerCut, .oneWay])
            let violation = try Simulation(plan).runPlan()
            #expect(violation == nil, "seed \(seed)")
        }
    }
}

extension SimulationPlan {
    /// A monitor restarts and issues ids from a new range. Then its store goes back to before that range was committed.
    fileprivate mutating func forgetRangeOfGlobalIDs() {
        let second: Int64 = 1_000_000_000
        for (kind, time) in [
            (PlannedFault.Kind.oldStore, 2 * second), (.crash, 3 * second), (.oldStore, 12 * second),
        ] {
            events.append(PlannedFault(kind: kind, time: time, span: second, host: 1, other: 0, amount: 1))
        }
    }

    /// Two monitors commit without the third. Then one of them goes down, the other's store is corrupt, and the third
    /// returns.
    fileprivate mutating func corruptLastHolder() {
        let second: Int64 = 1_000_000_000
        events += [
            PlannedFault(kind: .crash, time: 4 * second, span: 9 * second, host: 2, other: 0, amount: 0),
            PlannedFault(kind: .crash, time: 12 * second, span: 15 * second, host: 0, other: 0, amount: 0),
            PlannedFault(kind: .logHole, time: 12 * second, span: second, host: 1, other: 0, amount: 0),
        ]
    }

    /// A monitor loses its disk, and dies while it copies another's store. That does harm only near the copy's end, and if the
    /// others have not gone far when it is back: random faults seldom do all that.
    /// - Parameter place: chooses among its 22nd to 33rd write, where the copy ends.
    fileprivate mutating func cutCopyShort(atPlace place: Int) {
        let second: Int64 = 1_000_000_000
        (clients, thinkTime) = (1, 2 * second)
        // The amounts that stand for a death.
        let amounts = (Int64(84)..<132).filter { $0 % 3 == 0 && $0 % 4 < 2 }
        events.append(
            PlannedFault(
                kind: .wipe, time: 30 * second, span: second / 100, host: 2, other: 0,
                amount: amounts[place % amounts.count]))
    }

    /// The leader takes so long to apply a value that a peon's client is answered, and another one reads, meanwhile.
    fileprivate mutating func slowLeadersDisk() {
        (clients, thinkTime) = (8, 30_000_000)
        events.append(
            PlannedFault(kind: .slowDisk, time: 2_000_000_000, span: span / 2, host: 0, other: 0, amount: 200)
        )
    }

    /// The leader is the last to accept, and is cut off meanwhile: it commits a value, and no peon hears of that.
    fileprivate mutating func cutOffCommit() {
        slowLeadersDisk()
        events.append(
            PlannedFault(
                kind: .partition, time: 4_000_000_000, span: span / 2, host: 0, other: 1, amount: 1))
    }

    /// The leader is cut off, and the others elect before its lease is over, because one of them starts again.
    fileprivate mutating func callElectionsWithoutLeader() {
        (clients, thinkTime) = (8, 30_000_000)
        let milliseconds: Int64 = 1_000_000
        for time in stride(from: 8000 * milliseconds, to: span, by: Int(8000 * milliseconds)) {
            events.append(
                PlannedFault(
                    kind: .partition, time: time, span: 3000 * milliseconds, host: 0, other: 1, amount: 0))
            events.append(
                PlannedFault(
                    kind: .crash, time: time + 50 * milliseconds, span: 5 * milliseconds, host: 2, other: 0,
                    amount: 0))
        }
    }
}
