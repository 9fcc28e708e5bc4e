import CephEncoding
import CephMessages
import CephPlacement
import Foundation
import NIOCore
import TestSupport

/// Two clusters of one or two monitors each, swift-ceph-mon and ceph-mon, that undergo the same steps.
final class MonitorPair {
    struct Outcome {
        /// A difference that is not listed as deliberate.
        var divergence: String?
        /// False if the states may differ, so that further steps would prove nothing.
        var canContinue = true
    }

    private var swift: ComparedMonitor
    private var ceph: ComparedMonitor
    private let deliberate: DeliberateDifferences
    /// The number of commands that both monitors have accepted.
    private(set) var acceptedCommands = 0
    /// The number of steps that have changed the state, by subject.
    private(set) var effectiveSteps: [String: Int] = [:]
    /// The number of messages from ceph-mon that have been compared.
    private(set) var comparedMessages = 0
    private var lastState: ComparedState

    init(release: CephRelease, root: CephRoot?, hasPeon: Bool = false, deliberate: DeliberateDifferences)
        async throws
    {
        self.deliberate = deliberate
        lastState = ComparedState(release: release)
        swift = try await ComparedMonitor(runsCeph: false, hasPeon: hasPeon, release: release, root: root)
        ceph = try await ComparedMonitor(runsCeph: true, hasPeon: hasPeon, release: release, root: root)
    }

    func shutDown() async {
        await swift.shutDown()
        await ceph.shutDown()
    }

    func run(_ step: DifferentialStep) async throws -> Outcome {
        do {
            for side in [swift, ceph] { try await side.beginStep() }
            if let outcome = try await apply(step) { return outcome }
            let outcome = try await compareStates(after: step)
            guard outcome.canContinue else { return outcome }
            return compare(
                [(try await swift.transcriptOfStep(), try await ceph.transcriptOfStep())], after: step)
        } catch {
            guard let reason = ceph.crashReason else { throw error }
            return outcome("crashes ceph-mon: \(reason)", of: step, canContinue: false)
        }
    }

    /// - Returns: nil if the states remain to be compared.
    private func apply(_ step: DifferentialStep) async throws -> Outcome? {
        let sides = [swift, ceph]
        switch step {
        case .command(let prefix, let json):
            if let outcome = try await send(json, of: step) { return outcome }
            // These commands suspend failover for 5 s. A later step must not race with the end of that time.
            if prefix == "nvme-gw delete" || prefix == "nvme-gw disable" {
                try await Task.sleep(for: .seconds(5))
            }
        case .message(let event, let osd): for side in sides { try await side.send(event, from: osd) }
        case .mds(let event, let name): for side in sides { try await side.send(event, fromMDS: name) }
        case .manager(let event, let name):
            for side in sides { try await side.send(event, fromManager: name) }
        case .gateway(let event, let name):
            for side in sides { try await side.send(event, fromGateway: name) }
        case .request(let request): for side in sides { try await side.send(request) }
        case .route(let route): for side in sides { side.route = route }
        case .listen: for side in sides { try await side.startListeners() }
        case .trimHistory: try await trimHistory()
        case .survey: return try await survey()
        case .beginMerge(let pool): return try await beginMerge(in: pool, step)
        case .ticks(let expiry): try await runTicks(expiry)
        case .sync:
            let differences = try await swift.stateAfterSync().differences(
                from: try await ceph.stateAfterSync())
            if !differences.isEmpty { return outcome(of: differences, after: step) }
            // After an election, swift-ceph-mon keeps only the failure reports of connected OSDs, and the simulated
            // OSDs have disconnected. A restart makes ceph-mon drop the reports too.
            try await restart()
        case .restart: try await restart()
        case .exchangeStores: try await exchangeStores()
        }
        return nil
    }

    private func exchangeStores() async throws {
        (swift, ceph) = (ceph, swift)
        try await restart()
    }

    private func restart(ticks: Bool = false) async throws {
        try await swift.restart(runsCeph: false, ticks: ticks)
        try await ceph.restart(runsCeph: true, ticks: ticks)
    }

    private func compareStates(after step: DifferentialStep) async throws -> Outcome {
        // A monitor may commit the consequences of a step, such as health checks, a little later.
        var timeout = Timeout(2)
        while true {
            let own = try await swift.settledState()
            let differences = own.differences(from: try await ceph.settledState())
            guard differences.isEmpty || timeout.isOver() else { continue }
            if !own.hasSameValues(as: lastState) { effectiveSteps[step.subject, default: 0] += 1 }
            lastState = own
            return outcome(of: differences, after: step)
        }
    }

    private func outcome(of differences: [String], after step: DifferentialStep) -> Outcome {
        let unlisted = differences.filter { !deliberate.contains("state \($0)", of: step) }
        return Outcome(
            divergence: unlisted.isEmpty ? nil : "state " + unlisted.prefix(5).joined(separator: "; "),
            canContinue: differences.isEmpty)
    }

    private func beginMerge(in pool: String, _ step: DifferentialStep) async throws -> Outcome? {
        let map = try await swift.osdMap()
        let count = map.pool(named: pool).flatMap { map.pools[$0]?.pgNum } ?? 2
        for name in ["pgp_num_actual", "pg_num_actual"] {
            let json =
                #"{"prefix":"osd pool set","pool":"\#(pool)","var":"\#(name)","val":"\#(Int(count) - 1)"}"#
            if let outcome = try await send(json, of: step) { return outcome }
        }
        return nil
    }

    // MARK: Messages to peers

    private func compare(_ transcripts: [(own: Transcript, ceph: Transcript)], after step: DifferentialStep)
        -> Outcome
    {
        comparedMessages += transcripts.reduce(0) { $0 + $1.ceph.count }
        let unlisted = transcripts.flatMap { $0.own.differences(from: $0.ceph) }
            .filter { !deliberate.contains($0, of: step) }
        guard !unlisted.isEmpty else { return Outcome() }
        return Outcome(
            divergence: "\(unlisted.count) differences:\n" + unlisted.prefix(100).joined(separator: "\n"))
    }

    /// Both programs serve the same store in turn, so that their messages can be compared byte for byte.
    private func survey() async throws -> Outcome {
        for side in [swift, ceph] { await side.stopListeners() }
        let ownOnOwnStore = try await SubscriptionSurvey.run(on: swift)
        let cephOnCephStore = Tier.current == .all ? try await SubscriptionSurvey.run(on: ceph) : nil
        try await exchangeStores()
        var transcripts = [(own: ownOnOwnStore, ceph: try await SubscriptionSurvey.run(on: ceph))]
        if let cephOnCephStore {
            transcripts.append((try await SubscriptionSurvey.run(on: swift), cephOnCephStore))
        }
        return compare(transcripts, after: .survey)
    }

    private func trimHistory() async throws {
        for side in [swift, ceph] { try await side.addHistory() }
        try await restart(ticks: true)
        for side in [swift, ceph] {
            try await side.wait(for: "a trim") { try await side.versions().oldestOSDMap > 1 }
            try await side.awaitProposals()
        }
        try await restart()
    }

    // MARK: Ticks

    /// A running monitor keeps the tick that it has scheduled, so ticks begin and end with a restart. The timeout is
    /// shortened only after the other effects of ticks are complete, which fixes the order of the changes.
    private func runTicks(_ expiry: Expiry?) async throws {
        try await restart(ticks: true)
        try await tickUntilStable()
        if let expiry {
            for side in [swift, ceph] {
                for (name, value) in expiry.options {
                    try await side.ask(
                        #"{"prefix":"config set","who":"mon","name":"\#(name)","value":"\#(value)"}"#)
                }
            }
            for side in [swift, ceph] {
                try await side.wait(for: "the timeout for \(expiry)") {
                    !expiry.isRunning(in: try await side.settledState())
                }
            }
            // The first tick may only start the timeout.
            try await awaitTick()
            try await tickUntilStable()
            for side in [swift, ceph] {
                for (name, _) in expiry.options.reversed() {
                    try await side.ask(#"{"prefix":"config rm","who":"mon","name":"\#(name)"}"#)
                }
            }
        }
        try await restart()
    }

    /// Waits for a tick that changes nothing at either monitor, and after which no gateway waits for a timer.
    private func tickUntilStable() async throws {
        for _ in 0..<20 {
            let before = [try await swift.settledState(), try await ceph.settledState()]
            try await awaitTick()
            let after = [try await swift.settledState(), try await ceph.settledState()]
            let gateways = after.flatMap { $0.values(of: "nvme-gw show", endingWith: ".ana states") }
            if zip(before, after).allSatisfy({ $0.hasSameValues(as: $1) }),
                !gateways.contains(where: { $0.contains("WAIT") })
            {
                return
            }
        }
        throw OwnCluster.Failure(description: "the monitors still change their state after 20 ticks")
    }

    /// Waits until each monitor has ticked: only a tick removes an expired blocklist entry.
    private func awaitTick() async throws {
        let address = "192.0.2.99:0/1"
        for side in [swift, ceph] {
            try await side.ask(
                #"{"prefix":"osd blocklist","blocklistop":"add","addr":"\#(address)","expire":0.001}"#)
        }
        for side in [swift, ceph] {
            try await side.wait(for: "a tick") {
                !String(buffer: try await side.ask(#"{"prefix":"osd blocklist ls"}"#)).contains(address)
            }
            try await side.awaitProposals()
        }
    }

    // MARK: Commands

    /// Sends a command to both monitors.
    /// - Returns: nil if the results are equal, so that the states remain to be compared.
    private func send(_ json: String, of step: DifferentialStep) async throws -> Outcome? {
        guard let own = await swift.reply(to: json) else {
            return Outcome(divergence: "swift-ceph-mon does not reply\n\(swift.log)", canContinue: false)
        }
        let refusal = "refuses: \(own.resultString)"
        // ceph-mon does not get a command that is refused on purpose, so the states stay equal.
        if own.result != 0, deliberate.contains(refusal, of: step) { return Outcome() }
        guard let other = await ceph.reply(to: json) else {
            return outcome(
                "crashes ceph-mon: \(ceph.crashReason ?? "no reply")", of: step, canContinue: false)
        }
        switch (own.result, other.result) {
        case (0, 0): if case .command = step { acceptedCommands += 1 }
        case (_, 0): return outcome(refusal, of: step, canContinue: false)
        case (0, _): return outcome("accepts: \(other.resultString)", of: step, canContinue: false)
        case (let code, let expected) where code != expected:
            let text = "returns \(code) (\(own.resultString)), not \(expected) (\(other.resultString))"
            return outcome(text, of: step, canContinue: true)
        default: break
        }
        return nil
    }

    private func outcome(_ divergence: String, of step: DifferentialStep, canContinue: Bool) -> Outcome {
        Outcome(
            divergence: deliberate.contains(divergence, of: step) ? nil : divergence, canContinue: canContinue
        )
    }
}
