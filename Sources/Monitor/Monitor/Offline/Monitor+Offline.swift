import CephCluster
import CephCommands
import CephCommon
import CephEncoding
import Consensus
import ConsensusTypes
import MonitorServices
import NIOCore
import StoreModel

extension Monitor {
    /// Acts as the leader without changing anything: reads are answered, changes are not possible.
    package func answerOffline() throws {
        member.leadOffline()
        recordedQuorum = try RecordedQuorum(
            in: environment.store, monmap, health: services.health.report.checks)

        let metadata = try storedMonitorMetadata().monitors[Int32(clamping: rank)]
        if let pretty = metadata?["ceph_version"] { version = ProgramVersion(pretty: pretty) }
    }

    /// Creates a monitor that answers queries from a store.
    /// - Parameters:
    ///   - name: the monitor that owns the store; nil for the first one in the monmap.
    ///   - now: the time to use as the current time.
    /// - Throws: ``MonitorStartError`` and decoding errors if the store is corrupt.
    package static func offline(
        store: any KeyValueReader, name: String?, now: UTime, options: MonitorOptions = MonitorOptions()
    ) throws -> Monitor {
        let monmap = try MonMap.atStart(on: store)
        let own = name ?? monmap.ranks.first ?? "a"
        let monitor = Monitor(
            name: own, monmap: monmap, environment: OfflineEnvironment(store: store, now: now),
            options: options)
        try monitor.load()
        try monitor.services.osdMaps.recallBlocklistOrder()
        try monitor.answerOffline()
        return monitor
    }

    /// Runs a command against the store alone.
    /// - Returns: nil if the command needs more than a store.
    package func answer(_ arguments: CommandArguments) -> CommandReply? {
        var answer: CommandReply?
        execute(arguments, session: .localAdministrator) { answer = $0 }
        return answer
    }

    /// The parts of a command's offline reply that only a running monitor knows.
    package func unknownParts(of prefix: String) -> [String] {
        let quorum =
            recordedQuorum?.isCertain == true
            ? [] : ["the quorum and its leader (inferred from the health checks)"]
        let hasEpoch = electionEpoch > 0
        let election = quorum + (hasEpoch ? [] : ["the election epoch"])
        return switch prefix {
        case "status", "quorum_status": election + ["the age of the quorum"]
        case "mon stat": election
        case "mon dump": quorum
        case "mon ok-to-stop", "mon ok-to-rm", "mon ok-to-add-offline": quorum + ["which monitors run now"]
        case "mon_status": election + ["the monitor's state, uptime and sessions"]
        case "features": ["the connected daemons and clients"]
        case "time-sync-status": ["the clock skews"]
        case "connection scores dump": ["the current scores"]
        case "report": quorum + ["the epochs that OSDs have reported"]
        default: []
        }
    }

    /// Reads everything that a monitor reads at startup, and changes nothing.
    /// - Parameter monmap: the map with which the monitor starts on its host; by default, as on a host without Ceph.
    /// - Throws: ``MonitorStartError`` with the reason why a monitor would not start.
    @discardableResult
    package static func tryStart(
        on store: any KeyValueReader, name: String? = nil, options: MonitorOptions = MonitorOptions(),
        monmap: MonMap? = nil
    ) throws -> Monitor {
        let monmap = try monmap ?? MonMap.atStart(on: store)
        let environment = OfflineEnvironment(store: store, now: UTime())
        let monitor = Monitor(
            name: name ?? monmap.ranks.first ?? "a", monmap: monmap, environment: environment,
            options: options)
        try monitor.load()
        if let reason = environment.failure { throw MonitorStartError(reason) }
        return monitor
    }
}

extension Session {
    /// A new session with all capabilities, for commands from within this process.
    static var localAdministrator: Session {
        let session = Session(connection: ConnectionID(0), name: EntityName(.client, 0))
        session.authName = AuthEntityName(.client, "admin")
        session.caps = .allowAll
        session.isAuthenticated = true
        return session
    }
}
