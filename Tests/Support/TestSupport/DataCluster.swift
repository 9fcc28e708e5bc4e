import Foundation

/// A cluster with real OSDs whose data survives a kill, and clients that track the data that it must have.
///
/// Ceph's programs come from a root or from this host. Monitors run swift-ceph-mon unless they are listed in
/// `originals`.
package final class DataCluster {
    package typealias Failure = OwnCluster.Failure

    package let monitors: OwnCluster
    package let clients: ObjectClients
    /// The OSD ids on each host.
    package let hosts: [[Int]]
    let root: CephRoot?
    /// The root from which daemons are started from now on.
    package var programs: CephRoot?
    private var daemons: [String: Process] = [:]

    package var osds: [Int] { hosts.flatMap(\.self) }
    package var directory: TemporaryDirectory { monitors.directory }

    /// - Parameters:
    ///   - names: the names of the monitors.
    ///   - originals: the monitors that run ceph-mon.
    ///   - hosts: the number of OSDs on each host.
    ///   - options: lines for `[global]`.
    ///   - objectStore: the OSDs' backend. With `memstore`, their data does not survive a kill.
    ///   - setup: selects the monitors' store backend, and the kinds of addresses and keys.
    package init(
        _ names: [String], originals: Set<String> = [], root: CephRoot?, hosts counts: [Int],
        options: String = "", objectStore: String = "bluestore", setup: ClusterSetup? = nil
    ) throws {
        var next = 0
        hosts = counts.map { count in
            defer { next += count }
            return Array(next..<(next + count))
        }
        (self.root, programs) = (root, root)
        let places = hosts.enumerated().flatMap { host, osds in
            osds.map { "[osd.\($0)]\ncrush_location = root=default host=h\(host)" }
        }
        let engine = setup?.engine ?? (root == nil ? .leveldb : .rocksdb)
        let lines = ["osd_objectstore = \(objectStore)", options, Self.options] + places
        monitors = try OwnCluster(
            names, originals: originals, root: root, engine: "\(engine)",
            options: lines.joined(separator: "\n"), setup: setup)
        clients = try ObjectClients(monitors.configuration, in: monitors.directory, root: root)
        try make("mgr", "x", ["mon", "allow profile mgr", "osd", "allow *", "mds", "allow *"])
        try start("mgr.x")
        try makeOSDs()
        for osd in osds { try start("osd.\(osd)") }
        try waitForOSDs(up: osds)
    }

    deinit {
        for name in daemons.keys { kill(name) }
        // Kill the monitors, because a ceph-mon without a quorum is slow to stop.
        for name in monitors.names { monitors.kill(name) }
    }

    /// Short timeouts, so that tests take seconds instead of minutes, and OSD sizes that fit on a small
    /// machine.
    private static let options = """
        osd_pool_default_pg_autoscale_mode = off
        osd_heartbeat_interval = 2
        osd_heartbeat_grace = 10
        mon_max_pg_per_osd = 1000
        mgr_tick_period = 1
        mgr_stats_period = 1
        mds_beacon_mon_down_grace = 15
        # No modules: loading them takes a busy host minutes.
        mgr_module_path = $run_dir
        admin_socket = $run_dir/$name.asok
        [client]
        admin_socket =
        log_file =
        [mgr]
        mgr_data = $run_dir/$name
        keyring = $run_dir/$name/keyring
        [mds]
        mds_data = $run_dir/$name
        keyring = $run_dir/$name/keyring
        [osd]
        osd_data = $run_dir/$name
        keyring = $run_dir/$name/keyring
        bluestore_block_size = 4294967296
        # Keeps RocksDB off the blocks of objects, which avoids the stale deferred writes of docs/ceph-problems.md.
        bluestore_block_db_create = true
        bluestore_block_db_size = 4294967296
        bluestore_cache_autotune = false
        bluestore_cache_size = 33554432
        # A host has only so many for all its OSDs (fs.aio-max-nr).
        bdev_aio_max_queue_depth = 128
        osd_op_queue = wpq
        osd_op_num_shards = 2
        osd_op_num_threads_per_shard = 1
        osd_recovery_sleep = 0
        osd_max_markdown_count = 1000
        osd_max_backfills = 10
        osd_recovery_max_active = 10
        osd_backfill_retry_interval = 2
        """

    // MARK: Daemons

    func make(_ kind: String, _ id: String, _ caps: [String]) throws {
        let data = "\(directory.path)/\(kind).\(id)"
        try FileManager.default.createDirectory(atPath: data, withIntermediateDirectories: true)
        let key = try clients.run(
            "auth get-or-create", ["entity": "\(kind).\(id)", "caps": caps, "format": "plain"])
        try key.output.write(toFile: "\(data)/keyring", atomically: true, encoding: .utf8)
    }

    private func command(_ name: String, _ more: String...) throws -> Process {
        let parts = name.split(separator: ".").map(String.init)
        let words = ["/usr/bin/ceph-\(parts[0])"]
        return try monitors.harness.start(programs?.command(words) ?? words, id: parts[1], label: name, more)
    }

    private func makeOSDs() throws {
        // Create the OSDs concurrently, because each mostly waits for the disk.
        let made = try osds.map { osd in
            let uuid = UUID().uuidString.lowercased()
            try clients.run("osd new", ["uuid": uuid])
            try make(
                "osd", "\(osd)", ["mon", "allow profile osd", "mgr", "allow profile osd", "osd", "allow *"])
            return try command("osd.\(osd)", "--mkfs", "--osd-uuid", uuid)
        }
        for (osd, process) in zip(osds, made) {
            guard process.waitForEnd(seconds: 300) == 0 else {
                throw Failure(description: errors("osd.\(osd)"))
            }
        }
    }

    private func errors(_ name: String) -> String {
        let text = (try? String(contentsOfFile: "\(directory.path)/\(name).err", encoding: .utf8)) ?? ""
        return "\(name): \(text.suffix(2000))"
    }

    /// Starts a stopped daemon, such as `osd.0` or `mgr.x`.
    package func start(_ name: String) throws { daemons[name] = try command(name, "-f") }

    /// Kills a daemon with SIGKILL.
    package func kill(_ name: String) {
        guard let process = daemons.removeValue(forKey: name) else { return }
        process.crash()
    }

    /// Sends a signal to a daemon, for example to pause it (SIGSTOP) or resume it.
    package func signal(_ name: String, _ signal: Int32) {
        daemons[name]?.send(signal: signal)
    }

    /// Stops a daemon cleanly.
    package func stop(_ name: String) { daemons.removeValue(forKey: name)?.end() }

    package func isRunning(_ name: String) -> Bool { daemons[name]?.isRunning ?? false }

    /// The last error output of each manager, OSD and MDS that has exited by itself.
    var daemonExits: [String] { daemons.filter { !$0.value.isRunning }.keys.sorted().map(errors) }

    // MARK: Waiting

    /// Polls until the closure returns a value.
    package func wait<Answer>(
        for what: String, limit: Double = 120, _ ask: () throws -> Answer?
    ) throws -> Answer {
        var timeout = Timeout(limit)
        while true {
            if let answer = try ask() { return answer }
            guard !timeout.isOver() else {
                throw Failure(description: "no \(what) after \(limit) s: \(try situation())")
            }
            usleep(200_000)
        }
    }

    /// Describes the cluster's state, for failure reports.
    private func situation() throws -> String {
        let stat = try clients.command("pg stat", ["format": "plain"]).output
        let groups = try clients.command("pg dump_stuck", ["format": "plain"]).output.prefix(2000)
        let osds = try clients.command("osd dump", ["format": "plain"]).output.split(separator: "\n")
            .filter { $0.hasPrefix("osd.") }.joined(separator: "\n")
        return ([stat, String(groups), osds] + daemonExits).joined(separator: "\n")
    }

    package func osdDump() throws -> [[String: Any]] {
        try clients.run("osd dump").object["osds"] as? [[String: Any]] ?? []
    }

    /// Waits until exactly these OSDs are up.
    package func waitForOSDs(up wanted: [Int], limit: Double = 120) throws {
        _ = try wait(for: "OSDs \(wanted) up", limit: limit) {
            let up = try osdDump().filter { $0["up"] as? Int == 1 }.compactMap { $0["osd"] as? Int }
            return up.sorted() == wanted.sorted() ? true : nil
        }
    }

    /// Waits until fresh OSD reports show that every PG is active and clean.
    package func waitForClean(limit: Double = 180) throws {
        _ = try wait(for: "clean placement groups", limit: limit) { try isClean() ? true : nil }
    }

    /// Makes every running OSD report its PG statistics, and waits until the monitors have the manager's new digest.
    /// - Returns: false if an OSD does not reply.
    package func flushStatistics() throws -> Bool {
        guard let numbers = try reportNumbers() else { return false }
        _ = try wait(for: "reports of the OSDs") {
            try numbers.allSatisfy { osd, number in
                let last = try clients.command("osd last-stat-seq", ["id": osd, "format": "plain"]).output
                return Int(last.trimmingCharacters(in: .whitespacesAndNewlines)) ?? 0 >= number
            } ? true : nil
        }
        return true
    }

    private func isClean() throws -> Bool {
        guard try flushStatistics() else { return false }
        let summary = try clients.run("pg stat").object["pg_summary"] as? [String: Any] ?? [:]
        let states = summary["num_pg_by_state"] as? [[String: Any]] ?? []
        return !states.isEmpty
            && states.allSatisfy { ($0["name"] as? String)?.hasPrefix("active+clean") ?? false }
    }

    /// Makes each OSD report its PG statistics.
    /// - Returns: the sequence numbers of the reports; nil if an OSD does not reply.
    private func reportNumbers() throws -> [Int: Int]? {
        var numbers: [Int: Int] = [:]
        for osd in osds where isRunning("osd.\(osd)") {
            let reply = try? clients.command("flush_pg_stats", ["format": "plain"], osd: osd, limit: 10)
            guard let reply, reply.code == 0, let number = Int(reply.output.filter(\.isNumber)) else {
                return nil
            }
            numbers[osd] = number
        }
        return numbers
    }

    /// The osdmap encoding errors that OSDs have reported. Each OSD re-encodes every map with Ceph's code,
    /// and compares the result with the monitors' map.
    package func mapFaults() throws -> [String] {
        let lost = try lostOSDs().map { "osd.\($0) is marked lost" }
        return lost
            + osds.flatMap { osd in
                LogReader(path: "\(directory.path)/osd.\(osd).log").lines(with: "with expected crc")
                    .map { "osd.\(osd): \($0)" }
            }
    }

    /// The OSDs that the map marks as lost.
    package func lostOSDs() throws -> [Int] {
        try osdDump().filter { $0["lost_at"] as? Int != 0 }.compactMap { $0["osd"] as? Int }
    }
}
