/// Bugs that are injected into a monitor to verify that the simulator's invariant checks catch them. Only
/// tests and `monsim` inject any, and only builds with `FAULT_INJECTION` contain them (see `Package.swift`).
package enum InjectedFault: String, CaseIterable, Sendable {
    /// A peon follows a lower proposal number than it promised, and accepts values under it, from any leader,
    /// past or present.
    case acceptLowerNumber = "accept-lower-number"
    /// A peon says that it accepted a value without having stored it.
    case skipAcceptedValue = "skip-accepted-value"
    /// A leader commits as soon as a minority has accepted.
    case commitWithMinority = "commit-with-minority"
    /// A new leader does not propose an uncommitted value again.
    case forgetUncommitted = "forget-uncommitted"
    /// A monitor forgets its proposal numbers when it restarts.
    case reuseProposalNumber = "reuse-proposal-number"
    /// Reads are answered without a lease or a confirmation.
    case readWithoutLease = "read-without-lease"
    /// A forwarded request is applied a second time when it is resent.
    case applyForwardedTwice = "apply-forwarded-twice"
    /// An election reuses the epoch of the previous election.
    case electOnEvenEpoch = "elect-on-even-epoch"
    /// The remains of an interrupted sync are treated as a complete store.
    case resumeHalfSync = "resume-half-sync"
    /// A peon acknowledges a value before the value is durable.
    case acknowledgeUnsynced = "acknowledge-unsynced"
    /// `pending_v` is ignored after a restart.
    case dropPendingVersion = "drop-pending-version"
    /// A provider trims versions that a peer still needs for its copy.
    case trimPastSync = "trim-past-sync"
    /// A voter reports that no lease depends on its acknowledgements any more.
    case forgetPromise = "forget-promise"
    /// A leader announces a commit before writing it, and serves reads from the old state meanwhile.
    case readWhileWriting = "read-while-writing"
    /// A leader acknowledges a commit without syncing it.
    case skipCommitSync = "skip-commit-sync"
    /// A monitor with a corrupt store copies the first peer that replies, with or without a quorum.
    case copyFromAnyPeer = "copy-from-any-peer"
    /// A starting monitor takes the highest used global id from its own store.
    case trustOwnGlobalIDs = "trust-own-global-ids"
    /// A refused connection counts as proof that a monitor and its lease are gone.
    case trustRefusal = "trust-refusal"
    /// A leader does not renew the leases after a commit.
    case starveLeases = "starve-leases"
    /// A monitor leaves whether or not the quorum can spare it.
    case leaveWithoutPermit = "leave-without-permit"

    // The remaining faults, and some of those above, test the monitor's own invariant checks
    // (`QuorumMember.require`).
    /// A new leader does not wait until the leases of the previous quorum have expired.
    case commitUnderOldLease = "commit-under-old-lease"
    /// A monitor that has voted votes for a better candidate too, in the same epoch.
    case voteTwice = "vote-twice"
    /// A candidate declares victory when the election times out, even without a majority.
    case winWithMinority = "win-with-minority"
    /// A leader proposes a value under a version that is already committed.
    case reuseVersion = "reuse-version"
    /// A leader proposes before all members have promised to follow it.
    case leadUnpromised = "lead-unpromised"
    /// A round begins while another is in progress.
    case overlapRounds = "overlap-rounds"
    /// A peon answers reads while a value that it accepted is being committed.
    case keepLeaseWhenAccepting = "keep-lease-when-accepting"
    /// Trimming also erases the newest version.
    case trimNewest = "trim-newest"

    /// Whether this build contains the faults.
    package static var isCompiledIn: Bool {
        #if FAULT_INJECTION
            true
        #else
            false
        #endif
    }
}
