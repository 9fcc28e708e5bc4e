/// The states of Paxos (`Paxos::STATE_*`).
package enum PaxosState: String, Sendable {
    /// Outside a quorum, or in phase 1.
    case recovering
    /// Between rounds.
    case active
    /// The leader waits for acceptances, or a peon for the commit.
    case updating
    /// Like `updating`, for a value that an earlier leader left uncommitted.
    case updatingPrevious = "updating-previous"
    /// The leader writes the commit.
    case writing
    /// Like `writing`, for a value that an earlier leader left uncommitted.
    case writingPrevious = "writing-previous"
    /// The leader's services read the commit.
    case refresh
    case shutdown

    package var isUpdating: Bool { self == .updating || self == .updatingPrevious }
    package var isWriting: Bool { self == .writing || self == .writingPrevious }
}
