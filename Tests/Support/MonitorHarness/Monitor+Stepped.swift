import CephCluster
import CephCommands
import CephEncoding
import CephMessages
import Consensus
import ConsensusTypes
import Monitor
import MonitorServices
import TestClusters

extension SteppedEnvironment: Environment {
    /// Creates and starts a one-monitor cluster, and commits its initial maps.
    package static func newCluster(
        options: MonitorOptions = MonitorOptions(), release: CephRelease = .unknown
    ) throws -> (Monitor, SteppedEnvironment) {
        try Monitor.newCluster(options: options, release: release)
    }

    /// Starts `mon.a` on the environment's store.
    package static func start(
        _ environment: SteppedEnvironment, options: MonitorOptions = MonitorOptions(),
        program: MonitorProgram = .own
    ) throws -> Monitor {
        environment.program = program
        let monitor = Monitor(
            name: "a", monmap: try MonMap.stored(in: environment.store), environment: environment,
            options: options)
        try monitor.load()
        monitor.start()
        try environment.completeWrites()
        return monitor
    }
}

extension Monitor: SteppedMonitor {
    package var steppedEnvironment: SteppedEnvironment {
        get throws {
            guard let environment = environment as? SteppedEnvironment else {
                throw CommandError(.invalid, "the monitor is not in a stepped environment")
            }
            return environment
        }
    }

    package static func started(in environment: SteppedEnvironment, options: MonitorOptions) throws -> Monitor
    {
        try SteppedEnvironment.start(environment, options: options)
    }

    package func deliver(_ message: MessageEnvelope, on connection: ConnectionID) {
        receive(message, on: connection)
    }
}
