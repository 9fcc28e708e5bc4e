import Foundation

/// The bugs that the simulator must catch. Each is a patch in `tools/dev/mutation/bugs`, which also describes it.
enum InjectedBug: String, CaseIterable, Sendable {
    case acceptLowerNumber = "accept-lower-number"
    case skipAcceptedValue = "skip-accepted-value"
    case commitWithMinority = "commit-with-minority"
    case forgetUncommitted = "forget-uncommitted"
    case reuseProposalNumber = "reuse-proposal-number"
    case readWithoutLease = "read-without-lease"
    case applyForwardedTwice = "apply-forwarded-twice"
    case electOnEvenEpoch = "elect-on-even-epoch"
    case resumeHalfSync = "resume-half-sync"
    case acknowledgeUnsynced = "acknowledge-unsynced"
    case dropPendingVersion = "drop-pending-version"
    case trimPastSync = "trim-past-sync"
    case forgetPromise = "forget-promise"
    case readWhileWriting = "read-while-writing"
    case skipCommitSync = "skip-commit-sync"
    case copyFromAnyPeer = "copy-from-any-peer"
    case trustOwnGlobalIDs = "trust-own-global-ids"
    case trustRefusal = "trust-refusal"
    case starveLeases = "starve-leases"
    case leaveWithoutPermit = "leave-without-permit"
    case commitUnderOldLease = "commit-under-old-lease"
    case voteTwice = "vote-twice"
    case winWithMinority = "win-with-minority"
    case leadUnpromised = "lead-unpromised"
    case overlapRounds = "overlap-rounds"
    case keepLeaseWhenAccepting = "keep-lease-when-accepting"
    case trimNewest = "trim-newest"

    /// The bug that `tools/dev/mutation/run --bugs` has compiled into this build; empty in every other build.
    static let applied = allCases.filter {
        $0.rawValue == ProcessInfo.processInfo.environment["INJECTED_BUG"]
    }

    /// Whether the monitor's own invariant checks catch this bug.
    var isCaughtByMonitor: Bool {
        switch self {
        case .acceptLowerNumber, .commitWithMinority, .electOnEvenEpoch, .commitUnderOldLease, .voteTwice,
            .winWithMinority, .leadUnpromised, .overlapRounds, .keepLeaseWhenAccepting,
            .trimNewest:
            true
        default: false
        }
    }
}
