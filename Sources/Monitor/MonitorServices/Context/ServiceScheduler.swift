import ConsensusTypes

/// Runs a service's work later. Each callback runs within a turn.
package protocol ServiceScheduler {
    /// The request whose handler is running.
    var currentRequest: Request? { get }

    func schedule(after delay: Duration, _ action: @escaping () -> Void) -> TimerID
    func cancel(_ timer: TimerID)
    /// Runs `work` on any thread, and then `completion`, unless the monitor has shut down. Both may run within this call.
    func compute<Result: Sendable>(
        _ work: @escaping @Sendable () -> Result, completion: @escaping (Result) -> Void)
    func atEndOfTurn(_ phase: TurnPhase, _ action: @escaping () -> Void)
    /// Runs `action` now, or in a later turn if this one has been long.
    func runOrPostpone(_ action: @escaping () -> Void)
    /// Continues a request whose handler has returned ``RequestOutcome/later``.
    func resume(_ request: Request, _ handle: () throws -> RequestOutcome)
    /// Names the work that follows, for the log line about a long turn.
    func begin(_ part: TurnProfile.Part)
}
