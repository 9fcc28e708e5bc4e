import CephTypes

extension Monitor {
    /// The services, in the order in which Ceph lets them see a commit (src/mon/mon_types.h).
    private static let serviceTypes: [(type: any PaxosService.Type, name: String)] = [
        (MDSMapService.self, "mdsmap"), (OSDMapService.self, "osdmap"), (LogService.self, "logm"),
        (MonMapService.self, "monmap"), (AuthService.self, "auth"), (MgrService.self, "mgr"),
        (MgrStatService.self, "mgrstat"), (HealthService.self, "health"), (ConfigService.self, "config"),
        (KeyValueService.self, "kv"), (NVMeofService.self, "nvmeofgw"), (PGMapService.self, "pgmap"),
    ]

    func makeServices() -> [any PaxosService] {
        Self.serviceTypes.map { $0.type.init(monitor: self, name: $0.name) }
    }

    /// All commands that a monitor handles.
    static let allCommands: [Command] =
        ownCommands + quorumControlCommands + serviceTypes.flatMap { $0.type.commands }
}

extension CommandRegistry {
    /// The monitor's commands for each release.
    public static let ofMonitor = PerRelease { level in
        CommandRegistry(level: level, handlers: Monitor.allCommands)
    }
}
