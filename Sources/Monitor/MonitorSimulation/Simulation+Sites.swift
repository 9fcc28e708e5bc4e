import CephCluster
import CephCommands
import CephEncoding
import CephPlacement
import Consensus
import ConsensusTypes
import Monitor
import MonitorServices
import SeededRandom

/// Losing and restoring the sites of a stretch cluster.
extension Simulation {
    /// The durations of the write outages and the recoveries in ``loseSites(rounds:)``.
    package struct SiteTimes: Sendable {
        package var withoutWrites: [Double] = []
        package var untilHealthy: [Double] = []

        package init() {}
    }

    /// Enables stretch mode over two sites, as an operator would.
    func stretch() throws {
        let sites = SimulatedSites(self)
        self.sites = sites
        for osd in sites.osds {
            let number = osd.number
            let site = SimulatedSites.names[osd.site]
            try runCommand(#"{"prefix":"osd new","uuid":"\#(osd.uuid)"}"#)
            try runCommand(
                #"{"prefix":"osd crush add","id":\#(number),"weight":1.0,"#
                    + #""args":["root=default","datacenter=\#(site)","host=host\#(number)"]}"#)
        }
        try runCommand(
            #"{"prefix":"osd crush rule create-replicated","name":"both","root":"default","type":"datacenter"}"#
        )
        try runCommand(#"{"prefix":"osd pool create","pool":"data","pg_num":8}"#)
        try runCommand(#"{"prefix":"mon set election_strategy","strategy":"connectivity"}"#)
        for (host, site) in zip(hosts, ["west", "west", "east", "east", "third"]) {
            try runCommand(
                #"{"prefix":"mon set_location","name":"\#(host.name)","args":["datacenter=\#(site)"]}"#)
        }
        sites.start()
        // The PGs must be clean before stretch mode is enabled.
        run(seconds: 120) { sites.map?.upOSDCount == 4 && !sites.osds.contains(where: \.isStale) }
        try runCommand(
            #"{"prefix":"mon enable_stretch_mode","tiebreaker_mon":"e","new_crush_rule":"both","#
                + #""dividing_bucket":"datacenter"}"#, isDone: { $0.stretchModeEnabled })
        run(seconds: 60) { self.hasFullQuorum && sites.map?.stretchModeEnabled == true }
    }

    /// Sends the leader a command, and retries until it succeeds.
    private func runCommand(_ json: String, isDone: @escaping (MonMap) -> Bool = { _ in false }) throws {
        let arguments = try CommandArguments(json: [json])
        var last = "no leader"
        for _ in 0..<30 {
            run(seconds: 30) { self.hasFullQuorum }
            guard let leader = hosts.compactMap(\.process).first(where: { $0.monitor.isLeader }) else {
                continue
            }
            if isDone(leader.monitor.monmap) { return }
            let session = Session(connection: ConnectionID(.max), name: EntityName(.client, 0))
            session.authName = AuthEntityName(.client, "admin")
            session.caps = .allowAll
            var answer: CommandReply?
            leader.wake(at: now) {
                leader.monitor.execute(arguments, session: session) { answer = $0 }
            }
            run(seconds: 20) { answer != nil }
            if let answer {
                if answer.code == 0 { return }
                last = "\(answer.code) \(answer.status)"
            }
            run(seconds: 1)
        }
        throw Violation(invariant: .progress, text: "\(json): \(last)", time: seconds)
    }

    /// Fails a site by cutting its power or, with `isCut`, only its links to the other sites.
    func lose(site: Int, isCut: Bool) {
        note(.fault("\(SimulatedSites.names[site]) is \(isCut ? "cut off" : "lost")"))
        let inside = SimulatedSites.hosts[site]
        guard isCut else {
            for osd in sites?.osds ?? [] where osd.site == site { osd.isRunning = false }
            for index in inside { takeDown(hosts[index]) }
            return
        }
        for index in inside {
            for other in hosts.indices where !inside.contains(other) {
                network.block(index, other)
                network.block(other, index)
            }
        }
    }

    /// Restores both sites.
    func returnSites() {
        note(.fault("both sites are restored"))
        network.openAll()
        for osd in sites?.osds ?? [] { osd.isRunning = true }
        for host in hosts { start(host) }
    }

    /// Fails one random site per round, and checks that writes continue and the cluster recovers by itself.
    package func loseSites(rounds: Int) throws -> SiteTimes {
        var times = SiteTimes()
        // Real connections retransmit lost packets. Random message loss would end a quorum every minute here.
        network.loss = 0
        startAll()
        try stretch()
        guard let sites else { return times }
        for _ in 0..<rounds where violation == nil {
            run(seconds: Double.random(in: 0...20, using: &random))
            let site = Int.random(in: 0...1, using: &random)
            let lost = now
            lose(site: site, isCut: Bool.random(using: &random))
            if Int.random(in: 0..<5, using: &random) == 0 {
                // This outage may be too short to be detected, so only the recovery is checked.
                run(seconds: Double.random(in: 0...30, using: &random))
            } else {
                run(seconds: 90) {
                    sites.lastWrite > lost + 5_000_000_000 && self.checker.lastWriteTime > sites.lastWrite
                }
                guard sites.lastWrite > lost + 5_000_000_000, checker.lastWriteTime > lost + 5_000_000_000
                else {
                    checker.report(
                        .siteLost, "no write for 90 s without \(SimulatedSites.names[site]): \(sites.text)")
                    break
                }
                times.withoutWrites.append(Double(now - lost) / 1e9)
                disturbSurvivor(besides: site)
                run(seconds: Double.random(in: 0...60, using: &random))
            }
            returnSites()
            let back = now
            run(seconds: 240) { self.isHealthy }
            if !isHealthy { checker.report(.siteBack, "not healthy after 240 s: \(sites.text)") }
            times.untilHealthy.append(Double(now - back) / 1e9)
        }
        if violation == nil { _ = finishAndCheck() }
        return times
    }

    private var isHealthy: Bool {
        guard hasFullQuorum, let sites, let map = sites.map, map.upOSDCount == 4 else { return false }
        return map.degradedStretchMode == 0 && !sites.osds.contains(where: \.isStale)
            && hosts.allSatisfy { $0.process?.monitor.monmap.stretchMarkedDownMonitors.isEmpty ?? false }
    }

    /// May crash or pause one of the surviving monitors, or shift its clock.
    private func disturbSurvivor(besides site: Int) {
        let others = hosts.filter { !SimulatedSites.hosts[site].contains($0.index) }
        guard let host = others.randomElement(using: &random) else { return }
        switch Int.random(in: 0..<4, using: &random) {
        case 0: crash(host)
        case 1: host.pausedUntil = now + Int64.random(in: 0...8_000_000_000, using: &random)
        case 2: host.clockError += Int64.random(in: -5_000_000_000...5_000_000_000, using: &random)
        default: break
        }
    }
}
