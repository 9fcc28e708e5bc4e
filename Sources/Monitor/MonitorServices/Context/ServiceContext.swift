import CephCluster
import CephCommands
import CephCommon
import CephMessages
import ConsensusTypes

/// The inputs that all services have, and their one output. A service gets any other map through its own initializer.
package final class ServiceContext {
    package let environment: any BasicEnvironment
    let quorum: any QuorumView
    let paxos: any ProposalChannel
    let scheduler: any ServiceScheduler
    let health: StoredHealth
    /// Reports an effect. The owner carries it out before this call returns.
    let emit: (ServiceEffect) -> Void
    private unowned let settings: any MonitorSettings

    package init(
        environment: any BasicEnvironment, settings: any MonitorSettings, quorum: any QuorumView,
        paxos: any ProposalChannel, scheduler: any ServiceScheduler, emit: @escaping (ServiceEffect) -> Void
    ) {
        self.environment = environment
        self.settings = settings
        self.quorum = quorum
        self.paxos = paxos
        self.scheduler = scheduler
        self.emit = emit
        health = StoredHealth(environment)
    }

    func clusterLog(_ priority: ClogType, channel: String = LogChannel.cluster, _ text: String) {
        emit(.clusterLog(priority, channel: channel, text))
    }

    func reply(to request: Request, _ body: any CephMessage) { emit(.reply(body, to: request)) }

    func push(_ body: any CephMessage, to session: Session) { emit(.push(body, to: session)) }
}

extension ServiceContext: MonitorSettings {
    package var name: String { settings.name }
    package var monmap: MonMap { settings.monmap }
    package var version: ProgramVersion { settings.version }
    package var options: MonitorOptions { settings.options }
    package var tunables: MonitorTunables { settings.tunables }
}
