import ConsensusTypes

/// A timer that runs its action as a turn of its own, and can be restarted or cancelled.
package final class OneShotTimer {
    private unowned let member: QuorumMember
    private var id: TimerID?

    package init(_ member: QuorumMember) { self.member = member }

    package var isRunning: Bool { id != nil }

    /// Starts the timer, and cancels the previous action if it has not run yet.
    package func start(after delay: Duration, _ action: @escaping () -> Void) {
        cancel()
        id = member.environment.schedule(after: delay) { [self, member] in
            id = nil
            member.turn(action)
        }
    }

    package func cancel() {
        if let id { member.environment.cancel(id) }
        id = nil
    }
}
