import CephTypes

/// A monitor's services: creates them, and lets them read the store and each commit.
final class ServiceSet: MonitorComponent {
    /// The services, in the order in which Ceph lets them see a commit (src/mon/mon_types.h).
    private static let serviceTypes: [(type: any PaxosService.Type, name: String)] = [
        (MDSMapService.self, "mdsmap"), (OSDMapService.self, "osdmap"), (LogService.self, "logm"),
        (MonMapService.self, "monmap"), (AuthService.self, "auth"), (MgrService.self, "mgr"),
        (MgrStatService.self, "mgrstat"), (HealthService.self, "health"), (ConfigService.self, "config"),
        (KeyValueService.self, "kv"), (NVMeofService.self, "nvmeofgw"), (PGMapService.self, "pgmap"),
    ]

    /// The commands of Ceph's services.
    static var commands: [Command] { serviceTypes.flatMap { $0.type.commands } }

    unowned let monitor: Monitor
    private(set) var all: [any PaxosService] = []
    /// The types of `all`, in the same order.
    private var kinds: [ObjectIdentifier] = []
    private var mustBootstrap = false

    init(monitor: Monitor) { self.monitor = monitor }

    func create(adding more: [any PaxosService]) {
        all = Self.serviceTypes.map { $0.type.init(monitor: monitor, name: $0.name) } + more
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

    func tick() {
        for service in all {
            monitor.turns.begin(.step("the tick", of: service.name))
            if monitor.isLeader { service.tickAsLeader() }
            service.tickAsMember()
            service.trimIfDueOnTick()
        }
    }
}
