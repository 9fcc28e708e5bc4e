import CephCluster
import CephCommon
import CephPlacement
import MonitorServices

/// The services, and their proposals.
extension Monitor: MonitorSettings {
    /// All commands that a monitor handles.
    static let allCommands: [Command<Monitor>] =
        MonitorCommands.all + ServiceSet.commands.map { $0.through { $0.services } }

    package var osdMap: OSDMap { services.osdMaps.committed }
    package var fsMap: FSMap { services.fileSystems.map }
    package var mgrMap: MgrMap { services.managers.map }
    package var digest: PGMapDigest { services.digest }

    /// Set while more messages are queued. Proposals wait until the flag is cleared, so that they share a
    /// round.
    package var isGathering: Bool {
        get { proposer.isGathering }
        set { proposer.isGathering = newValue }
    }
}

extension CommandRegistry {
    /// The monitor's commands for each release.
    package static let ofMonitor = PerRelease { release in
        CommandRegistry(release: release, handlers: Monitor.allCommands)
    }
}
