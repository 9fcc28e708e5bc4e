import CephCluster
import CephEncoding
import ClusterClient
import ClusterRecovery
import ConsensusTypes
import FoundationEssentials
import Messenger
import NIOCore
import SystemSupport

/// This host's configuration, keys and monitors. Anything that is missing or broken only limits the diagnosis.
package struct HostFacts: Sendable {
    /// Runs the daemon's start check with these arguments, and returns the failed steps.
    package typealias StartCheck = @Sendable (_ arguments: [String]) -> [(step: String, failure: String)]

    private(set) var client: MonClientConfiguration
    private(set) var fsid: CephUUID?
    private(set) var monitors: [LocalMonitor] = []
    /// Whether this host was searched for data directories. If not, an empty ``monitors`` says nothing.
    private(set) var wasSearched = false
    private(set) var unresolved: [String] = []
    private(set) var unexamined: [String] = []
    /// The lines of this host's configuration files that look like settings, but have no effect.
    private(set) var ignoredLines: [String] = []
    private(set) var allowedDrift = 0.05
    private var file: String?
    private var cluster = "ceph"
    private var overrides: [(name: String, value: String)] = []

    /// The facts that any client has.
    init(_ client: MonClientConfiguration, monitors: [LocalMonitor] = []) {
        (self.client, self.monitors) = (client, monitors)
    }

    /// Takes up to six seconds.
    /// - Throws: if the configuration cannot be read.
    package init(
        file: String?, name: String, cluster: String, overrides: [(name: String, value: String)],
        startCheck: @escaping StartCheck
    )
        async throws
    {
        guard let entity = AuthEntityName(name) else {
            throw InvalidRequest("invalid name '\(name)': expected one such as client.admin")
        }
        var options = try MonClientConfiguration.options(
            file: file, of: entity, cluster: cluster, isDaemon: false)
        for (name, value) in overrides { try options.set(name, to: value, at: .cmdline) }
        self.init(MonClientConfiguration(monitors: [], name: entity, keyring: KeyRing()))
        (self.file, self.cluster, fsid) = (file, cluster, options.fsid.isZero ? nil : options.fsid)
        self.overrides = overrides
        allowedDrift = monitorOptions("*").float(.mon_clock_drift_allowed)
        let local = Task { [self] in await readMonitors(startCheck) }
        await resolve(
            [options.string(.mon_host_override), options.string(.mon_host)].first { !$0.isEmpty } ?? "")
        await readClient()
        wasSearched = true
        for monitor in await local.value {
            // Copies have outdated keys and monmaps.
            if monitor.isCopy {
                unexamined.append("\(monitor.path), whose monmap has no mon.\(monitor.name)")
            } else {
                monitors.append(monitor)
            }
        }
        await findIgnoredLines()
        guard client.monitors.isEmpty, monitors.isEmpty, unresolved.isEmpty else { return }
        let failure =
            "found no monitor in \(file ?? "a configuration") or on this host; pass a configuration file with -c, or addresses with -m"
        throw InvalidRequest(([failure] + ignoredLines).joined(separator: "\n  "))
    }

    private mutating func findIgnoredLines() async {
        let found = await blocking(atMost: .seconds(1)) { [self] () -> [String] in
            let names = [client.name] + monitors.map { AuthEntityName(.mon, $0.name) }
            let paths = [file] + monitors.map { configurationFile(ofMonitorAt: $0.path) }
            // The start check reports a file that cannot be read.
            return Set(paths.compactMap(\.self)).sorted().flatMap { path -> [String] in
                (try? MonClientConfiguration.ignoredLines(in: path, readBy: names)) ?? []
            }
        }
        ignoredLines = found ?? []
        if found == nil { unexamined.append("the configuration's lines, which were not read in time") }
    }

    /// Ceph's programs give up at the first name that has no address.
    private mutating func resolve(_ hosts: String) async {
        let entries = hosts.matches(of: /(?:\[(?:[^\[\]]|\[[^\]]*\])*\]|[^,;\s\[])+/).map {
            String($0.output)
        }
        let results = await entries.mapConcurrently { entry in
            await blocking(atMost: .seconds(2)) { (try? MonHost.resolve(entry)) ?? [] } ?? []
        }
        unresolved = zip(entries, results).filter(\.1.isEmpty).map(\.0)
        client.monitors = results.flatMap(\.self)
    }

    /// Finds the key with which the monitors are examined. ``ClientLogin`` reports a failure.
    private mutating func readClient() async {
        let hosts = [("mon_host_override", client.monitors.map(\.description).joined(separator: ","))]
        let found = await blocking(atMost: .seconds(1)) { [self] in
            try? MonClientConfiguration(
                file: file, name: "\(client.name)", cluster: cluster, overrides: overrides + hosts)
        }
        client = found.flatMap(\.self) ?? client
    }

    /// The configuration that this host's `ceph` command would use. Takes up to three seconds.
    func readStrictly() async throws -> MonClientConfiguration {
        let result = await blocking(atMost: .seconds(3)) {
            Result {
                try MonClientConfiguration(
                    file: file, name: "\(client.name)", cluster: cluster, overrides: overrides, isStrict: true
                )
            }
        }
        guard let strict = try result?.get() else {
            throw InvalidRequest("its files or the names in mon_host were not read in time")
        }
        return strict
    }

    /// Runs `ceph status` with this configuration, and returns its output; nil if there is no such command.
    func runCephStatus(within limit: Duration) -> String? {
        // Other users can read a command line, so options such as a key go into CEPH_ARGS, which is split at spaces.
        // The overrides already contain the caller's CEPH_ARGS.
        let options = overrides.map { "--\($0.name)=\($0.value)" }
        var environment = Invocation.environment
        environment["CEPH_ARGS"] = options.filter { !$0.contains(" ") }.joined(separator: " ")
        var words = ["ceph", "--name", "\(client.name)"] + options.filter { $0.contains(" ") }
        if let file { words += ["--conf", file] }
        if cluster != "ceph" { words += ["--cluster", cluster] }
        return Spawn.output(of: words + ["status", "--format=json"], environment: environment, within: limit)
    }

    var clientKeyText: String { "the key of \(client.name)" + (client.keyringFile.map { " in \($0)" } ?? "") }

    private func monitorOptions(_ name: String) -> MonitorOptions {
        // The file has been read before.
        (try? MonClientConfiguration.options(
            file: file, of: AuthEntityName(.mon, name), cluster: cluster, isDaemon: true)) ?? MonitorOptions()
    }

    /// The data directory that the configuration gives a monitor.
    func dataDirectory(of name: String) -> String {
        let options = monitorOptions(name)
        return monitors.first { $0.name == name }?.path ?? options.expand(options.string(.mon_data))
    }

    private func readMonitors(_ check: @escaping StartCheck) async -> [LocalMonitor] {
        let directories = Deployment.dataDirectories(configured: dataDirectory(of: "*"), fsid: fsid)
        return await directories.mapConcurrently { name, path in
            async let failures = blocking(atMost: .seconds(5)) { check(startArguments(name, path)) }
            let files = await blocking(atMost: .seconds(2)) {
                LocalMonitor(name: name, path: path, options: monitorOptions(name))
            }
            guard let files else { return LocalMonitor(stalled: name, path: path) }
            let logs = MonitorLogs(
                of: files, options: monitorOptions(name),
                sharing: logSharing(of: name, among: directories.map(\.name)))
            async let excerpts = blocking(atMost: .seconds(4)) { logs.excerpts }
            var monitor = await blocking(atMost: .seconds(4), files.withStore) ?? files.withUnreadStore()
            monitor.note(logs: await excerpts)
            monitor.note(startFailures: await failures)
            return monitor
        }
    }

    /// Which other daemons the configuration gives the log file of a monitor.
    private func logSharing(of name: String, among monitors: [String]) -> MonitorLogs.Sharing {
        func logFile(_ daemon: AuthEntityName) -> String? {
            let options = try? MonClientConfiguration.options(
                file: file, of: daemon, cluster: cluster, isDaemon: true)
            return options.map { $0.expand($0.string(.log_file)) }
        }
        let own = logFile(AuthEntityName(.mon, name))
        if monitors.contains(where: { $0 != name && logFile(AuthEntityName(.mon, $0)) == own }) {
            return .monitors
        }
        return logFile(AuthEntityName(.osd, "0")) == own ? .otherDaemons : .nobody
    }

    private func configurationFile(ofMonitorAt path: String) -> String? {
        // cephadm gives each daemon a file of its own.
        ["\(path)/config", file].compactMap(\.self).first(where: FileSystem.exists)
    }

    private func startArguments(_ name: String, _ path: String) -> [String] {
        let own = configurationFile(ofMonitorAt: path)
        return ["--id=\(name)", "--cluster=\(cluster)", "--mon-data=\(path)", "--conf=\(own ?? "/dev/null")"]
    }

    /// Sends a command to the admin socket of a monitor on this host.
    func ask(_ monitor: LocalMonitor?, _ prefix: String) async -> Data? {
        guard let monitor else { return nil }
        return await blocking(atMost: .seconds(3)) {
            let reply = try? AdminSocketClient(
                of: "mon.\(monitor.name)", configuration: file, cluster: cluster, timeout: 3
            ).send(#"{"prefix":"\#(prefix)"}"#)
            return reply.map { Data($0.readableBytesView) }
        } ?? nil
    }

    var monitorKey: CryptoKey? {
        monitors.lazy.compactMap(\.key).first ?? client.keyring.keys[AuthEntityName(.mon)]?.key
    }

    /// A client with the `mon.` key, which works even if this host's own client is locked out.
    var monitorClient: MonClientConfiguration? {
        guard let monitorKey else { return nil }
        var configuration = client
        configuration.name = AuthEntityName(.mon)
        configuration.keyring = KeyRing([AuthEntityName(.mon): EntityAuth(key: monitorKey)])
        return configuration
    }

    /// The system that manages the monitors; nil if this host has no files that show it.
    var deployment: Deployment? {
        if let path = monitors.first?.path { return Deployment(dataDirectory: path) }
        if let fsid, FileSystem.exists("/var/lib/ceph/\(fsid)") { return .cephadm }
        return FileSystem.exists("/etc/pve") ? .proxmox : FileSystem.exists("/var/lib/rook") ? .rook : nil
    }
}
