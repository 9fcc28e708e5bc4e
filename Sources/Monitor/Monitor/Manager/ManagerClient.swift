import CephCluster
import CephCommands
import CephCommon
import CephEncoding
import CephMessages
import Consensus
import ConsensusTypes
import MonitorServices
import NIOCore

/// The monitor's own session with the active manager (src/mgr/MgrClient.cc). It carries reports of the
/// monitor's counters, and commands that only managers answer.
///
/// A session begins with `MMgrOpen`. The manager replies with `MMgrConfigure`, which says how often it wants
/// reports and of which counters. When the connection breaks or another manager becomes active, a new session
/// begins, no sooner than `mgr_connect_retry_interval` after the previous one began. Unanswered commands are
/// then resent.
///
/// The monitor checks a client's capabilities before it relays a command, because the manager trusts monitors
/// completely.
package final class ManagerClient {
    /// The state of an open session.
    struct Link {
        let addresses: EntityAddressVector
        /// Seconds between reports; 0 while none are wanted.
        var period: UInt32 = 0
        /// The lowest priority of counters to report.
        var threshold: UInt32 = 0
        /// The paths of counters that the manager already knows.
        var declared: CephSet<String> = []
        var reportTimer: TimerID?
        var hasReported = false
        /// The options that were reported last.
        var config = ByteBuffer()
    }

    unowned let monitor: Monitor
    var link: Link?
    /// The process's counters, read for each report; nil where there are none.
    package var counters: (() -> [PerfCounter])?

    private var lastAttempt: Duration?
    private var retryTimer: TimerID?

    // Commands that wait for the manager's reply, by transaction ID. `mostBytes` bounds them.
    var commands: [UInt64: ProxiedCommand] = [:]
    var lastCommand: UInt64 = 0
    /// The total size of the messages in ``commands``, in bytes.
    var commandBytes = 0

    init(monitor: Monitor) { self.monitor = monitor }

    var environment: any Environment { monitor.environment }
    var map: MgrMap { monitor.services.managers.map }

    // MARK: Session lifecycle

    /// Reconnects if a new manager map names a different active manager, or if there is no session.
    func mapChanged() {
        if link == nil || link?.addresses != map.activeAddresses { reconnect() }
    }

    /// Ends the session after its connection broke, and starts a new one.
    func connectionBroke() {
        guard link != nil else { return }
        environment.log(4, .mon, "lost the connection to mgr.\(map.activeName)")
        reconnect()
    }

    private func reconnect() {
        endSession()
        guard map.isAvailable, monitor.state != .shutdown else { return }
        let now = environment.monotonicTime
        let interval = monitor.options.duration(.mgr_connect_retry_interval)
        if let due = lastAttempt.map({ $0 + interval }), now < due {
            guard retryTimer == nil else { return }
            retryTimer = monitor.turns.schedule(after: due - now) { [weak self] in
                self?.retryTimer = nil
                self?.reconnect()
            }
            return
        }
        cancelRetry()
        lastAttempt = now
        environment.log(4, .mon, "connecting to mgr.\(map.activeName) at \(map.activeAddresses)")
        environment.connectToManager(map.activeAddresses)
        link = Link(addresses: map.activeAddresses)
        open()
        for (tid, command) in commands.sorted(by: { $0.key < $1.key }) { send(command, tid) }
    }

    private func endSession() {
        guard let link else { return }
        if let timer = link.reportTimer { environment.cancel(timer) }
        environment.disconnectFromManager()
        self.link = nil
    }

    private func cancelRetry() {
        if let retryTimer { environment.cancel(retryTimer) }
        retryTimer = nil
    }

    /// Opens a session without metadata: the manager asks the monitors for that.
    private func open() {
        var open = MMgrOpen(daemonName: monitor.name)
        let options = monitor.options
        open.config = options.setValues
        open.configDefaults = options.defaultValues
        link?.config = open.config
        send(open)
    }

    func send(_ body: any CephMessage, tid: UInt64 = 0) {
        environment.sendToManager(
            MessageEnvelope(body, tid: tid, source: EntityName(.mon, Int64(monitor.rank))))
    }

    /// Ends the session at shutdown. `MMgrClose` is not sent, because it only deregisters service daemons.
    func shutDown() {
        endSession()
        cancelRetry()
        commands = [:]
        commandBytes = 0
    }

    // MARK: Messages

    func receive(_ message: MessageEnvelope) {
        switch message.body {
        case let body as MMgrConfigure: configure(body)
        case let body as MMgrCommandReply:
            finish(
                message.tid, CommandReply(code: body.result, status: body.resultString, output: body.data))
        case let body as MCommandReply:
            finish(
                message.tid, CommandReply(code: body.result, status: body.resultString, output: body.data))
        default:
            environment.log(
                10, .mon, "mgr.\(map.activeName) sent an unexpected message: \(message)")
        }
    }
}

extension Monitor {
    /// Handles a message on the connection most recently opened by ``Environment/connectToManager(_:)``.
    package func receiveFromManager(_ message: MessageEnvelope) {
        guard state != .shutdown else { return }
        turn { manager.receive(message) }
    }

    /// Handles the loss or refusal of the connection to the manager.
    package func managerConnectionBroke() {
        guard state != .shutdown else { return }
        turn { manager.connectionBroke() }
    }
}
