import CephEncoding
import CephMessages
import Foundation
import TestSupport

/// Two clusters of one monitor each, swift-ceph-mon and ceph-mon, that undergo the same steps.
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

    init(release: CephRelease, root: CephRoot?, deliberate: DeliberateDifferences) async throws {
        self.deliberate = deliberate
        swift = try await ComparedMonitor(runsCeph: false, release: release, root: root)
        ceph = try await ComparedMonitor(runsCeph: true, release: release, root: root)
    }

    func shutDown() async {
        await swift.shutDown()
        await ceph.shutDown()
    }

    func run(_ step: DifferentialStep) async throws -> Outcome {
        switch step {
        case .command(_, let json):
            if let outcome = try await send(json, of: step) { return outcome }
        case .message(let event, let osd):
            try await swift.send(event, from: osd)
            do {
                try await ceph.send(event, from: osd)
            } catch {
                guard let reason = ceph.crashReason else { throw error }
                return outcome("crashes ceph-mon: \(reason)", of: step, canContinue: false)
            }
        case .restart, .exchangeStores:
            if case .exchangeStores = step { (swift, ceph) = (ceph, swift) }
            try await swift.restart(runsCeph: false)
            try await ceph.restart(runsCeph: true)
        }
        let differences = try await swift.state().differences(from: try await ceph.state())
        let unlisted = differences.filter { !deliberate.contains("state \($0)", of: step) }
        return Outcome(
            divergence: unlisted.isEmpty ? nil : "state " + unlisted.prefix(5).joined(separator: "; "),
            canContinue: differences.isEmpty)
    }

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
        case (0, 0): acceptedCommands += 1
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
