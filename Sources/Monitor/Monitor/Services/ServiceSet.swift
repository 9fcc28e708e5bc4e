import Consensus
import MonitorServices

/// A monitor's services: creates them, and lets them read the store and each commit.
final class ServiceSet: MonitorComponent {
    private struct Entry {
        let type: any PaxosService.Type
        let make: (Monitor) -> any PaxosService

        init<Service: PaxosService>(
            _ create: @escaping (any ServiceContext, String) -> Service, _ name: String
        ) {
            (type, make) = (Service.self, { create($0, name) })
        }
    }

    /// The services, in the order in which Ceph lets them see a commit (src/mon/mon_types.h).
    private static var entries: [Entry] {
        [
            Entry(MDSMapService.init, "mdsmap"), Entry(OSDMapService.init, "osdmap"),
            Entry(LogService.init, "logm"),
            Entry(MonMapService.init, "monmap"), Entry(AuthService.init, "auth"),
            Entry(MgrService.init, "mgr"),
            Entry(MgrStatService.init, "mgrstat"), Entry(HealthService.init, "health"),
            Entry(ConfigService.init, "config"),
            Entry(KeyValueService.init, "kv"), Entry(NVMeofService.init, "nvmeofgw"),
            Entry(PGMapService.init, "pgmap"),
        ]
    }

    /// The commands of Ceph's services.
    static var commands: [Command] { entries.flatMap { $0.type.commands } }

    unowned let monitor: Monitor
    private(set) var all: [any PaxosService] = []
    /// The types of `all`, in the same order.
    private var kinds: [ObjectIdentifier] = []
    private var mustBootstrap = false
    private var isTickDue = false

    init(monitor: Monitor) { self.monitor = monitor }

    func create(adding more: [any PaxosService]) {
        all = Self.entries.map { $0.make(monitor) } + more
        kinds = all.map { ObjectIdentifier(type(of: $0)) }
    }

    func service(ofKind kind: ObjectIdentifier) -> (any PaxosService)? {
        kinds.firstIndex(of: kind).map { all[$0] }
    }

    /// Reads every service from the store, and checks its newest version.
    func load() throws {
        for service in all {
            try MonitorStartError.naming("service \(service.name): ") {
                try service.reread()
                try service.checkStored()
            }
        }
        for service in all { service.afterRefresh() }
    }

    /// Lets the services whose prefixes have changed read the committed changes.
    func refresh(_ changes: CommittedChanges) -> RefreshResult {
        mustBootstrap = false
        monitor.service(HealthService.self).take(changes)
        let changed = all.filter { changes.prefixes.contains($0.name) }
        for service in changed {
            do {
                monitor.turns.begin(.step("a commit", of: service.name))
                monitor.documents.forget(service)
                try service.refresh(changes)
            } catch {
                monitor.fail("service \(service.name) cannot read the committed changes: \(error)")
                return .failed
            }
        }
        for service in all { service.afterRefresh() }
        monitor.atEndOfTurn(.publish) { for service in changed { service.checkSubscriptions() } }
        return mustBootstrap ? .mustBootstrap : .done
    }

    /// Makes the refresh in progress end the quorum, because the monmap has changed.
    func requestBootstrap() { mustBootstrap = true }

    /// A tick that falls into an election runs after it. Elections that recur at the tick interval would otherwise prevent every tick.
    func tickWhenActive() {
        isTickDue = !monitor.isInQuorum || paxos.state == .recovering
        if !isTickDue { tick() }
    }

    func runMissedTick() { if isTickDue { tickWhenActive() } }

    func tick() {
        for service in all {
            monitor.turns.begin(.step("the tick", of: service.name))
            if monitor.isLeader { service.tickAsLeader() }
            service.tickAsMember()
            service.trimIfDueOnTick()
        }
    }
}
