import Consensus
import ConsensusTypes
import TestClusters

@testable import MonitorServices

/// Runs turns without time slices.
final class StubScheduler: ServiceScheduler {
    private let environment: SteppedEnvironment
    /// The waiting actions: retried requests first, then each phase.
    private var queues = [[() -> Void]](repeating: [], count: TurnPhase.allCases.count + 1)
    private var isInTurn = false
    var isStopped = false
    var currentRequest: Request?
    var onResume: (Request, Result<RequestOutcome, any Error>) -> Void = { _, _ in }

    init(_ environment: SteppedEnvironment) { self.environment = environment }

    func turn(_ body: () -> Void) {
        guard !isStopped else { return }
        guard !isInTurn else { return body() }
        isInTurn = true
        body()
        while let next = queues.firstIndex(where: { !$0.isEmpty }) { queues[next].removeFirst()() }
        isInTurn = false
    }

    func retry(_ action: @escaping () -> Void) { turn { queues[0].append(action) } }
    func atEndOfTurn(_ phase: TurnPhase, _ action: @escaping () -> Void) {
        turn { queues[phase.rawValue + 1].append(action) }
    }

    func schedule(after delay: Duration, _ action: @escaping () -> Void) -> TimerID {
        environment.schedule(after: delay) { self.turn(action) }
    }

    func compute<Value: Sendable>(
        _ work: @escaping @Sendable () -> Value, completion: @escaping (Value) -> Void
    ) {
        environment.compute(work) { value in self.turn { completion(value) } }
    }

    func cancel(_ timer: TimerID) { environment.cancel(timer) }
    func runOrPostpone(_ action: @escaping () -> Void) {
        if postponed == nil { action() } else { postponed?.append(action) }
    }

    /// Set to an array to collect the actions that a long turn would postpone.
    var postponed: [() -> Void]?
    func resume(_ request: Request, _ handle: () throws -> RequestOutcome) {
        onResume(request, Result(catching: handle))
    }
    func begin(_ part: TurnProfile.Part) {}
}
