import ConsensusTypes

/// Makes up for the leader's ticks that a proposal has prevented.
///
/// A tick cannot change a service that is proposing. Ceph waits for the next tick, because its services are
/// idle most of the time. Here a busy service proposes back to back, and could miss nearly every tick.
extension PaxosService {
    /// Runs ``tick()``. If a proposal keeps the service from being changed, the tick runs again after the commit.
    package func tickAsLeader() {
        isTickDue = !isWriteable && (isProposing || isProposalDue)
        tick()
    }

    /// Runs a skipped tick between a commit and the next proposal.
    func runSkippedTick() {
        guard isTickDue, context.quorum.isLeader, isWriteable else { return }
        tickAsLeader()
        trimIfDueOnTick()
    }

    /// Repeats the tick when `other` becomes writeable, unless it is now. For ticks that also change a second service.
    func repeatTick(whenWriteable other: any WriteableService) {
        guard !isTickWaiting, !other.isWriteable else { return }
        isTickWaiting = true
        other.whenWriteable { [self] reason in
            isTickWaiting = false
            if reason == .ready, context.quorum.isLeader { tickAsLeader() }
        }
    }
}
