import CephTypes

/// The services, and their proposals.
extension Monitor {
    /// All commands that a monitor handles.
    static let allCommands: [Command] = MonitorCommands.all + ServiceSet.commands

    public var services: [any PaxosService] { serviceSet.all }

    /// Returns the service of the given type. There is one instance of each type.
    public func service<S: PaxosService>(_ type: S.Type = S.self) -> S {
        guard let found: ServiceState = serviceSet.service(ofKind: ObjectIdentifier(type)) else {
            preconditionFailure("ServiceSet creates one \(type)")
        }
        return unsafeDowncast(found, to: type)
    }

    /// Set while more messages are queued. Proposals wait until the flag is cleared, so that they share a
    /// round.
    public var isGathering: Bool {
        get { proposer.isGathering }
        set { proposer.isGathering = newValue }
    }

    /// Proposes the changes of all services that are due, when the requests of this turn are done.
    func proposeDueServices() { proposer.proposeDueServices() }
}

extension CommandRegistry {
    /// The monitor's commands for each release.
    public static let ofMonitor = PerRelease { level in
        CommandRegistry(level: level, handlers: Monitor.allCommands)
    }
}
