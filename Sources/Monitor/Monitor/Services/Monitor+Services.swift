import CephCommon
import MonitorServices

/// The services, and their proposals.
extension Monitor {
    /// All commands that a monitor handles.
    static let allCommands: [Command] = MonitorCommands.all + ServiceSet.commands

    package var services: [any PaxosService] { serviceSet.all }

    /// Set while more messages are queued. Proposals wait until the flag is cleared, so that they share a
    /// round.
    package var isGathering: Bool {
        get { proposer.isGathering }
        set { proposer.isGathering = newValue }
    }

    /// Proposes the changes of all services that are due, when the requests of this turn are done.
    package func proposeDueServices() { proposer.proposeDueServices() }
}

extension CommandRegistry {
    /// The monitor's commands for each release.
    package static let ofMonitor = PerRelease { level in
        CommandRegistry(level: level, handlers: Monitor.allCommands)
    }
}
