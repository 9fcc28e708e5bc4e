import Foundation

/// A cluster of swift-ceph-mon processes, optionally mixed with ceph-mon, on free loopback ports. The
/// processes are stopped when this object is released.
package final class OwnCluster {
    package typealias Failure = ClusterHarness.Failure

    let harness: ClusterHarness

    /// The path of swift-ceph-mon: `MONITOR_PROGRAM`, or else the program of this build.
    package static let executable =
        ProcessInfo.processInfo.environment["MONITOR_PROGRAM"] ?? Program.built("swift-ceph-mon")

    package let configuration: String
    package private(set) var names: [String]
    /// Each monitor's addresses, as `[v2:…,v1:…]`.
    package private(set) var addresses: [String]
    package let directory: TemporaryDirectory
    /// The monitors that run `ceph-mon`. A change takes effect at a monitor's next start.
    package var originals: Set<String>
    private var processes: [String: Process] = [:]
    var daemons: [String: Process] = [:]

    /// Creates the stores of a new cluster, and starts every monitor.
    /// - Parameters:
    ///   - names: the monitors' names in rank order.
    ///   - originals: the monitors that run ceph-mon.
    ///   - originalRoot: the root that has ceph-mon; nil for this host.
    ///   - root: the root that has all of Ceph's programs; nil for this host. The cluster starts at its
    ///   release.
    ///   - engine: the store backend, `leveldb` or `rocksdb`.
    ///   - options: lines for `[global]`.
    ///   - network: a lab with one host per monitor, named like the monitor.
    ///   - setup: selects the kinds of addresses and keys.
    package init(
        _ names: [String] = ["a"], originals: Set<String> = [], originalRoot: CephRoot? = nil,
        root: CephRoot? = nil, engine: String = "leveldb", options: String = "",
        environment: [String: String] = [:], network: NetworkLab? = nil,
        fsid: String = UUID().uuidString.lowercased(), setup: ClusterSetup? = nil
    ) throws {
        directory = try TemporaryDirectory()
        self.names = names
        self.originals = originals
        self.root = root
        self.originalRoot = originalRoot ?? root
        self.environment = environment
        self.network = network
        self.setup = setup
        configuration = "\(directory.path)/ceph.conf"
        // Ranks are ordered by address.
        var ports: Set<UInt16> = []
        while ports.count < names.count * 2 { ports.insert(try CephMonitor.freePort()) }
        let sorted = ports.sorted()
        addresses = names.indices.map { index in
            let host = network?.address(names[index]) ?? "127.0.0.1"
            let (v2, v1) = (sorted[index * 2], sorted[index * 2 + 1])
            return setup?.addresses(v2: v2, v1: v1) ?? "[v2:\(host):\(v2),v1:\(host):\(v1)]"
        }
        let authentication = setup?.authentication == .noAuth ? "none" : "cephx"
        harness = try ClusterHarness(
            in: directory, fsid: fsid, addresses: addresses, engine: engine, authentication: authentication,
            options: "mon_initial_members = \(names.joined(separator: ","))\n\(options)", root: root)
        if let root, ["quincy", "squid", "umbrella"].contains(root.release) {
            launcher = try root.launcher(in: directory)
        }
        try harness.makeKeyring(setup?.authtoolArguments ?? [])
        try harness.makeMonMap(zip(names, addresses).map { ($0, $1) }, setup?.monmaptoolArguments ?? [])
        for name in names { try makeStore(name) }
        for name in names { try start(name) }
        let answer = try ceph("-s", limit: 300)
        guard answer.status == 0 else { throw Failure(description: "ceph -s: \(answer.errorText)") }
    }

    deinit {
        for daemon in daemons.keys { killDaemon(daemon) }
        for name in names { stop(name) }
    }

    private let environment: [String: String]
    /// The words before the path of swift-ceph-mon.
    private var launcher: [String] = []
    private let network: NetworkLab?
    private let originalRoot: CephRoot?
    private let root: CephRoot?
    private let setup: ClusterSetup?

    /// The command that runs a monitor's program.
    private func program(_ name: String) -> [String] {
        guard originals.contains(name) else { return launcher + [Self.executable] }
        return originalRoot?.command(["ceph-mon"]) ?? [Program.installed("ceph-mon") ?? "ceph-mon"]
    }

    /// Runs `--mkfs` with the program that the monitor uses.
    package func makeStore(_ name: String) throws {
        // A new cluster starts at the release of the Ceph programs that will join it. With a setup, a monitor that
        // joins later gets the same arguments as ceph-mon.
        let needsRelease = !originals.contains(name) && (setup == nil || processes.isEmpty)
        try harness.makeStore(
            name, with: program(name), needsRelease ? ["--release", root?.release ?? "pacific"] : [])
    }

    /// Replaces a stopped monitor's store with an empty one.
    package func wipe(_ name: String) throws {
        try FileManager.default.removeItem(atPath: dataDirectory(name))
        try makeStore(name)
    }

    package func dataDirectory(_ name: String = "a") -> String { "\(directory.path)/mon.\(name)" }
    package func socket(_ name: String = "a") -> String { "\(directory.path)/mon.\(name).asok" }
    package func log(_ name: String = "a") -> String {
        (try? String(contentsOfFile: "\(directory.path)/mon.\(name).log", encoding: .utf8)) ?? ""
    }

    /// The standard error output of a monitor's latest run.
    package func errorOutput(_ name: String) throws -> String {
        try String(contentsOfFile: "\(directory.path)/\(name).err", encoding: .utf8)
    }

    /// Starts a new monitor, which joins the cluster at the last rank.
    /// - Parameter location: the CRUSH location, which a stretch cluster requires.
    package func join(_ name: String, location: String? = nil) throws {
        let map = try ceph("mon", "getmap", "-o", harness.monMap, limit: 120)
        guard map.status == 0 else { throw Failure(description: map.errorText) }
        try makeStore(name)
        let last = addresses.compactMap { $0.split(whereSeparator: { ":,]".contains($0) }).last }.compactMap {
            UInt16($0)
        }
        var port = try CephMonitor.freePort()
        for _ in 0..<1000 where port < last.max() ?? 0 { port = try CephMonitor.freePort() }
        var legacyPort = port
        while legacyPort == port { legacyPort = try CephMonitor.freePort() }
        let address = setup?.addresses(v2: port, v1: legacyPort) ?? "[v2:127.0.0.1:\(port)]"
        names.append(name)
        addresses.append(address)
        try start(
            name,
            arguments: ["--public-addrv", address] + (location.map { ["--set-crush-location", $0] } ?? []))
    }

    /// Drops a stopped monitor from ``names`` and ``addresses``. The monmap does not change.
    package func forget(_ name: String) {
        guard let index = names.firstIndex(of: name) else { return }
        names.remove(at: index)
        addresses.remove(at: index)
    }

    /// Waits for a monitor to exit by itself, and returns its exit status.
    package func exitStatus(_ name: String, limit: Double = 20) -> Int32? {
        let deadline = Date().addingTimeInterval(limit)
        while let process = processes[name], Date() < deadline {
            guard process.isRunning else { return process.terminationStatus }
            usleep(50_000)
        }
        return nil
    }

    package func start(_ name: String = "a", _ more: String...) throws { try start(name, arguments: more) }

    private func start(_ name: String, arguments more: [String]) throws {
        let namespace = network.map { ["ip", "netns", "exec", $0.namespace(name)] } ?? []
        processes[name] = try harness.start(
            namespace + program(name), id: name, ["-f"] + more, environment: environment)
    }

    package func processID(_ name: String = "a") -> Int32? { processes[name]?.processIdentifier }

    /// A monitor's resident memory in bytes.
    package func residentMemory(_ name: String = "a") -> Int? {
        guard let process = processID(name),
            let text = try? String(contentsOfFile: "/proc/\(process)/status", encoding: .utf8),
            let line = text.split(separator: "\n").first(where: { $0.hasPrefix("VmRSS:") })
        else { return nil }
        return line.split(whereSeparator: { " \t".contains($0) }).dropFirst().first.flatMap { Int($0) }
            .map { $0 * 1024 }
    }

    /// A monitor's `mon_status`; nil if it does not reply.
    package func status(_ name: String) -> [String: Any]? {
        try? AdminClient.object("mon_status", at: socket(name))
    }

    /// Waits until exactly these monitors form a quorum.
    /// - Returns: the time that this took, in seconds.
    @discardableResult
    package func waitForQuorum(of members: [String]? = nil, limit: Double = 60) throws -> Double {
        let members = members ?? names
        let ranks = names.indices.filter { members.contains(names[$0]) }
        let began = Date()
        var timeout = Timeout(limit)
        var seen: [String] = []
        while !timeout.isOver() {
            let all = members.map { ($0, status($0)) }
            let epochs = Set(all.map { $0.1?["election_epoch"] as? Int })
            if epochs.count == 1, all.allSatisfy({ ($0.1?["quorum"] as? [Int]) == ranks }) {
                return Date().timeIntervalSince(began)
            }
            seen = all.map { name, status in
                let fields = ["state", "election_epoch", "quorum"].map { "\(status?[$0] ?? "?")" }
                return "\(name): \(fields.joined(separator: " "))"
            }
            usleep(50_000)
        }
        throw Failure(description: "no quorum of \(members) after \(limit) s: \(seen) \(exits)")
    }

    /// The status and last error output of each monitor that has exited by itself, for a failure message.
    package var exits: [String] {
        names.compactMap { name in
            guard let process = processes[name], !process.isRunning else { return nil }
            let errors = (try? errorOutput(name)) ?? ""
            return "mon.\(name) exited with status \(process.terminationStatus): \(errors.suffix(400))"
        }
    }

    /// The leader's name; nil if there is no leader.
    package func leader() -> String? { names.first { status($0)?["state"] as? String == "leader" } }

    /// Waits until all stores have the same contents, which is the case when no commit is in flight. The
    /// monitors keep running.
    /// - Parameter ignored: a prefix to exclude from the comparison.
    /// - Returns: the number of keys compared.
    package func waitForEqualStores(limit: Double = 60, ignoring ignored: String? = nil) throws -> Int {
        let deadline = Date().addingTimeInterval(limit)
        var differences: [String] = []
        while Date() < deadline {
            let all = try names.map { name in
                Set(
                    try checksums(name).filter { line in !(ignored.map { line.hasPrefix("\($0)\t") } ?? false)
                    })
            }
            guard let first = all.first else { return 0 }
            if all.allSatisfy({ $0 == first }) { return first.count }
            let common = all.reduce(first) { $0.intersection($1) }
            differences = zip(names, all).flatMap { name, lines in
                lines.subtracting(common).sorted().prefix(5).map { "\(name): \($0)" }
            }
            usleep(300_000)
        }
        throw Failure(description: "the stores differ after \(limit) s: \(differences)")
    }

    /// The `list-crc` output for the replicated keys.
    private func checksums(_ name: String) throws -> [String] {
        let listed = try Program.run(Program.built("monstore-tool"), [dataDirectory(name), "list-crc"])
        guard listed.status == 0 else { throw Failure(description: listed.errorText) }
        // Exclude the keys that are local to each monitor: Paxos promises, election and sync state, and mkfs
        // data.
        let own = ["monitor\t", "mon_sync\t", "mkfs\t", "paxos\taccepted_pn\t", "paxos\tlast_pn\t"]
        return listed.text.split(separator: "\n").map(String.init).filter { line in
            !line.hasPrefix("paxos\tpending") && !own.contains { line.hasPrefix($0) }
        }
    }

    /// Stops a monitor cleanly, and kills it if it has not exited within ten seconds.
    package func stop(_ name: String = "a") {
        processes.removeValue(forKey: name)?.end()
    }

    /// Stops a monitor with SIGTERM, and fails unless it was running and exits with status 0.
    package func shutDown(_ name: String) throws {
        guard let process = processes[name], process.isRunning else {
            throw Failure(description: "cannot stop mon.\(name): it is not running")
        }
        process.terminate()
        guard process.waitForEnd(seconds: 120) == 0 else {
            throw Failure(description: "mon.\(name) did not exit cleanly after SIGTERM")
        }
        processes[name] = nil
    }

    /// Kills a monitor with SIGKILL.
    package func kill(_ name: String = "a") {
        guard let process = processes.removeValue(forKey: name) else { return }
        process.crash()
    }

    /// Repeats a command until its output matches.
    /// - Parameter limit: the timeout in seconds.
    @discardableResult
    package func wait(
        _ arguments: [String], limit: Double = 60, until isWanted: (String) -> Bool
    ) throws -> String {
        var (text, errors) = ("", "")
        try waitUntil(
            "ceph \(arguments.joined(separator: " ")) is as wanted: \(text)\(errors)", seconds: limit,
            every: 0.3
        ) {
            let reply = try ceph(arguments, limit: 20)
            (text, errors) = (reply.text, reply.errorText)
            return isWanted(text)
        }
        return text
    }

    package func ceph(_ arguments: String..., limit: Double = 30) throws -> ProgramResult {
        try ceph(arguments, limit: limit)
    }

    package func ceph(_ arguments: [String], limit: Double = 30) throws -> ProgramResult {
        let words = ["ceph", "-c", configuration, "--connect-timeout", "\(Int(limit))"] + arguments
        if let originalRoot { return try originalRoot.run(words, limit: limit + 10) }
        return try Program.run(words[0], Array(words.dropFirst()), limit: limit + 10)
    }
}
