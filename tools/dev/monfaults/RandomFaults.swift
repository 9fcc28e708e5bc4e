import Foundation
import SeededRandom
import TestSupport

/// Injects faults into a cluster. A seed determines their kinds and durations.
struct RandomFaults {
    private enum Kind: CaseIterable {
        case killOSD, stopOSD, killHost, downOSD, outOSD, restartOSDs
        case killMonitor, stopMonitor, freezeMonitor, syncMonitor, scrubMonitors, killManager, pause
    }

    private let cluster: DataCluster
    private var random: SeededRandom
    private var stoppedOSDs: Set<String> = []
    private var stoppedMonitors: Set<String> = []

    init(_ cluster: DataCluster, using random: SeededRandom) {
        (self.cluster, self.random) = (cluster, random)
    }

    mutating func next() throws {
        // Stopping a daemon that has crashed would hide the crash.
        if let exit = cluster.exits.first { throw FaultRun.Failure(description: exit) }
        let kind = Kind.allCases.randomElement(using: &random) ?? .killOSD
        try inject(kind)
        usleep(UInt32.random(in: 0...2_000_000, using: &random))
        // Restart stopped daemons at random, so that some faults overlap and others do not.
        if Bool.random(using: &random) { try restartMonitors() }
        if Int.random(in: 0..<3, using: &random) == 0 { try restartOSDs() }
    }

    /// Restarts all stopped daemons, and gives every OSD its full weight.
    mutating func undo() throws {
        logEvent("restart all daemons")
        try restartMonitors()
        try restartOSDs()
        for osd in cluster.osds {
            try cluster.clients.run("osd reweightn", ["weights": "{\"\(osd)\":\"65536\"}"], limit: 120)
        }
    }

    private mutating func restartMonitors() throws {
        for name in stoppedMonitors.sorted() { try cluster.monitors.start(name) }
        stoppedMonitors = []
    }

    private mutating func restartOSDs() throws {
        for name in stoppedOSDs.sorted().shuffled(using: &random) { try cluster.start(name) }
        stoppedOSDs = []
    }

    private mutating func inject(_ kind: Kind) throws {
        let osd = cluster.osds.randomElement(using: &random) ?? 0
        let host = cluster.hosts.randomElement(using: &random) ?? []
        switch kind {
        case .killOSD: stopOSDs(["osd.\(osd)"], cleanly: false)
        case .stopOSD: stopOSDs(["osd.\(osd)"], cleanly: true)
        case .killHost: stopOSDs(host.map { "osd.\($0)" }, cleanly: false)
        case .killManager:
            logEvent("kill mgr.x")
            cluster.kill("mgr.x")
            try cluster.start("mgr.x")
        case .downOSD: try runCommand("osd down", ["ids": ["\(osd)"]])
        case .outOSD: try runCommand("osd out", ["ids": ["\(osd)"]])
        case .restartOSDs:
            logEvent("restart \(stoppedOSDs.sorted())")
            try restartOSDs()
        case .killMonitor, .stopMonitor: try stopMonitor(cleanly: kind == .stopMonitor)
        case .freezeMonitor: try freezeMonitor()
        case .syncMonitor: try syncMonitor()
        case .scrubMonitors: try runCommand("mon scrub", [:])
        case .pause:
            logEvent("pause osd.\(osd)")
            cluster.signal("osd.\(osd)", SIGSTOP)
            usleep(UInt32.random(in: 0...4_000_000, using: &random))
            cluster.signal("osd.\(osd)", SIGCONT)
        }
    }

    /// Runs a monitor command. The timeout is long because the monitors may have no quorum yet.
    private mutating func runCommand(_ command: String, _ arguments: [String: Any]) throws {
        logEvent("\(command) \(arguments)")
        try cluster.clients.run(command, arguments, limit: 120)
    }

    private mutating func stopOSDs(_ names: [String], cleanly: Bool) {
        logEvent("\(cleanly ? "stop" : "kill") \(names)")
        for name in names where stoppedOSDs.insert(name).inserted {
            if cleanly { cluster.stop(name) } else { cluster.kill(name) }
        }
    }

    private mutating func chooseMonitor() throws -> String {
        // Stopping a second monitor would cost the quorum.
        if !stoppedMonitors.isEmpty { try restartMonitors() }
        let leader = Bool.random(using: &random) ? cluster.monitors.leader() : nil
        let any = cluster.monitors.names.randomElement(using: &random) ?? "a"
        return leader ?? any
    }

    private mutating func freezeMonitor() throws {
        let name = try chooseMonitor()
        logEvent("freeze mon.\(name)")
        guard let process = cluster.monitors.processID(name) else {
            throw FaultRun.Failure(description: "mon.\(name) is not running")
        }
        kill(process, SIGSTOP)
        usleep(UInt32.random(in: 500_000...6_000_000, using: &random))
        kill(process, SIGCONT)
    }

    private mutating func syncMonitor() throws {
        let name = try chooseMonitor()
        try cluster.monitors.waitForQuorum(limit: 180)
        logEvent("restart mon.\(name) with a full sync")
        _ = try AdminClient.ask(
            "sync_force", ["yes_i_really_mean_it": true, "validate": "--yes-i-really-mean-it"],
            at: cluster.monitors.socket(name))
        cluster.monitors.kill(name)
        try cluster.monitors.start(name)
        try cluster.monitors.waitForQuorum(limit: 180)
    }

    private mutating func stopMonitor(cleanly: Bool) throws {
        let name = try chooseMonitor()
        logEvent("\(cleanly ? "stop" : "kill") mon.\(name)")
        stoppedMonitors.insert(name)
        if cleanly { cluster.monitors.stop(name) } else { cluster.monitors.kill(name) }
    }
}
