import Foundation
import TestSupport

/// An operator's actions. Each one verifies that it took effect.
extension ReplacementStory {
    // MARK: Replacing

    func replace(_ name: String, with program: Implementation) throws {
        try step("switch mon.\(name) to \(program.rawValue)") {
            if program == .swift {
                let check = try Program.run(
                    OwnCluster.executable, ["-c", monitors.configuration, "-i", name, "--check"])
                try require(check.status == 0, "--check failed: \(check.text)\(check.errorText)")
            }
            try monitors.shutDown(name)
            choose(program, for: name)
            try monitors.start(name)
        }
    }

    private func choose(_ program: Implementation, for name: String) {
        if program == .ceph { monitors.originals.insert(name) } else { monitors.originals.remove(name) }
    }

    /// Does nothing under the classic strategy, which has no disallowed leaders.
    func allowLeading(_ name: String, _ isAllowed: Bool) throws {
        guard setup.election != .classic else { return }
        try clients.run("mon \(isAllowed ? "rm" : "add") disallowed_leader", ["name": name])
        try cluster.waitForLeader()
    }

    // MARK: Membership

    func add(_ name: String, running program: Implementation) throws {
        choose(program, for: name)
        try monitors.join(name, location: setup.election == .stretch ? "datacenter=east" : nil)
    }

    func remove(_ name: String) throws {
        try monitors.shutDown(name)
        monitors.forget(name)
        try callElection()
        try clients.run("mon rm", ["name": name])
        try cluster.waitUntil("mon.\(name) has left the monmap") {
            let members = try clients.run("mon dump").object["mons"] as? [[String: Any]] ?? []
            return members.compactMap { $0["name"] as? String }.sorted() == setup.monitors
        }
    }

    /// Saves the ten seconds in which the quorum would wait for a stopped monitor's lease acknowledgement.
    private func callElection() throws {
        _ = try AdminClient.ask("quorum enter", at: monitors.socket("a"))
        try cluster.waitForLeader()
    }

    // MARK: Stores

    func forceFullSync(of name: String, from provider: Implementation) throws {
        try cluster.waitUntil("the Paxos log is trimmed") {
            for _ in 0..<5 { try clients.run("config-key set", ["key": "filler", "val": UUID().uuidString]) }
            let paxos = try clients.run("report").object["paxos"] as? [String: Any]
            return paxos?["first_committed"] as? Int ?? 0 > 1
        }
        // 16.2 and later releases name the confirmation differently.
        let confirmation: [String: Any] = [
            "validate": "--yes-i-really-mean-it", "yes_i_really_mean_it": true,
        ]
        _ = try AdminClient.ask("sync_force", confirmation, at: monitors.socket(name))
        try monitors.shutDown(name)
        let log = monitors.logReader(name).fromNow()
        try monitors.start(name)
        let providers = zip(monitors.names, monitors.addresses).filter {
            names(running: provider).contains($0.0)
        }
        .flatMap { $1.dropFirst().dropLast().split(separator: ",") }
        try cluster.waitUntil("mon.\(name) logs a full sync from one of \(providers)") {
            log.lines(with: "sync_start ").contains { line in
                line.hasSuffix(" full") && providers.contains { line.contains($0) }
            }
        }
    }

    /// Compares the stores of all monitors. An election cancels a scrub, which is then requested again.
    func scrub(under program: Implementation) throws {
        for _ in 1...5 {
            if try scrub(on: cluster.waitForLeader(among: names(running: program))) { return }
        }
        throw Failure(description: "elections cancelled five scrubs")
    }

    private func scrub(on leader: String) throws -> Bool {
        let (log, clusterLog) = (
            monitors.logReader(leader).fromNow(), monitors.clusterLogReader(leader).fromNow()
        )
        let ranks = monitors.names.indices.map(String.init).joined(separator: ",")
        guard let before = monitors.status(leader), before["state"] as? String == "leader" else {
            return false
        }
        let reply = try clients.command("mon scrub")
        try require([0, -Int(EBUSY)].contains(reply.code), "mon scrub: \(reply.status)")
        var isFinished = false
        try cluster.waitUntil("mon.\(leader) finishes a scrub of ranks \(ranks)") {
            try requireNoMismatch()
            isFinished =
                !log.lines(with: "scrub_finish").isEmpty
                && !clusterLog.lines(with: "scrub ok on \(ranks):").isEmpty
            return isFinished
                || monitors.status(leader)?["election_epoch"] as? Int != before["election_epoch"] as? Int
        }
        return isFinished
    }

    // MARK: OSDs and sites

    /// Marks a running OSD down, so that it boots again.
    func rebootOSD() throws {
        func bootEpoch() throws -> Int { try cluster.osdDump().first?["up_from"] as? Int ?? 0 }
        let before = try bootEpoch()
        try clients.run("osd down", ["ids": ["0"]])
        try cluster.waitUntil("osd.0 boots again") { try bootEpoch() > before }
    }

    /// Gives each site its own program. The tiebreaker runs the lost site's program, so the quorum stays mixed.
    func loseEachSite() throws {
        let (east, west) = (cluster.sites[0], cluster.sites[1])
        for name in east.monitors where monitors.originals.contains(name) { try replace(name, with: .swift) }
        try loseAndRegain(west, leaving: east)
        try replace(cluster.tiebreaker, with: .swift)
        try loseAndRegain(east, leaving: west)
    }

    private func loseAndRegain(_ site: DataCluster.Site, leaving survivor: DataCluster.Site) throws {
        try step("lose site \(site.name)") {
            try cluster.waitForClean()
            for name in site.monitors { monitors.kill(name) }
            for osd in site.osds { cluster.kill("osd.\(osd)") }
            try cluster.waitForLeader(among: survivor.monitors)
            try waitForStretchMode(degraded: true)
        }
        try step("regain site \(site.name)") {
            // ceph-mon starts the recovery only if the OSDs boot after their site's monitors have rejoined.
            for name in site.monitors { try monitors.start(name) }
            try cluster.waitForLeader(among: survivor.monitors)
            for osd in site.osds { try cluster.start("osd.\(osd)") }
            try cluster.waitForOSDs(up: cluster.osds)
            try waitForStretchMode(degraded: false)
        }
    }

    private func waitForStretchMode(degraded: Bool) throws {
        try cluster.waitUntil("stretch mode is \(degraded ? "degraded" : "healthy")") {
            try cluster.stretchMode()["degraded_stretch_mode"] as? Int == (degraded ? 1 : 0)
        }
    }
}
