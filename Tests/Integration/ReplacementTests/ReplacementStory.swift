import Foundation
import TestSupport

/// Replaces every ceph-mon of a cluster with swift-ceph-mon and switches back, while a client writes.
struct ReplacementStory {
    typealias Failure = DataCluster.Failure

    enum Implementation: String {
        case ceph = "ceph-mon"
        case swift = "swift-ceph-mon"

        var other: Self { self == .ceph ? .swift : .ceph }
    }

    let setup: ClusterSetup
    let cluster: DataCluster
    private let began = Date()

    var monitors: OwnCluster { cluster.monitors }
    var clients: ObjectClients { cluster.clients }

    /// Both programs log syncs and scrubs at level 10. A sync is full only if the Paxos log has been trimmed.
    private static let options = """
        debug_mon = 10
        paxos_min = 50
        paxos_trim_min = 10
        mon_scrub_timeout = 30
        """

    init(_ setup: ClusterSetup) throws {
        self.setup = setup
        cluster = try DataCluster(setup, originals: Set(setup.monitors), options: Self.options)
    }

    func run() throws {
        try step("start writing to the cluster in \(cluster.directory.path)") {
            try clients.write(to: DataCluster.pool, pause: 0.1)
        }
        try switchAll(to: .swift)
        try switchAll(to: .ceph)
        try step("scrub after switching back") { try scrub(under: .ceph) }
        try require(clients.stopAndCheck() > 0, "no object was read back")
        try requireNoHarm()
    }

    private func switchAll(to program: Implementation) throws {
        // The classic strategy always elects the first rank, which must therefore keep the old program at first.
        let first = setup.election == .classic ? "b" : "a"
        try replace(first, with: program)
        try exerciseMixedQuorum(withOnly: first, running: program)
        if setup.election == .stretch, program == .swift { try loseEachSite() }
        for name in names(running: program.other) { try replace(name, with: program) }
        try step("boot an OSD under \(program.rawValue)", rebootOSD)
    }

    /// All monitors except `name` run the other program, which therefore provides the sync.
    private func exerciseMixedQuorum(withOnly name: String, running program: Implementation) throws {
        let other = program.other
        try step("sync mon.\(name) from \(other.rawValue)") { try forceFullSync(of: name, from: other) }
        try step("scrub under \(other.rawValue)") {
            try allowLeading(name, false)
            try scrub(under: other)
        }
        let extra = program == .swift ? "x" : "y"
        try step("add a \(program.rawValue)") { try add(extra, running: program) }
        try step("remove the added monitor") { try remove(extra) }
        try allowLeading(name, true)
    }

    func names(running program: Implementation) -> [String] {
        monitors.names.filter { monitors.originals.contains($0) == (program == .ceph) }
    }

    /// Runs an action, and then verifies that the cluster still works.
    func step(_ title: String, _ action: () throws -> Void) throws {
        do {
            try action()
            let leader = try cluster.waitForLeader()
            // Writes to objects need no monitor. A new osdmap and the new client of `check` do.
            try clients.run(
                "osd pool application set",
                ["pool": DataCluster.pool, "app": "test", "key": "step", "value": UUID().uuidString])
            try clients.waitForWrites(2)
            _ = try clients.check()
            try requireNoHarm()
            print("\(setup) at \(Int(Date().timeIntervalSince(began))) s: \(title); mon.\(leader) leads")
        } catch {
            let states = monitors.names.map(electionState)
            throw Failure(
                description: (["cannot \(title): \(error)"] + states + cluster.exits).joined(
                    separator: "\n"))
        }
    }

    /// A monitor's state and its last steps in an election, in one line, because the logs do not outlive a CI run.
    private func electionState(of name: String) -> String {
        let status = monitors.status(name) ?? [:]
        let steps = monitors.logReader(name).lines(with: " election").suffix(6).map {
            "\($0.dropFirst(14).prefix(9)) \($0.suffix(50))"
        }
        return
            "mon.\(name): \(status["state"] ?? "no reply") in epoch \(status["election_epoch"] ?? "?"), after \(steps)"
    }

    private func requireNoHarm() throws {
        _ = try clients.progress()
        try requireNoMismatch()
        let harm = try cluster.exits + clients.violations + cluster.mapFaults()
        try require(harm.isEmpty, "\(harm)")
    }

    func requireNoMismatch() throws {
        let lines = monitors.names.flatMap { monitors.clusterLogReader($0).lines(with: "scrub mismatch") }
        try require(lines.isEmpty, "the stores differ: \(lines.prefix(3))")
    }

    func require(_ condition: Bool, _ failure: @autoclosure () -> String) throws {
        guard condition else { throw Failure(description: failure()) }
    }
}
