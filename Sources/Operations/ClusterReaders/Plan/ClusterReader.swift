import CephCluster
import CephCommands
import CephCommon
import CephEncoding
import CephMessages
import CephPlacement
import ClusterClient
import ClusterPlan
import ConsensusTypes
import FoundationEssentials
import Messenger
import Monitor
import MonitorServices
import NIOCore

/// Reads the state that a plan needs from a running cluster. It sends only read commands and subscriptions.
package struct ClusterReader {
    private let session: CommandSession
    private let timeout: Int
    private var state: ExportedState
    private var missing: [StatePart: String] = [
        .internalState: "no command exports it; plan on a backup instead",
        .configKeyValues: "they are secrets, and are not read; plan on a backup instead",
    ]
    private var keyring = KeyRing()
    private var notes: [String] = []

    /// - Parameter timeout: seconds to wait for each reply; 0 means no limit.
    package static func read(
        for request: PlanRequest, from configuration: MonClientConfiguration, connectTimeout: Int,
        timeout: Int,
        callbacks: ClientCallbacks
    ) async throws -> PlanSource {
        let maps = SubscribedMaps()
        var source: PlanSource?
        try await CommandSession.withConnection(
            to: maps.subscribing(configuration), connectTimeout: connectTimeout, callbacks: callbacks
        ) { session in
            var reader = try await ClusterReader(session, timeout: timeout)
            source = try await reader.read(for: request, maps)
        }
        guard let source else { throw PlanError("the connection closed before the cluster's state was read") }
        return source
    }

    private init(_ session: CommandSession, timeout: Int) async throws {
        (self.session, self.timeout) = (session, timeout)
        let reply = try await session.send(#"{"prefix":"osd getmap"}"#, timeout: timeout)
        guard reply.code == 0, let monMap = session.client.monMap else {
            throw PlanError(
                "cannot read the OSD map: \(reply.status); the key needs the capability mon 'allow r'")
        }
        state = try ExportedState(monMap: monMap, osdMap: reply.output)
    }

    private mutating func read(for request: PlanRequest, _ maps: SubscribedMaps) async throws -> PlanSource {
        let matcher = try CommandLineMatcher(describedBy: try await query("get_command_descriptions"))
        let prefixes = request.commands.compactMap { try? matcher.match($0.words).prefix }
        let clients = try await readClients()
        try await readMaps(maps, isAllowed: clients != nil)
        let quorum = try await readQuorum()
        let nodes = try await optional("the hosts of the daemons") {
            try PlanSource.nodes(in: await $0.query("node ls"))
        }
        try await readConfiguration()
        try await readMonitorVersions()
        if prefixes.contains(where: StatePart.fileSystems.isUsed) { try await readMDSHealth() }
        try await readObjectStores()
        try await readPoolTotals()
        // Reading secrets needs more than read capabilities, so it is tried only for commands that use them.
        if prefixes.contains(where: StatePart.keys.isUsed) { try await readKeys() }
        if prefixes.contains(where: StatePart.configKeys.isUsed) { try await readConfigKeys() }
        // The manager comes last, because a timeout closes the session.
        let options = await readMonitorOptions()
        let statistics = await readStatistics()
        if statistics == nil { missing[.pgStatistics] = "no manager has reported them" }
        var source = PlanSource(store: try state.makeStore())
        (source.commands, source.clients, source.options, source.statistics) = (
            matcher, clients, options, statistics
        )
        (source.missing, source.notes, source.quorum, source.nodes) = (missing, notes, quorum, nodes ?? [:])
        source.keyring = keyring
        return source
    }

    // MARK: From the monitors

    private mutating func readQuorum() async throws -> Set<String>? {
        struct Status: Decodable { let quorumNames: Set<String> }
        return try await optional("the quorum") {
            try await $0.json(Status.self, "quorum_status").quorumNames
        }
    }

    private mutating func readClients() async throws -> [ClientGroup]? {
        struct Group: Decodable {
            let features: String
            let num: Int
        }
        let groups = try await optional("the connected clients") {
            try await $0.json([String: [Group]].self, "features")
        }
        return groups?.sorted { $0.key < $1.key }.flatMap { name, groups in
            groups.compactMap { group in
                guard let type = EntityType(name: name),
                    let bits = UInt64(group.features.dropFirst(2), radix: 16)
                else { return nil }
                return ClientGroup(type: type, features: CephFeatures(rawValue: bits), count: group.num)
            }
        }
    }

    /// - Parameter isAllowed: whether the key has the capability for subscriptions, which monitors deny in silence.
    private mutating func readMaps(_ maps: SubscribedMaps, isAllowed: Bool) async throws {
        (state.fsMap, state.mgrMap) = try await maps.received(within: isAllowed ? .seconds(10) : .zero)
        let reason = "the monitor did not send it; the key needs the capability mon 'allow r'"
        if state.fsMap == nil { missing[.fileSystems] = reason }
        if state.mgrMap == nil { missing[.managers] = reason }
    }

    private mutating func readConfiguration() async throws {
        struct Option: Decodable {
            let section: String
            let mask: String?
            let name: String
            let value: String
        }
        let options = try await optional(StatePart.configuration.name) {
            try await $0.json([Option].self, "config dump")
        }
        if options == nil { missing[.configuration] = "the key needs the capability mon 'allow r'" }
        for option in options ?? [] {
            let path = [option.section, option.mask ?? "", option.name].filter { !$0.isEmpty }
            state.configKeys[ConfigMap.keyPrefix + path.joined(separator: "/")] = option.value
        }
    }

    private mutating func readMonitorVersions() async throws {
        let versions = try await optional("the monitors' versions") {
            try await $0.json([String: Int].self, "mon versions")
        }
        // The oldest monitor may lead, so only the fixes of its version are certain to apply.
        let oldest = versions?.keys.map(ProgramVersion.init(pretty:)).min { $0.isOlder(than: $1) }
        if let oldest { state.monitors.monitors[0] = DaemonMetadata(["ceph_version": oldest.pretty]) }
    }

    /// No command exports the reports of the MDS daemons, but the health checks show whether any has a warning.
    private mutating func readMDSHealth() async throws {
        struct Health: Decodable {
            struct Check: Decodable {}
            let checks: [String: Check]
        }
        let health = try await optional("the health checks") { try await $0.json(Health.self, "health") }
        guard let health else {
            missing[.mdsHealth] = "the health checks could not be read"
            return
        }
        let ofMap = state.fsMap?.healthChecks(at: session.client.monMap?.release ?? .newest).checks
        if let code = health.checks.keys.sorted().first(where: { $0.hasPrefix("MDS_") && ofMap?[$0] == nil })
        {
            missing[.mdsHealth] =
                "the cluster has \(code), and no command exports them; plan on a backup instead"
        }
    }

    /// The metadata of all OSDs is large, so it is read only if some OSDs do not use BlueStore.
    private mutating func readObjectStores() async throws {
        struct Metadata: Decodable {
            let id: Int32
            let osdObjectstore: String?
        }
        let stores = try await optional("the OSD metadata") { reader -> [Metadata] in
            let counts = try await reader.json(
                [String: Int].self, "osd count-metadata", ["property": "osd_objectstore"])
            guard counts.keys.contains(where: { $0 != "bluestore" && $0 != "unknown" }) else { return [] }
            return try await reader.json([Metadata].self, "osd metadata")
        }
        if stores == nil { missing[.osdMetadata] = "it could not be read" }
        for osd in stores ?? [] { state.objectStores[osd.id] = osd.osdObjectstore }
    }

    /// The monitors keep the totals of the manager's last report, which serve when no manager is running.
    private mutating func readPoolTotals() async throws {
        struct Usage: Decodable {
            struct Totals: Decodable { let totalBytes: UInt64, totalAvailBytes: UInt64 }
            struct Pool: Decodable {
                struct Stats: Decodable { let stored: Int64, objects: Int64 }
                let id: Int32
                let stats: Stats
            }
            let stats: Totals
            let pools: [Pool]
        }
        guard let usage = try await optional("the pool totals", { try await $0.json(Usage.self, "df") })
        else { return }
        state.digest.osdSum.statfs.total = usage.stats.totalBytes
        state.digest.osdSum.statfs.available = usage.stats.totalAvailBytes
        for pool in usage.pools {
            state.digest.poolSum[pool.id, default: PoolStat()].stats.sum.numBytes = pool.stats.stored
            state.digest.poolSum[pool.id, default: PoolStat()].stats.sum.numObjects = pool.stats.objects
        }
    }

    private mutating func readKeys() async throws {
        do {
            state.keys = try KeyRing(exported: try await query("auth export"))
        } catch let error as CommandError {
            missing[.keys] = "'auth export': \(error.status)"
            return
        }
        // Until its first rotation, the `mon.` key is only in the monitors' keyring files, which the export leaves out.
        // Afterwards no command shows the files, which may have any key.
        guard state.keys.keys[AuthEntityName(.mon)] == nil else { return }
        let own = try await optional(StatePart.monitorKey.name) {
            try KeyRing(exported: await $0.query("auth get", ["entity": "mon."]))
        }
        keyring = own ?? KeyRing()
    }

    private mutating func readConfigKeys() async throws {
        do {
            for key in try await json([String].self, "config-key ls")
            where !key.hasPrefix(ConfigMap.keyPrefix) {
                // The values are secrets that no verdict depends on. The placeholder differs from any text that is set.
                state.configKeys[key] = "\0"
            }
        } catch let error as CommandError {
            missing[.configKeys] = "'config-key ls': \(error.status)"
        }
    }

    // MARK: From the manager

    /// The options that a monitor has from `ceph.conf`, its command line or `injectargs`.
    private mutating func readMonitorOptions() async -> [(name: String, value: String)] {
        struct Option: Decodable {
            let name: String
            let value: String
            let source: String
        }
        var known = MonitorOptions()
        known.release = session.client.monMap?.release ?? .newest
        for name in hasManager ? session.client.monMap?.ranks ?? [] : [] {
            guard
                let options = try? await json(
                    [Option].self, "config show", ["who": "mon.\(name)"], isForManager: true)
            else { continue }
            return options.filter {
                $0.source != "mon" && $0.source != "default"
                    && (try? known.set($0.name, to: $0.value, at: .file)) != nil
            }.map { ($0.name, $0.value) }
        }
        missing[.options] = "no manager has reported the monitors' ceph.conf"
        notes.append(
            "Could not read the monitors' ceph.conf through the manager; only 'config set' values apply.")
        return []
    }

    private mutating func readStatistics() async -> PGMap? {
        guard hasManager else {
            notes.append("No manager is active, so the statistics may be out of date.")
            return nil
        }
        do {
            let map = try CephDecoder.decode(
                PGMap.self, from: try await query("pg getmap", isForManager: true), named: "pgmap")
            // A manager that has just started knows less than the monitors do.
            guard !map.osdStats.isEmpty, map.digest.numPGUnknown < max(1, map.digest.numPG) else {
                return nil
            }
            state.digest = map.digest
            return map
        } catch {
            notes.append("Could not read the PG statistics: \(Self.reason(error)).")
            return nil
        }
    }

    private var hasManager: Bool { state.mgrMap?.isAvailable ?? false }

    // MARK: Queries

    /// Returns nil, and adds a note, if the monitor refuses a query or its reply has an unknown format.
    private mutating func optional<T>(_ what: String, _ read: (Self) async throws -> T) async throws -> T? {
        do {
            return try await read(self)
        } catch  where error is CommandError || error is DecodingError {
            notes.append("Could not read \(what): \(Self.reason(error)).")
            return nil
        }
    }

    private static func reason(_ error: any Error) -> String {
        if error is DecodingError { return "the reply has an unknown format" }
        return (error as? CommandError)?.status ?? String("\(error)".prefix { $0 != "\n" && $0 != ":" })
    }

    private func json<T: Decodable>(
        _: T.Type, _ prefix: String, _ arguments: [String: String] = [:], isForManager: Bool = false
    ) async throws -> T {
        let output = try await query(
            prefix, arguments.merging(["format": "json"]) { $1 }, isForManager: isForManager)
        return try JSONDecoder.forReplies.decode(T.self, from: Data(output.readableBytesView))
    }

    private func query(
        _ prefix: String, _ arguments: [String: String] = [:], isForManager: Bool = false
    ) async throws -> ByteBuffer {
        let command = try CommandArguments(prefix: prefix, arguments.mapValues(CommandValue.string)).json()
        let reply = try await session.send(command, timeout: timeout, isForManager: isForManager)
        guard reply.code == 0 else { throw CommandError(code: reply.code, status: reply.status) }
        return reply.output
    }
}
