import BuildIdentity
import CephCluster
import CephCommon
import CephEncoding
import FoundationEssentials
import Glibc
import Monitor
import NIOConcurrencyHelpers
import SystemSupport

/// The process of a running monitor: its log, signals and pid file.
///
/// Usually the daemon runs once. Self-repair takes two more runs, one to copy a store and one on that copy. They stay
/// in this process, so supervisors see no exit, and the configuration need not be readable without privileges.
final class DaemonProcess: Sendable {
    private struct State {
        /// The reference is weak because signal handlers are released on another thread, perhaps during exit.
        /// Releasing them must not close the store while the RocksDB library is being unloaded.
        weak var daemon: MonitorDaemon?
        var isStopping = false
        var isAnnounced = false
    }

    private let configuration: DaemonConfiguration
    private let log: FileLog
    private let crashes: CrashReports?
    private let state = NIOLockedValueBox(State())

    init(_ job: Launcher.Job) {
        configuration = job.configuration
        log = FileLog(configuration)
        for note in job.notes { log.note(note) }
        let process = "process swift-ceph-mon, pid \(configuration.options.identity.processID)"
        log.note("\(configuration.version.pretty), \(process), version \(BuildIdentity.description)")
        crashes = CrashReports(configuration)
        if configuration.options.bool(.fatal_signal_handlers) { crashes?.watch(log: log.path) }
        if let warning = StartSteps(configuration: configuration).enterDirectory() {
            log.note(warning, level: -1)
        }
    }

    /// - Returns: the process's exit status.
    func serve() async throws -> Int32 {
        var signals: Signals?
        defer {
            signals?.stop()
            // A monitor that root has started by hand must not lock the directory's owner out.
            Files.giveToOwner(ofDirectory: configuration.dataDirectory)
            if state.withLockedValue({ $0.isAnnounced }), !pidFile.isEmpty { try? FileSystem.remove(pidFile) }
        }
        var handover = DaemonStore.Handover.none
        var returns = 0
        do {
            while true {
                let daemon = try MonitorDaemon(configuration, log, after: handover, returns: returns)
                state.withLockedValue { $0.daemon = daemon }
                signals = signals ?? handleSignals()
                let outcome = try await run(daemon)
                let next = try await daemon.daemonStore.close(
                    for: daemon.storeChange, fault: daemon.storeFault
                ) {
                    state.withLockedValue { $0.isStopping }
                }
                guard let next else { return finish(try outcome.get()) }
                if state.withLockedValue({ $0.isStopping }) { return finish(nil) }
                handover = next
                if case .intact = next { returns += 1 }
            }
        } catch {
            // Log the error too, because operators check the log first.
            log.writeToFileOnly("\(error)")
            throw error
        }
    }

    /// Runs a daemon until it has stopped.
    /// - Returns: the reason why the monitor failed, nil for a clean stop, or the error that kept it from running.
    private func run(_ daemon: MonitorDaemon) async throws -> Result<String?, any Error> {
        do {
            try await daemon.start()
            try announce()
        } catch {
            daemon.requestEnd()
            try? await daemon.stop()
            return .failure(error)
        }
        if state.withLockedValue({ $0.isStopping }) { daemon.requestEnd() }
        let outcome: Result<String?, any Error>
        do {
            outcome = .success(try await daemon.waitUntilEnd())
        } catch {
            log.note("*** \(error) ***", level: -1)
            outcome = .failure(error)
        }
        try await daemon.stop()
        return outcome
    }

    private var pidFile: String { configuration.path(.pid_file) }

    private func announce() throws {
        guard !state.withLockedValue({ $0.isAnnounced }) else { return }
        if !pidFile.isEmpty {
            try Files.write("\(ProcessInfo.processInfo.processIdentifier)\n", toPublic: pidFile)
        }
        state.withLockedValue { $0.isAnnounced = true }
        Background.notifyReady()
    }

    private func finish(_ failure: String?) -> Int32 {
        if let failure {
            log.note("*** \(failure) ***")
            log.dumpRecent()
            do {
                try crashes?.write(failure, at: UTime.now)
            } catch {
                log.note("cannot write a report for 'ceph crash': \(error)")
            }
        }
        log.note("shutdown complete")
        return failure == nil ? 0 : 1
    }

    private func handleSignals() -> Signals {
        Signals(
            end: { [log, state] name in
                log.note("received  signal: \(name)", level: -1)
                let daemon = state.withLockedValue { state in
                    state.isStopping = true
                    return state.daemon
                }
                daemon?.requestEnd()
            },
            reopen: { [log] in
                log.note("received  signal: Hangup", level: -1)
                log.reopen()
            })
    }
}
