import CephCommon
import CephEncoding
import CephMessages
import Consensus
import ConsensusTypes
import Monitor
import MonitorStore
import NIOCore

@testable import MonitorSimulation

/// Executes the commands of a ``ScenarioScript``.
final class ScenarioRunner {
    private var simulation: Simulation?
    private var shown = 0
    private var answersShown = 0
    private var logShown = 0
    private var client = 0

    func cluster() throws -> Simulation {
        guard let simulation else { throw ScenarioError(description: "a script begins with `monitors N`") }
        return simulation
    }

    func run(_ line: String) throws -> [String] {
        let words = line.split(separator: " ").map(String.init)
        guard let command = words.first, !command.hasPrefix("#") else { return [] }
        let rest = Array(words.dropFirst())
        switch command {
        case "monitors": try create(rest)
        case "start": for host in try hosts(rest) { try start(host) }
        case "crash": for host in try hosts(rest) { try cluster().takeDown(host) }
        case "stop": for host in try hosts(rest) { try cluster().stop(host) }
        case "reject": for host in try hosts(rest) { try cluster().network.reject(host) }
        case "latent": for host in try hosts(rest) { host.hasLatentCorruption = true }
        case "die": try die(rest)
        case "wipe": for host in try hosts(rest) { try cluster().replaceDisk(of: host) }
        case "cut": try cut(rest)
        case "heal": try cluster().network.openAll()
        case "lose": try lose(rest)
        case "move": try move(rest)
        case "damage": try damage(rest)
        case "corrupt":
            for host in try hosts(rest) {
                try cluster().corrupt(host, .unreadable)
                host.process?.noticeCorruption()
            }
        // These match `quorum exit` and `quorum enter` on the monitor's admin socket.
        case "exit": for host in try hosts(rest) { host.process?.run { host.process?.monitor.exitQuorum() } }
        case "enter":
            for host in try hosts(rest) { host.process?.run { host.process?.monitor.enterQuorum() } }
        case "clock": try host(rest.first).clockError += Int64((Double(rest.last ?? "") ?? 0) * 1e9)
        case "pause": try host(rest.first).pausedUntil = cluster().now + nanoseconds(rest.last)
        // A sync normally takes 0.2 ms.
        case "syncs":
            for host in try hosts(rest.dropLast()) {
                host.diskSlowness = max(nanoseconds(rest.last) / 200_000, 1)
            }
        case "stall":
            for host in try hosts(rest.dropLast()) {
                host.diskStalledUntil = try cluster().now + nanoseconds(rest.last)
            }
        case "load": return try load(rest)
        case "run": try cluster().run(seconds: Double(rest.first ?? "") ?? 1)
        case "wait": return try wait(rest)
        case "ask": try ask(rest)
        case "write", "read", "ceph": return try askAndWait([command] + rest)
        case "answers": return try answers()
        case "stretch", "site", "sites": return try sites(command, rest)
        case "state": return try state()
        case "disks": return try disks()
        case "log": return try log(rest)
        case "messages": return try messages(rest)
        case "traffic": return Traffic(try cluster().trace).lines
        default: throw ScenarioError(description: "unknown command '\(command)'")
        }
        if let violation = try cluster().violation { return ["VIOLATED \(violation)"] }
        return []
    }

    private func start(_ host: SimulatedHost) throws {
        host.isRetired = false
        try cluster().start(host)
    }

    private func nanoseconds(_ word: String?) -> Int64 { Int64((word.flatMap(Double.init) ?? 0) * 1e9) }

    private func host(_ name: String?) throws -> SimulatedHost {
        guard let host = try cluster().hosts.first(where: { $0.name == name }) else {
            throw ScenarioError(description: "unknown monitor '\(name ?? "")'")
        }
        return host
    }

    private func hosts(_ names: [String]) throws -> [SimulatedHost] {
        names.isEmpty ? try cluster().hosts : try names.map { try host($0) }
    }

    // MARK: Actions

    /// Creates the cluster: `monitors 3`, `monitors 3 paxos_min=5`.
    private func create(_ words: [String]) throws {
        var plan = SimulationPlan(seed: 1, monitors: words.first.flatMap { Int($0) } ?? 3, clients: 9)
        plan.slowestMessage = 200_000
        for setting in words.dropFirst() {
            let parts = setting.split(separator: "=").map(String.init)
            let number = parts.last.flatMap { UInt64($0) } ?? 0
            switch parts.first {
            case "paxos_min": plan.tunables.paxosMin = number
            case "paxos_trim_min": plan.tunables.paxosTrimMin = number
            case "sync_keys": plan.tunables.syncMaxPayloadKeys = Int(number)
            case "scrub_keys": plan.tunables.scrubMaxKeys = Int(number)
            case "addresses_only": plan.knowsAddressesOnly = number > 0
            case "mon_fast_failover": plan.tunables.fastFailover = number > 0
            case "mon_slow_disk_failover": plan.tunables.slowDiskFailover = number > 0
            case "mon_short_lease": plan.tunables.shortLease = .seconds(number)
            default: throw ScenarioError(description: "unknown setting '\(setting)'")
            }
        }
        let simulation = try Simulation(plan)
        simulation.isTracing = true
        simulation.logLevel = -1
        self.simulation = simulation
        // The new simulation starts with an empty trace.
        (answersShown, logShown) = (0, 0)
    }

    /// Plans a crash: `die a before write 2`, `die a after write 1`.
    private func die(_ words: [String]) throws {
        guard words.count == 4, let number = Int64(words[3]), number > 0 else {
            throw ScenarioError(description: "die NAME before|after write N")
        }
        try cluster().planDeath(of: host(words[0]), at: number, isAfter: words[1] == "after")
    }

    /// Partitions the network: `cut a | b c`.
    private func cut(_ words: [String]) throws {
        let sides = words.split(separator: "|", omittingEmptySubsequences: false).map { Array($0) }
        guard sides.count == 2 else { throw ScenarioError(description: "cut NAME… | NAME…") }
        for one in try sides[0].map({ try host($0) }) {
            for other in try sides[1].map({ try host($0) }) {
                try cluster().network.block(one.index, other.index)
                try cluster().network.block(other.index, one.index)
            }
        }
    }

    /// Drops messages of one kind: `lose commit`, `lose commit from a to c`, `lose nothing`.
    private func lose(_ words: [String]) throws {
        guard let what = words.first, what != "nothing" else {
            try cluster().messageFilter = nil
            return
        }
        func index(after word: String) throws -> Int? {
            guard let position = words.firstIndex(of: word), position + 1 < words.count else { return nil }
            return try host(words[position + 1]).index
        }
        let (from, to) = (try index(after: "from"), try index(after: "to"))
        try cluster().messageFilter = { message, sender, receiver in
            Self.kind(message) == what && (from ?? sender) == sender && (to ?? receiver) == receiver
        }
    }

    static func kind(_ message: any CephMessage) -> String {
        switch message {
        case let message as MMonElection: "\(message.op)"
        case let message as MMonPaxos: "\(message.op)"
        case let message as MMonProbe: message.op == .probe ? "probe" : "probe_\(message.op)"
        case let message as MMonSync: "sync_\(message.op)"
        case let message as MMonScrub: "scrub_\(message.op)"
        case is MMonGetVersionReply: "version_reply"
        case is MForward: "forward"
        case is MRoute: "route"
        default: "\(type(of: message))"
        }
    }

    /// Waits up to a minute for a quorum or a leader: `wait quorum a b c`, `wait leader b`.
    private func wait(_ words: [String]) throws -> [String] {
        let simulation = try cluster()
        let names = Array(words.dropFirst())
        let wanted = names.isEmpty ? simulation.names : names
        simulation.run(seconds: 60) {
            switch words.first {
            case "leader":
                simulation.hosts.contains { $0.process?.monitor.isLeader == true && wanted.contains($0.name) }
            default:
                simulation.hosts.contains {
                    guard let monitor = $0.process?.monitor, monitor.isLeader else { return false }
                    return monitor.quorumNames == wanted && monitor.paxos.isActive
                }
            }
        }
        // Let the leader's lease reach all peons.
        simulation.run(seconds: 0.01)
        return try state()
    }

    /// Sends a request without waiting for the reply: `ask write r1 text via b`, `ask read r1 via b`.
    private func ask(_ words: [String]) throws {
        guard let position = words.firstIndex(of: "via"), position + 1 < words.count, position >= 2 else {
            throw ScenarioError(
                description: "ask write REGISTER TEXT via NAME, or ask read REGISTER via NAME")
        }
        guard let process = try host(words[position + 1]).process else {
            throw ScenarioError(description: "mon.\(words[position + 1]) is down")
        }
        let simulation = try cluster()
        let asker = simulation.clients[client % simulation.clients.count]
        asker.stop()
        client += 1
        let operation: ClientRequest.Operation =
            switch words[0] {
            case "ceph": .command(Self.json(words[1..<position]))
            case "write" where position > 2: .write(words[1], words[2])
            default: .read(words[1])
            }
        asker.ask(operation, of: process)
    }

    /// Converts a command with named arguments, such as `mon rm name=c`, to JSON.
    private static func json(_ words: ArraySlice<String>) -> String {
        let prefix = words.filter { !$0.contains("=") }.joined(separator: " ")
        let arguments = words.filter { $0.contains("=") }.map { word in
            let parts = word.split(separator: "=", maxSplits: 1).map(String.init)
            return #","\#(parts[0])":"\#(parts.last ?? "")""#
        }
        return #"{"prefix":"\#(prefix)"\#(arguments.joined())}"#
    }

    /// Stops a monitor and gives its host another address: `move c 10.0.0.9`.
    private func move(_ words: [String]) throws {
        guard words.count == 2 else { throw ScenarioError(description: "move NAME ADDRESS") }
        try cluster().takeDown(host(words[0]))
        try host(words[0]).move(to: words[1])
    }

    /// Changes a value on one disk, bypassing Paxos: `damage c sim register_r1 text`.
    private func damage(_ words: [String]) throws {
        guard words.count == 4 else { throw ScenarioError(description: "damage NAME PREFIX KEY VALUE") }
        var transaction = StoreTransaction()
        transaction.put(words[1], words[2], ByteBuffer(cephText: words[3]))
        try host(words[0]).disk.apply(transaction, sync: true)
    }

    private func askAndWait(_ words: [String]) throws -> [String] {
        let simulation = try cluster()
        _ = try answers()
        try ask(words)
        let before = simulation.trace.count
        simulation.run(seconds: 15) {
            simulation.trace[before...].contains { if case .answered = $0.what { true } else { false } }
        }
        let found = try answers()
        return found.isEmpty ? ["no answer"] : found
    }

    /// Writes five times per second, and shows the longest wait for a reply: `load 10 via b`.
    private func load(_ words: [String]) throws -> [String] {
        let simulation = try cluster()
        let end = simulation.now + nanoseconds(words.first)
        var longest: Int64 = 0
        while simulation.now < end, simulation.violation == nil {
            let began = simulation.now
            let reply = try askAndWait(["write", "r0", "load\(client)"] + words.dropFirst())
            guard reply.first?.contains("answers 0") == true else { return reply }
            longest = max(longest, simulation.now - began)
            simulation.run(seconds: 0.2)
        }
        if let violation = simulation.violation { return ["VIOLATED \(violation)"] }
        return ["the slowest write took \(Double(longest / 100_000_000) / 10) s"]
    }

    // MARK: Output

    private func answers() throws -> [String] {
        let simulation = try cluster()
        defer { answersShown = simulation.trace.count }
        return simulation.trace[answersShown...].flatMap { event -> [String] in
            guard case .answered(let host, _, let text) = event.what else { return [] }
            let lines = text.split(separator: "\n").map(String.init)
            return ["\(simulation.names[host]) answers \(lines.first ?? "")"] + lines.dropFirst()
        }
    }

    /// Shows a monitor's cluster log lines that contain some words, cut off after those words:
    /// `log a clock skew`. Only lines since the last plain `log a`, which shows nothing, are included.
    private func log(_ words: [String]) throws -> [String] {
        let (simulation, index) = (try cluster(), try host(words.first).index)
        if words.count == 1 { logShown = simulation.trace.count }
        return simulation.trace[logShown...].compactMap {
            guard case .clusterLog(index, let line) = $0.what else { return nil }
            let position = line.firstRange(of: words.dropFirst().joined(separator: " "))
            return position.map { String(line[..<$0.upperBound]) }
        }
    }

    private func state() throws -> [String] {
        try cluster().hosts.map { host in
            guard let monitor = host.process?.monitor else { return "\(host.name) down" }
            if monitor.member.isAwayForSlowDisk { return "\(host.name) away" }
            guard monitor.isInQuorum else {
                return "\(host.name) \(monitor.state.rawValue)\(host.isRebuilding ? ", store corrupt" : "")"
            }
            return "\(host.name) \(monitor.state.rawValue) epoch \(monitor.electionEpoch)"
                + " quorum \(monitor.quorumNames.joined(separator: ",")) v\(monitor.paxos.lastCommitted)"
                + " \(monitor.paxos.state.rawValue)"
        }
    }

    private func disks() throws -> [String] {
        try cluster().hosts.map { host in
            let number = host.disk.number
            let last = number(.lastCommitted(StorePrefix.paxos))
            let pending = number(.pendingVersion) > last ? ", accepted v\(number(.pendingVersion))" : ""
            return
                "\(host.name) v\(number(.firstCommitted(StorePrefix.paxos)))..\(last)\(pending), pn \(number(.acceptedPN))"
        }
    }

    /// Shows the messages since the previous call: `messages`, `messages election`.
    private func messages(_ words: [String]) throws -> [String] {
        let simulation = try cluster()
        defer { shown = simulation.trace.count }
        return simulation.trace[shown...].compactMap { event in
            let (from, to, message): (Int, Int, any CephMessage)
            var isLost = false
            switch event.what {
            case .arrived(let sender, let receiver, let body): (from, to, message) = (sender, receiver, body)
            case .lost(let sender, let receiver, let body):
                (from, to, message) = (sender, receiver, body)
                isLost = true
            default: return nil
            }
            if let family = words.first, !Self.belongs(message, to: family) { return nil }
            let names = simulation.names
            return "\(names[from]) → \(names[to]) \(SequenceDiagram.label(message))\(isLost ? ", lost" : "")"
        }
    }

    private static func belongs(_ message: any CephMessage, to family: String) -> Bool {
        switch family {
        case "election": message is MMonElection
        case "paxos": message is MMonPaxos
        case "probe": message is MMonProbe
        case "sync": message is MMonSync
        case "forward": message is MForward || message is MRoute
        default: false
        }
    }
}
