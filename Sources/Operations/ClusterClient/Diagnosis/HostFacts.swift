import CephCluster
import CephEncoding
import ClusterRecovery
import FoundationEssentials
import Messenger
import SystemSupport

/// This host's configuration, keys and monitors. Anything that is missing or broken only limits the diagnosis.
package struct HostFacts: Sendable {
    private(set) var client: MonClientConfiguration
    private(set) var fsid: CephUUID?
    private(set) var monitors: [LocalMonitor] = []
    private(set) var unresolved: [String] = []
    private(set) var unexamined: [String] = []
    private(set) var allowedDrift = 0.05
    private var file: String?
    private var cluster = "ceph"

    /// The facts that any client has.
    init(_ client: MonClientConfiguration) { self.client = client }

    /// Takes up to three seconds.
    /// - Throws: if the configuration cannot be read.
    package init(file: String?, name: String, cluster: String, overrides: [(name: String, value: String)])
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
        allowedDrift = monitorOptions("*").float(.mon_clock_drift_allowed)
        let local = Task { [self] in await readMonitors() }
        await resolve(
            [options.string(.mon_host_override), options.string(.mon_host)].first { !$0.isEmpty } ?? "")
        await readClient(overrides)
        for (path, monitor) in await local.value {
            // Copies such as ceph-a.old have outdated keys and monmaps.
            if let monitor, monitor.monMap?.contains(monitor.name) == false {
                unexamined.append("\(path), whose monmap has no mon.\(monitor.name)")
                continue
            }
            if let monitor { monitors.append(monitor) }

            unexamined +=
                monitor?.unexamined ?? ["\(path), which was not read in time; its disk may be stalled"]
        }
        guard client.monitors.isEmpty, monitors.isEmpty, unresolved.isEmpty else { return }
        throw InvalidRequest(
            "found no monitor in \(file ?? "a configuration") or on this host; pass a configuration file with -c, or addresses with -m"
        )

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

    private mutating func readClient(_ overrides: [(name: String, value: String)]) async {
        let hosts = [("mon_host_override", client.monitors.map(\.description).joined(separator: ","))]
        let result = await blocking(atMost: .seconds(1)) { [self] in
            Result {
                try MonClientConfiguration(
                    file: file, name: "\(client.name)", cluster: cluster, overrides: overrides + hosts)
            }
        }
        do { client = try result?.get() ?? client } catch {
            unexamined.append("the cluster as a client sees it: \(error)")
        }
    }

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

    private func readMonitors() async -> [(String, LocalMonitor?)] {
        await Deployment.dataDirectories(configured: dataDirectory(of: "*"), fsid: fsid).mapConcurrently {
            name, path in
            (
                path,
                await blocking(atMost: .seconds(3)) {
                    LocalMonitor(name: name, path: path, options: monitorOptions(name))
                }
            )
        }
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

    var deployment: Deployment {
        let cephadm = fsid.map { "/var/lib/ceph/\($0)" }.flatMap {
            FileSystem.exists($0) ? "\($0)/mon.a" : nil
        }
        return Deployment(dataDirectory: monitors.first?.path ?? cephadm ?? dataDirectory(of: "a"))
    }
}
