import CephCluster

/// A condition that a monitor checks before a step that cannot be undone, also in production.
///
/// Most bugs in a monitor cause a wrong reply. A few lose data silently: two values under one version, two
/// leaders in one epoch, or a committed version that disappears. A monitor that is about to violate such an
/// invariant logs the reason and exits before it writes or sends anything. The other monitors then form a
/// quorum without it, or wait. Both outcomes are recoverable, unlike committed history that has diverged.
///
/// These checks never fail while the surrounding code is correct, and often repeat a condition that it has just tested.
/// They guard against future changes to it.
package struct SafetyInvariant {
    /// The reason for which the monitor exits; nil if the invariant holds.
    package let violation: String?

    /// - Parameter found: a description of the actual state.
    package init(_ statement: String, holds: Bool, found: @autoclosure () -> String) {
        violation = holds ? nil : "\(statement), but \(found()): the monitor exits to protect its store"
    }
}

extension QuorumMember {
    /// Checks an invariant, and shuts the monitor down if it is violated.
    /// - Returns: whether the caller may continue.
    package func require(_ invariant: SafetyInvariant) -> Bool {
        guard let reason = environment.violation(of: invariant) else { return true }
        fail(reason)
        return false
    }
}

// MARK: Elections

extension SafetyInvariant {
    static func epochGrows(from old: UInt32, to new: UInt32) -> Self {
        Self("election epochs only grow", holds: new >= old, found: "\(new) would follow \(old)")
    }

    static func singleVote(for candidate: Int, after earlier: Int?, in epoch: UInt32) -> Self {
        Self(
            "a monitor votes once in an epoch", holds: earlier == nil || earlier == candidate,
            found: "in epoch \(epoch) it voted for rank \(earlier ?? -1), and would for \(candidate)")
    }

    static func majority(of monmap: MonMap, votes: Int) -> Self {
        Self(
            "a leader has the votes of a majority", holds: votes >= monmap.majority,
            found: "\(votes) of \(monmap.count) voted")
    }
}

// MARK: Paxos

extension SafetyInvariant {
    static func promiseGrows(from old: UInt64, to new: UInt64) -> Self {
        Self(
            "a promise is only replaced by one for a higher number", holds: new >= old,
            found: "\(new) comes after \(old)")
    }

    static func allPromised(_ ranks: Set<Int>, of quorum: Set<Int>) -> Self {
        Self(
            "a leader proposes only after all quorum members have promised to follow it",
            holds: ranks == quorum,
            found: "only ranks \(ranks.sorted()) of \(quorum.sorted()) have")
    }

    /// A member stores only one accepted, uncommitted value. A second round would overwrite the first value on some members
    /// while others commit it.
    static func noOpenRound(in paxos: Paxos) -> Self {
        Self(
            "a round begins only after the previous round has ended", holds: paxos.isActive,
            found: "Paxos is \(paxos.state)")
    }

    static func promiseKept(_ promised: UInt64, by pn: UInt64, version: UInt64) -> Self {
        Self(
            "a value is accepted under the highest number that was promised", holds: pn >= promised,
            found: "version \(version) has proposal number \(pn), below \(promised)")
    }

    static func leaseGivenUp(in paxos: Paxos) -> Self {
        Self(
            "a peon gives up its lease before it accepts a value", holds: !paxos.isLeaseValid,
            found: "its lease is still valid")
    }

    /// A member that has not accepted may still hold a lease. It may also lack the value, which would then be lost with the
    /// leader's disk.
    static func allAccepted(_ ranks: Set<Int>, of quorum: Set<Int>) -> Self {
        Self(
            "a value is committed only after all quorum members have accepted it", holds: ranks == quorum,
            found: "only ranks \(ranks.sorted()) of \(quorum.sorted()) have")
    }

    /// Monitors outside the quorum have not given up their leases from the previous leader, so those must expire.
    static func oldLeasesExpired(at expiry: Duration, now: Duration) -> Self {
        Self(
            "nothing is committed while a lease of an earlier quorum may hold", holds: now >= expiry,
            found: "such a lease may be valid for another \(expiry - now)")
    }

    /// Lagging members need the newest value to catch up, and this monitor needs it when it starts.
    static func newestKept(in paxos: Paxos, trimmingTo newFirst: UInt64) -> Self {
        Self(
            "trimming keeps the newest value", holds: newFirst <= paxos.lastCommitted,
            found: "\(paxos.firstCommitted) to \(newFirst - 1) of \(paxos.lastCommitted) would be erased")
    }
}
