/// Faults that tests plant in a monitor, to see that the simulator's invariants catch them. Only tests and
/// `monsim` set any.
public enum PlantedFault: String, CaseIterable, Sendable {
    /// A peon follows a lower proposal number than it promised, and accepts values under it, from any leader,
    /// past or present.
    case acceptLowerNumber = "accept-lower-number"
    /// A peon says that it accepted a value without having stored it.
    case skipAcceptedValue = "skip-accepted-value"
    /// A leader commits as soon as a minority has accepted.
    case commitWithMinority = "commit-with-minority"
    /// A new leader forgets what was left uncommitted.
    case forgetUncommitted = "forget-uncommitted"
    /// A monitor does not remember its proposal numbers over a restart.
    case reuseProposalNumber = "reuse-proposal-number"
    /// Reads are answered without a lease.
    case readWithoutLease = "read-without-lease"
    /// A request that was forwarded is carried out again when it is sent again.
    case applyForwardedTwice = "apply-forwarded-twice"
    /// An election is held in the epoch of the quorum before it.
    case electOnEvenEpoch = "elect-on-even-epoch"
    /// The remains of an interrupted copy are taken for a whole store.
    case resumeHalfSync = "resume-half-sync"
    /// Accepting is acknowledged before it is durable.
    case acknowledgeUnsynced = "acknowledge-unsynced"
    /// `pending_v` is not looked at after a restart.
    case dropPendingVersion = "drop-pending-version"
    /// A provider trims versions that a peer still needs for its copy.
    case trimPastSync = "trim-past-sync"
    /// A voter says that no lease rests on its acknowledgements any more.
    case forgetPromise = "forget-promise"
    /// A leader announces a commit before writing it, and serves reads from the old state meanwhile.
    case readWhileWriting = "read-while-writing"
    /// A leader acknowledges a commit without syncing it.
    case skipCommitSync = "skip-commit-sync"
    /// A monitor with a corrupt store copies the first peer that replies, with or without a quorum.
    case copyFromAnyPeer = "copy-from-any-peer"
    /// A starting monitor takes the end of the used global ids from its own store.
    case trustOwnGlobalIDs = "trust-own-global-ids"

    // What the monitor's own rules are for, besides some of the above (`Monitor.require`).
    /// A new leader does not wait until leases of the quorum before it have ended.
    case commitUnderOldLease = "commit-under-old-lease"
    /// A monitor that has voted votes for a better candidate too, in the same epoch.
    case voteTwice = "vote-twice"
    /// A candidate declares its victory when the time is over, whoever has voted.
    case winWithMinority = "win-with-minority"
    /// A leader proposes a value as a version that is committed.
    case reuseVersion = "reuse-version"
    /// A leader proposes before all have promised to follow.
    case leadUnpromised = "lead-unpromised"
    /// A round begins while another is under way.
    case overlapRounds = "overlap-rounds"
    /// A peon answers reads while a value that it accepted is being committed.
    case keepLeaseWhenAccepting = "keep-lease-when-accepting"
    /// Trimming takes the newest version too.
    case trimNewest = "trim-newest"

    /// Whether the monitor's own rules stop it.
    public var breaksRule: Bool {
        switch self {
        case .acceptLowerNumber, .commitWithMinority, .electOnEvenEpoch, .commitUnderOldLease, .voteTwice,
            .winWithMinority, .reuseVersion, .leadUnpromised, .overlapRounds, .keepLeaseWhenAccepting,
            .trimNewest:
            true
        default: false
        }
    }
}
