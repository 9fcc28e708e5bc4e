import Foundation

/// Clusters that a ``ClusterSetup`` describes.
extension DataCluster {
    /// The pool that ``init(_:originals:options:)`` creates.
    package static let pool = "data"

    /// Starts the smallest cluster with these settings: monitors, a manager, two OSDs per site, and one pool.
    /// - Parameters:
    ///   - originals: the monitors that run ceph-mon.
    ///   - options: lines for `[global]`.
    package convenience init(_ setup: ClusterSetup, originals: Set<String> = [], options: String = "") throws
    {
        let isStretch = setup.election == .stretch
        // Tests kill the OSDs of a site, and memstore would lose their data.
        try self.init(
            setup.monitors, originals: originals, root: setup.root(),
            hosts: isStretch ? [1, 1, 1, 1] : [1, 1],
            options: [setup.messengerOptions, Self.quickMonitors, options].joined(separator: "\n"),
            objectStore: isStretch ? "bluestore" : "memstore", setup: setup)
        try createCopies(Self.pool, size: isStretch ? 3 : 2, minSize: isStretch ? 2 : 1)
        switch setup.election {
        case .classic: break
        case .disallow, .connectivity:
            try clients.run("mon set election_strategy", ["strategy": "\(setup.election)"])
        case .stretch: try stretch()
        }
    }

    /// Shortens the monitors' delays. Leases keep their defaults, so that a busy host causes few elections.
    private static let quickMonitors = """
        paxos_propose_interval = 0.1
        mon_election_timeout = 2
        mon_tick_interval = 1
        mon_stretch_recovery_min_wait = 1
        mon_client_hunt_interval = 1
        mon_client_hunt_interval_max_multiple = 2
        ms_max_backoff = 1
        osd_mon_report_interval = 1
        """

    /// Describes each daemon that has exited by itself.
    package var exits: [String] { monitors.exits + daemonExits }

    /// Polls until a condition holds. Fails at once if a daemon exits, and needs no quorum to report a failure.
    package func waitUntil(_ expectation: String, limit: Double = 90, _ holds: () throws -> Bool) throws {
        try TestSupport.waitUntil(expectation, seconds: limit, every: 0.2, holds)
    }

    /// Waits until all running monitors form a quorum whose leader is one of `candidates`, if given.
    /// - Returns: the leader's name.
    @discardableResult
    package func waitForLeader(among candidates: [String]? = nil) throws -> String {
        let members = monitors.names.filter { monitors.processID($0) != nil }
        let candidates = candidates ?? members
        var leader = ""
        try waitUntil("\(members) have a quorum under one of \(candidates)") {
            let all = members.map { monitors.status($0) ?? [:] }
            let ranks = all.map { $0["rank"] as? Int ?? -1 }.sorted()
            leader = zip(members, all).first { $1["state"] as? String == "leader" }?.0 ?? ""
            return candidates.contains(leader) && all.allSatisfy { $0["quorum"] as? [Int] == ranks }
                && Set(all.map { $0["election_epoch"] as? Int }).count == 1
        }
        return leader
    }
}
