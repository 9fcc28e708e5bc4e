/// Decides whether a quorum can do without a monitor.
struct PermitPolicy {
    let majority: Int
    /// The ranks that may not lead.
    let disallowed: Set<Int>
    /// The ranks at each site of a stretch cluster. The OSDs of a site may use no other monitors.
    let sites: [Set<Int>]

    /// Whether the other `members` are a majority, have a possible leader, and serve the monitor's site.
    func canSpare(_ rank: Int, of members: Set<Int>) -> Bool {
        let rest = members.subtracting([rank])
        let hasPossibleLeader = !rest.isSubset(of: disallowed)
        let leavesSiteUnserved = sites.contains { $0.contains(rank) && $0.isDisjoint(with: rest) }
        return rest.count >= majority && hasPossibleLeader && !leavesSiteUnserved
    }
}
