import ConsensusTypes
import StoreModel

/// The life cycle of the leader's pending state: it is created when Paxos is active, changed by requests,
/// proposed, and created again.
extension PaxosService {
    package var isWriteable: Bool { isActive && hasPending && !hasToWait }
    /// Whether new changes must wait because a due change has to be proposed alone.
    private var hasToWait: Bool { isProposalDue && (!gathersChanges || singleRounds > 0) }

    // MARK: Elections

    package func restart() {
        cancelProposalTimer()
        isProposalDue = false
        isJoint = false
        isProposing = false
        hasPending = false
        failingTasks = [:]
        (isTickDue, isTickWaiting) = (false, false)
        (marks, changers, singleRounds) = ([], [], 0)
        for action in waitingForFinishedProposal.takeAll() + waitingForCommit.takeAll() { action(.again) }
        onRestart()
    }

    package func shutDown() {
        cancelProposalTimer()
        for action in waitingForFinishedProposal.takeAll() + waitingForCommit.takeAll() { action(.cancelled) }
        onShutdown()
    }

    /// Resumes the service after an election or a commit, as soon as Paxos is active (`election_finished`,
    /// `_active`).
    package func activate() {
        guard !isProposing else { return }
        guard isActive else {
            return paxos.waitForActive { [self] reason in if reason == .ready { activate() } }
        }
        if context.quorum.isLeader {
            do {
                if !hasPending { try makePending() }
                if lastCommitted == 0, hasInitialState {
                    try createInitial()
                    return proposeNow()
                }
            } catch {
                return context.emit(.fail("service \(name): \(error)"))
            }
        } else {
            hasPending = false
        }
        runSkippedTick()
        for action in waitingForFinishedProposal.takeAll() { action(.ready) }
        if isActive { onActive() }
    }

    private func makePending() throws {
        try createPending()
        hasPending = true
    }

    // MARK: Requests

    /// Calls `action` when a read is worth retrying. The service may still be unreadable then.
    package func whenReadable(_ version: UInt64, _ action: @escaping Waiters.Action) {
        if isProposing || (paxos.isReadable(0) && (version > lastCommitted || lastCommitted == 0)) {
            waitingForFinishedProposal.add(action)
        } else {
            paxos.waitForReadable(action)
        }
    }

    /// Calls `action` when a write is worth retrying. The service may still not be writable then.
    package func whenWriteable(_ action: @escaping Waiters.Action) {
        if isProposing || hasToWait {
            waitingForFinishedProposal.add(action)
        } else {
            paxos.waitForActive(action)
        }
    }

    /// Calls `action` once the current pending state is committed (`wait_for_finished_proposal`), or with
    /// `again` if this monitor loses the leadership first.
    package func whenCommitted(_ action: @escaping (WakeReason) -> Void) { waitingForCommit.add(action) }

    // MARK: Proposing

    /// Makes the proposed value carry the mark of a request that has changed the pending state.
    package func add(_ mark: RequestMark) { marks.append(mark) }

    /// How long changes wait to be batched with others (``VersionPace``).
    package var gatheringDelay: Duration {
        guard lastCommitted > 1 else { return .zero }
        return pace.delay(at: environment.monotonicTime, context.tunables, isAdaptive: isAwaited)
    }

    /// Proposes after the service's proposal delay.
    package func proposeWhenDue() {
        guard singleRounds == 0 else { return proposeNow() }
        noteChanger()
        if let delay = proposalDelay() { propose(after: delay) }
    }

    /// Proposes the pending changes within `delay`.
    private func propose(after delay: Duration) {
        guard delay > .zero else { return markProposalDue() }
        // An urgent change does not wait for the timer of an earlier one.
        let due = environment.monotonicTime + delay
        if let proposalTimer, proposalTimer.due <= due + VersionPace.shortestWait { return }
        cancelProposalTimer()
        let timer = context.scheduler.schedule(after: delay) { [self] in
            proposalTimer = nil
            proposeNow()
        }
        proposalTimer = (timer, due)
    }

    /// Proposes at the end of this turn, or as soon as the service's previous proposal is committed.
    package func proposeNow() {
        noteChanger()
        markProposalDue()
    }

    package func proposeJointly() {
        isJoint = true
        proposeNow()
    }

    private func markProposalDue() {
        guard !isProposalDue else { return }
        isProposalDue = true
        context.emit(.proposalDue)
    }

    /// Makes the current request, and all later ones, wait in order until the due proposal is committed.
    func waitForDueProposal() throws(Retry) {
        guard isProposalDue else { return }
        singleRounds = max(singleRounds, 1)
        throw .whenWriteable(self)
    }

    /// Proposes the pending changes now, and makes the current request and all later ones wait for them.
    func waitForNextRound() throws(Retry) {
        markProposalDue()
        try waitForDueProposal()
    }

    /// Records that the current request has changed the pending state.
    private func noteChanger() {
        guard let request = context.scheduler.currentRequest, changers.last !== request else { return }
        changers.append(request)
    }
}
