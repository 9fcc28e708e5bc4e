import CephCommands
import CephCommon
import CephEncoding
import ConsensusTypes
import StoreModel

extension PaxosService {
    package var mayPropose: Bool { isProposalDue && hasPending && !isProposing }

    /// The size limit of a service's proposal. Peons reject messages over 256 MiB
    /// (`MessengerConfiguration.maximumMessageSize`), and a value that the leader has stored but cannot send
    /// would be proposed again forever.
    private static var longestProposal: UInt64 { 100 << 20 }

    /// - Parameter prefixes: the store prefixes that have version counters.
    package func encodeProposal(checkingCountersOf prefixes: Set<String>) throws -> StoreTransaction {
        isProposalDue = false
        cancelProposalTimer()
        context.scheduler.begin(.step("encoding", of: name))
        pace.begin(at: environment.monotonicTime)
        var changes = StoreTransaction()
        if try shouldStashFull() { try encodeFull(into: &changes) }
        try encodePending(into: &changes)
        guard changes.byteCount <= Self.longestProposal else {
            throw CommandError(
                .fileTooLarge,
                "this changes \(changes.byteCount >> 20) MiB at once; the limit for one proposal is \(Self.longestProposal >> 20) MiB"
            )
        }
        try read(changes)
        var asCommitted = CommittedChanges()
        try asCommitted.note(changes, countersOf: prefixes)
        _ = try changes.record(HealthCheckMap.self, StorePrefix.health, name)
        return changes
    }

    /// Discards the pending state and retries the waiting requests.
    /// - Parameter rounds: how many of the next rounds are limited to one request each.
    package func forgetChanges(thenAlone rounds: Int) {
        singleRounds = rounds
        isJoint = false
        isProposalDue = false
        cancelProposalTimer()
        (marks, changers) = ([], [])
        do {
            try createPending()
        } catch {
            return context.emit(.fail("service \(name): \(error)"))
        }
        didDiscardChanges()
        for action in waitingForFinishedProposal.takeAll() + waitingForCommit.takeAll() { action(.again) }
    }

    package func propose(_ changes: StoreTransaction) {
        // Marks retain their requests, which would otherwise count as in progress until the service's next
        // proposal.
        let (marks, requests) = (marks, changers.count)
        (hasPending, changers, self.marks) = (false, [], [])
        singleRounds = max(singleRounds - 1, 0)
        isJoint = false
        guard !changes.isEmpty else {
            if lastCommitted == 0 {
                return context.emit(.fail("service \(name) has no initial state to propose"))
            }
            return proposalFinished()
        }
        var changes = changes
        RequestMark.append(marks, to: &changes)
        isProposing = true
        context.environment.log(10, .mon, "service \(name) proposes \(changes.operations.count) changes")
        let began = environment.monotonicTime
        paxos.propose(changes) { [self] reason in
            guard reason == .ready else { return }
            isProposing = false
            let now = environment.monotonicTime
            expected.committed(
                at: now, after: now - began, answered: requests, waiting: waitingForFinishedProposal.count)
            proposalFinished()
        }
    }

    private func proposalFinished() {
        context.scheduler.begin(.step("the replies", of: name))
        let committed = waitingForCommit.takeAll()
        activate()
        for action in committed { action(.ready) }
    }
}
