import CephCluster
import CephCommands
import CephCommon
import CephEncoding
import CephPlacement
import Consensus
import ConsensusTypes
import MonitorServices
import NIOCore
import StoreModel

/// A monitor that executes commands on top of a store without changing the store.
///
/// It leads a quorum of its own, however many monitors the monmap has. It never ticks, so the maps change only through
/// the commands.
package final class MonitorSandbox {
    package enum Failure: Error {
        case invalidOption(name: String, value: String)
        /// The command waits for daemons or for other monitors.
        case noReply
    }

    private let environment: SandboxEnvironment
    private let options: MonitorOptions
    private let clients: ByteBuffer
    private let keyring: KeyRing
    private var monitor: Monitor

    /// The time for a change's follow-up proposals, which is longer than `paxos_propose_interval`.
    private static let settlingTime = Duration.seconds(2)

    /// - Parameters:
    ///   - options: values that take precedence over the configuration database, as those of `ceph.conf` do.
    ///   - clients: the peers that commands treat as connected.
    ///   - keyring: the monitors' keyring file, which has the `mon.` key until its first rotation.
    /// - Throws: ``Failure``, or ``MonitorStartError`` if the store is corrupt or incomplete.
    package init(
        store: any KeyValueReader, now: UTime, options values: [(name: String, value: String)],
        clients: [ClientGroup], keyring: KeyRing = KeyRing()
    ) throws {
        self.keyring = keyring
        environment = SandboxEnvironment(store: store, now: now)
        let monmap = try MonMap.atStart(on: store)
        options = try Self.options(values, at: monmap.encodingLevel)
        self.clients = CephEncoder.encode(clients.reduce(into: FeatureMap()) { $0.add($1) })
        monitor = try Self.start(among: monmap.ranks, in: environment, options)
        monitor.services.auth.keyring = keyring
    }

    deinit { monitor.shutDown() }

    private static func options(_ values: [(name: String, value: String)], at release: CephRelease) throws
        -> MonitorOptions
    {
        var options = MonitorOptions()
        options.release = release
        // Priming would add pg_temp entries that the OSDs remove again, and costs a pass over all PGs.
        for (name, value) in values + [("mon_osd_prime_pg_temp", "false"), ("mon_scrub_interval", "0")] {
            guard (try? options.set(name, to: value, at: .override)) != nil else {
                throw Failure.invalidOption(name: name, value: value)
            }
        }
        return options
    }

    private static func start(
        among names: [String], in environment: SandboxEnvironment, _ options: MonitorOptions
    ) throws -> Monitor {
        let monmap = try MonMap.atStart(on: environment.store)
        // The tiebreaker belongs to no site. Any other monitor would conclude that the other site's monitors are down.
        let name = names.first { $0 == monmap.tiebreakerMonitor } ?? names.first ?? "a"
        let monitor = Monitor(name: name, monmap: monmap, environment: environment, options: options)
        monitor.member.leadsAlone = true
        try monitor.load()
        guard monitor.osdMap.epoch > 0 else {
            throw MonitorStartError(
                "the store has no OSD map: its monitor was syncing, or has never joined a quorum")
        }
        monitor.turn { monitor.member.bootstrap() }
        try environment.run(for: settlingTime)
        if let failure = environment.failure { throw MonitorStartError(failure) }
        return monitor
    }

    // MARK: State

    package var state: SandboxState { SandboxState(of: monitor) }
    package var osdMap: OSDMap { monitor.osdMap }
    package var monMap: MonMap { monitor.monmap }

    /// The store with all changes so far.
    package var store: any KeyValueReader { environment.store }

    /// The commands that the monitor implements.
    package var commands: CommandRegistry { monitor.commands }

    /// A matcher for the commands of the monitor and of the manager.
    package var matcher: CommandLineMatcher {
        let own = monitor.commands.commands.map(\.description).filter { !$0.flags.contains(.manager) }
        return CommandLineMatcher(monitor.manager.registeredCommands + own)
    }

    /// The config-keys that commands have set or removed, including those of the configuration database.
    package func changedConfigKeys() throws -> [ConfigKeyChange] {
        let store = environment.overlay
        return try store.changedKeys(of: StorePrefix.configKeys).map {
            ConfigKeyChange(key: $0.key, old: try store.base.value(of: $0), new: try store.value(of: $0))
        }.filter { $0.old != $0.new }
    }

    // MARK: Changes

    /// Executes a command as an administrator, and commits its changes.
    /// - Throws: ``Failure``, or ``MonitorStartError`` if the monitor stops.
    package func run(_ arguments: CommandArguments, input: ByteBuffer = ByteBuffer()) throws -> CommandReply {
        try handOverIfRemoved(by: arguments)
        monitor.paxos.featureMaps[-1] = clients
        var reply: CommandReply?
        monitor.execute(arguments, input: input, session: .localAdministrator) { reply = $0 }
        for _ in 0..<60 {
            try environment.run(for: Self.settlingTime)
            if let failure = environment.failure {
                throw MonitorStartError("'\(arguments.prefix)' failed: \(failure)")
            }
            if let reply { return reply }
        }
        throw Failure.noReply
    }

    /// A monitor exits when it is removed from the monmap, so another member executes that command.
    private func handOverIfRemoved(by arguments: CommandArguments) throws {
        let others = monitor.monmap.ranks.filter { $0 != monitor.name }
        guard ["mon rm", "mon remove"].contains(arguments.prefix),
            try arguments.string("name") == monitor.name,
            !others.isEmpty
        else { return }
        monitor.shutDown()
        monitor = try Self.start(among: others, in: environment, options)
        monitor.services.auth.keyring = keyring
    }

    /// Lets OSDs boot, unless `noup` forbids it.
    package func boot(_ osds: [Int32]) throws {
        let service = monitor.services.osdMaps
        try commit {
            service.changeWithoutRequest {
                for osd in osds { OSDBootHandler(service: service).simulateBoot(of: osd) }
                return true
            }
        }
    }

    /// Whether failure reports can mark an OSD down, which `nodown` and `mon_osd_min_up_ratio` prevent.
    package func mayMarkDown(_ osd: Int32) -> Bool {
        monitor.services.osdMaps.policy.mayMarkDown(osd)
    }

    /// Lets `mon_osd_down_out_interval` pass, and marks out the down OSDs that a monitor would.
    package func markDownOSDsOut() throws {
        let service = monitor.services.osdMaps
        // The extra day outlasts the grace that laggy OSDs get.
        let interval = min(max(service.settings.downOutInterval, 0), 1 << 24) + 86400
        environment.now = environment.now.advanced(by: .seconds(interval))
        try commit {
            service.changeWithoutRequest { service.timeouts.markDownOSDsOut(after: .seconds(interval)) }
        }
    }

    private func commit(_ change: () -> Void) throws {
        monitor.turn(change)
        try environment.run(for: Self.settlingTime)
        if let failure = environment.failure { throw MonitorStartError(failure) }
    }
}
