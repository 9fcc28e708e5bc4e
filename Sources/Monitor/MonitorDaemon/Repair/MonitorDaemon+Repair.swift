import CephAuth
import CephCluster
import CephEncoding
import Consensus
import ConsensusTypes
import Monitor
import MonitorServices
import MonitorStore
import NIOCore
import NIOPosix

/// Connects a run of the daemon with self-repair.
extension MonitorDaemon {
    /// Must be called on the loop, before the monitor loads its store.
    func prepareForRepair(_ monitor: Monitor, _ environment: DaemonEnvironment) {
        let store = daemonStore.database
        environment.isStoreCorrupt = { store.corruption != nil }
        store.onCorruption { [ended] in ended.succeed(nil) }
        environment.onRestart = { [weak self] change in
            self?.storeChange = change
            self?.storeFault = self?.monitor?.member.storeFault.error
            self?.requestEnd()
        }
        environment.unguardedStore = { store.unguarded }
        if case .postponed(let cause) = daemonStore.handover {
            log.note(
                "self-repair found no quorum with an intact store; running on the old store for now",
                level: -1)
            monitor.member.postponeRepair()
            monitor.member.storeFault.note(cause)
        }
        if let cause = daemonStore.badTable {
            log.note(
                "the store \(cause.verdict): \(cause). The monitor runs on it unless it needs a corrupt value; 'ceph health detail' has the next step",
                level: -1)
            monitor.member.storeFault.note(cause)
        }
        if case .intact = daemonStore.handover { log.note("the store is readable again, and intact") }
        guard let repair = daemonStore.repair else { return }
        log.note(
            "the store \(repair.cause.verdict): \(repair.cause). Self-repair copies a new one as soon as the other monitors have "
                + "a quorum. If they cannot form one, \(repair.advice)", level: -1)
        monitor.rebuildStore(advice: repair.advice, canGoBack: repair.canGoBack)
        // If only the engine finds the corruption, the growing delay lets a copy begin sooner or later.
        verifyAgain(repair.verification, after: .seconds(1 << min(returns, 5)))
    }

    /// Verifies the old store at growing intervals, while no copy is in progress, and ends this run if it is intact.
    private func verifyAgain(_ verification: @escaping @Sendable () -> Bool, after delay: TimeAmount) {
        loop.scheduleTask(in: delay) { [weak self, loop] in
            guard let self, let monitor, monitor.state != .shutdown else { return }
            guard monitor.state == .probing else { return verifyAgain(verification, after: delay) }
            let result = NIOThreadPool.singleton.runIfActive(eventLoop: loop, verification)
            runningVerification = result
            result.whenSuccess { [weak self] isIntact in
                if isIntact {
                    self?.requestEnd()
                } else {
                    self?.verifyAgain(verification, after: min(delay * 2, .seconds(30)))
                }
            }
        }
    }

    /// Must be called on the loop, once the monitor has started. Keeps the files current that a repair will need.
    func keepRepairSettings(of monitor: Monitor) {
        guard daemonStore.repair == nil, let environment else { return }
        if case .repaired(let line) = daemonStore.handover {
            monitor.turn { monitor.clusterLog(.warn, line) }
        }
        settingsSaver = RepairSettingsSaver(
            files: RepairFiles(directory: configuration.dataDirectory), reportingTo: environment.failingTasks,
            on: loop)
        loop.scheduleRepeatedAsyncTask(initialDelay: .zero, delay: .seconds(1)) { [weak self, loop] _ in
            self?.saveRepairSettings() ?? loop.makeSucceededVoidFuture()
        }
    }

    /// Must be called on the loop.
    func saveRepairSettings() -> EventLoopFuture<Void> {
        settingsSaver?.save(repairSettings) ?? loop.makeSucceededVoidFuture()
    }

    private var repairSettings: RepairFiles.Settings? {
        // During a full sync, the options from the cluster's configuration are not known.
        guard let monitor, monitor.hasEverJoined, monitor.monmap.epoch > 0, monitor.paxos.lastCommitted > 0
        else {
            return nil
        }
        // The monitor also writes a new key to the keyring file, but that file may be read-only.
        let key = monitor.services.auth.keyServer?.monitorsKey
        return RepairFiles.Settings(
            monMap: CephEncoder.encode(monitor.monmap, level: monitor.release),
            isEnabled: monitor.tunables.selfRepair,
            key: key == keyringAtStart.keys[AuthEntityName(.mon)]?.key ? nil : key)
    }
}
