import NIOCore

extension MonitorDaemon {
    /// Gives silent peers their sessions once a second, so that timeouts and revoked keys apply to them too.
    func watchSilentPeers(of network: MonitorNetwork) {
        loop.scheduleRepeatedTask(initialDelay: .seconds(1), delay: .seconds(1)) { [weak self] task in
            // The network does not keep the monitor alive.
            guard self?.monitor != nil else { return task.cancel() }
            network.openWaitingSessions()
        }
    }
}
