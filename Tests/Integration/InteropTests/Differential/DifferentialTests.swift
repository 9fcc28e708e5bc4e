import CephEncoding
import Foundation
import TestSupport
import Testing

/// Sends the same random commands and daemon messages to swift-ceph-mon and ceph-mon, lets both restart, tick and
/// sync, and compares results, state and the messages to peers after every step.
@Suite(.tier(.ceph), .enabled(if: CephMonitor.isInstalled, "Ceph's programs are not installed"), .serialized)
struct DifferentialTests {
    private static let steps = Tier.count(60, long: 10_000)
    private static let firstSeed = Tier.seed
    /// Long sequences drift into states in which most commands fail.
    private static let sequenceLength = 500

    @Test func `Random requests have the same effects as with ceph-mon 16.2`() async throws {
        try await compare(at: .pacific, root: nil)
    }

    @Test(.enabled(if: CephRoot.reef != nil, "CEPH_REEF_ROOT is not set"))
    func `Random requests have the same effects as with ceph-mon 18.2`() async throws {
        try await compare(at: .reef, root: CephRoot.reef)
    }

    @Test(.enabled(if: CephRoot.quincy != nil, "CEPH_QUINCY_ROOT is not set"))
    func `Random requests have the same effects as with ceph-mon 17.2`() async throws {
        try await compare(at: .quincy, root: CephRoot.quincy)
    }

    @Test(.enabled(if: CephRoot.squid != nil, "CEPH_SQUID_ROOT is not set"))
    func `Random requests have the same effects as with ceph-mon 19.2`() async throws {
        try await compare(at: .squid, root: CephRoot.squid)
    }

    @Test(.enabled(if: CephRoot.tentacle != nil, "CEPH_TENTACLE_ROOT is not set"))
    func `Random requests have the same effects as with ceph-mon 20.2`() async throws {
        try await compare(at: .tentacle, root: CephRoot.tentacle)
    }

    @Test(.enabled(if: CephRoot.umbrella != nil, "CEPH_UMBRELLA_ROOT is not set"))
    func `Random requests have the same effects as with ceph-mon 21.2`() async throws {
        try await compare(at: .umbrella, root: CephRoot.umbrella)
    }

    @Test func `Subscribers and daemons receive the same messages as from ceph-mon 16.2`() async throws {
        try await compareDeliveries(at: .pacific, root: nil)
    }

    @Test(.enabled(if: CephRoot.reef != nil, "CEPH_REEF_ROOT is not set"))
    func `Subscribers and daemons receive the same messages as from ceph-mon 18.2`() async throws {
        try await compareDeliveries(at: .reef, root: CephRoot.reef)
    }

    @Test(.enabled(if: CephRoot.quincy != nil, "CEPH_QUINCY_ROOT is not set"))
    func `Subscribers and daemons receive the same messages as from ceph-mon 17.2`() async throws {
        try await compareDeliveries(at: .quincy, root: CephRoot.quincy)
    }

    @Test(.enabled(if: CephRoot.squid != nil, "CEPH_SQUID_ROOT is not set"))
    func `Subscribers and daemons receive the same messages as from ceph-mon 19.2`() async throws {
        try await compareDeliveries(at: .squid, root: CephRoot.squid)
    }

    @Test(.enabled(if: CephRoot.tentacle != nil, "CEPH_TENTACLE_ROOT is not set"))
    func `Subscribers and daemons receive the same messages as from ceph-mon 20.2`() async throws {
        try await compareDeliveries(at: .tentacle, root: CephRoot.tentacle)
    }

    @Test(.enabled(if: CephRoot.umbrella != nil, "CEPH_UMBRELLA_ROOT is not set"))
    func `Subscribers and daemons receive the same messages as from ceph-mon 21.2`() async throws {
        try await compareDeliveries(at: .umbrella, root: CephRoot.umbrella)
    }

    private func compareDeliveries(at release: CephRelease, root: CephRoot?) async throws {
        var generator = try StepGenerator(release: release, seed: Self.firstSeed)
        let steps = try generator.setup() + generator.deliverySteps()
        let pair = try await MonitorPair(
            release: release, root: root, hasPeon: true, deliberate: DeliberateDifferences(release: release))
        let count = try await run(steps, on: pair, seed: Self.firstSeed)
        await pair.shutDown()
        print("\(release.name): \(pair.comparedMessages) messages compared")
        #expect(count == steps.count, "the states differ, so the remaining steps did not run")
    }

    private func compare(at release: CephRelease, root: CephRoot?) async throws {
        let deliberate = try DeliberateDifferences(release: release)
        var (seed, done, accepted) = (Self.firstSeed, 0, 0)
        var effective: [String: Int] = [:]
        while done < Self.steps {
            var generator = try StepGenerator(release: release, seed: seed)
            let pair = try await MonitorPair(release: release, root: root, deliberate: deliberate)
            let setup = try generator.setup()
            let steps = try (0..<min(Self.sequenceLength, Self.steps - done)).map { _ in try generator.next()
            }
            let count = try await run(setup + steps, on: pair, seed: seed)
            accepted += pair.acceptedCommands - setup.count { if case .command = $0 { true } else { false } }
            effective.merge(pair.effectiveSteps, uniquingKeysWith: +)
            await pair.shutDown()
            try #require(count > setup.count, "the monitors differ during the setup")
            done += count - setup.count
            seed &+= 1
        }
        let kinds =
            ["merge", "mds beacon", "mgr beacon", "ticks"] + (release >= .tentacle ? ["gateway beacon"] : [])
        let changes = kinds.map { "\($0) \(effective[$0] ?? 0)" }.joined(separator: ", ")
        print(
            "\(release.name): \(done) steps from seeds \(Self.firstSeed) to \(seed &- 1); \(accepted) commands accepted;"
                + " steps that changed the state: \(changes)")
        #expect(accepted > done / 6, "too few commands were valid for a meaningful comparison")
        // Ticks may find nothing to do.
        #expect(
            kinds.filter { $0 != "ticks" && effective[$0] == nil } == [], "the monitors ignore these steps")
    }

    /// Runs steps until the monitors' states differ.
    /// - Returns: the number of steps that were run.
    private func run(_ steps: [DifferentialStep], on pair: MonitorPair, seed: UInt64) async throws -> Int {
        for (index, step) in steps.enumerated() {
            let outcome = try await pair.run(step)
            if let divergence = outcome.divergence {
                Issue.record("TEST_SEED=\(seed), step \(index): \(step): \(divergence)")
            } else if !outcome.canContinue {
                print("seed \(seed) ends with a listed difference at step \(index): \(step)")
            }
            guard outcome.canContinue else { return index + 1 }
        }
        return steps.count
    }
}
