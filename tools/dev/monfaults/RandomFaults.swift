import Foundation
import SeededRandom
import TestSupport

/// Injects faults into a cluster. A seed determines their kinds and durations.
struct RandomFaults {
    private enum Kind: CaseIterable {
        case killOSD, stopOSD, killHost, downOSD, outOSD, restartOSDs
        case killMonitor, stopMonitor, killManager, split, pause
    }

    private let cluster: DataCluster
    /// The pool whose PGs the `split` fault splits.
    private let pool: String
    private var random: SeededRandom
    private var stoppedOSDs: Set<String> = []
    private var stoppedMonitors: Set<String> = []

    init(_ cluster: DataCluster, pool: String, using random: SeededRandom) {
        (self.cluster, self.pool, self.random) = (cluster, pool, random)
    }

    mutating func next() throws {
        let kind = Kind.allCases.randomElement(using: &random) ?? .killOSD
        try inject(kind)
        usleep(UInt32.random(in: 0...3_000_000, using: &random))
        // Restart stopped daemons at random, so that some faults overlap and others do not.
        if Bool.random(using: &random) { try restartMonitors() }
        if Int.random(in: 0..<3, using: &random) == 0 { try restartOSDs() }
    }

    /// Restarts all stopped daemons, and marks every OSD in.
    mutating func undo() throws {
        logEvent("restart all daemons")
        try restartMonitors()
        try restartOSDs()
        for osd in cluster.osds { try cluster.clients.run("osd in", ["ids": ["\(osd)"]]) }
    }

    private mutating func restartMonitors() throws {
        for name in stoppedMonitors.sorted() { try cluster.monitors.start(name) }
        stoppedMonitors = []
    }

    private mutating func restartOSDs() throws {
        for name in stoppedOSDs.shuffled(using: &random) { try cluster.start(name) }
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
        case .split: try runCommand("osd pool set", ["pool": pool, "var": "pg_num", "val": "16"])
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

    private mutating func stopMonitor(cleanly: Bool) throws {
        // Stopping a second monitor would cost the quorum.
        if !stoppedMonitors.isEmpty { try restartMonitors() }
        let leader = Bool.random(using: &random) ? cluster.monitors.leader() : nil
        let any = cluster.monitors.names.randomElement(using: &random) ?? "a"
        let name = leader ?? any
        logEvent("\(cleanly ? "stop" : "kill") mon.\(name)")
        stoppedMonitors.insert(name)
        if cleanly { cluster.monitors.stop(name) } else { cluster.monitors.kill(name) }
    }
}
