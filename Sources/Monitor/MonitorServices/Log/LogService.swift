import CephCluster
import CephCommon
import CephEncoding
import CephMessages
import ConsensusTypes
import NIOCore
import StoreModel

/// The cluster's log (src/mon/LogMonitor.h).
///
/// A version holds the lines of one commit. Up to 16.2, each has a `full_N` with the summary of the previous version,
/// which serves `log last` and detects duplicate lines. Since 17, each line also has its own key, and the summary,
/// which records the range of those keys, is written only periodically.
package final class LogService: ServiceState, PaxosService {
    package private(set) var summary = LogSummary()
    /// The lines of the next version in order of arrival.
    /// Their requests wait for the commit, so the senders' budgets bound them.
    private(set) var pending: [LogEntry] = []
    private var pendingKeys: Set<LogEntryKey> = []
    private var ownLines = OwnLogLines()
    /// The timer that sends unsent lines which are waiting to be batched.
    private var unsentTimer: TimerID?
    private var isSendingDue = false
    /// The last version whose lines are in the log files.
    private var writtenTo: UInt64?
    /// The version that was read last, which all subscribers then need.
    private var newest: (number: UInt64, lines: LogVersion)?

    let maxOSD: () -> Int

    init(context: ServiceContext, maxOSD: @escaping () -> Int) {
        self.maxOSD = maxOSD
        super.init(context: context, name: StorePrefix.log)
    }

    package static var commands: [Command<LogService>] { logCommands }

    package func handles(_ message: any CephMessage) -> Bool { message.is(MLog.self) }

    // MARK: State

    package func forgetState() { (summary, newest) = (LogSummary(), nil) }

    package func updateFromPaxos() throws {
        guard lastCommitted > summary.version || lastCommitted == 0 else { return }
        let latest = try number(StoreKeyName.fullLatest)
        if latest > summary.version {
            guard let value = try value(fullKey(latest)) else {
                throw MonitorStartError("logm/full_\(latest), the latest summary, is not in the store")
            }
            summary = try CephDecoder.decode(LogSummary.self, from: value, named: "logm/full_\(latest)")
        }
        // The summary may cover versions that this monitor has missed, and that its log files still lack.
        let known = min(summary.version, max(writtenTo ?? .max, max(firstCommitted, 1) - 1), lastCommitted)
        for previous in known..<lastCommitted { try readVersion(previous + 1) }
        writtenTo = lastCommitted
    }

    private func readVersion(_ number: UInt64) throws {
        let isInSummary = number <= summary.version
        guard let value = try value(number) else {
            guard isInSummary else { throw MonitorStartError("logm/\(number) is not in the store") }
            return environment.log(
                0, .mon, "logm/\(number) is not in the store, so the log files lack its lines")
        }
        let version = try CephDecoder.decode(LogVersion.self, from: value, named: "logm/\(number)")
        newest = (number, version)
        // When a store has just been opened, its lines are in the files already.
        if let writtenTo, number > writtenTo { context.emit(.writeLogFile(version.entries)) }
        if !isInSummary { summary.apply(version, keeping: maxSummary) }
        ownLines.remove(committed: version.entries)
    }

    private var maxSummary: Int { context.options.int(.mon_log_max_summary) }

    package func createInitial() throws {
        pending = []
        add(
            LogEntry(
                name: AuthEntityName(.mon, context.name), rank: EntityName(.mon, Int64(context.quorum.rank)),
                addresses: context.monmap.monitors[context.name]?.publicAddresses ?? EntityAddressVector(),
                stamp: environment.now, priority: .info, message: "mkfs \(context.monmap.fsid)", channel: ""))
    }

    package func createPending() throws {
        pending = []
        pendingKeys = Set(minimumCapacity: min(pendingKeys.count, 2 * Self.mostLinesAtOnce))
    }

    package func encodePending(into transaction: inout StoreTransaction) throws {
        let version = lastCommitted + 1
        let lines =
            context.release < .quincy ? LogVersion(pendingByTime()) : numberedLines(into: &transaction)
        let value = context.encoded(lines, features: context.quorum.terms.features)
        put(version, value, into: &transaction)
        putLastCommitted(version, into: &transaction)
    }

    package func read(_ proposal: StoreTransaction) throws { _ = try next(LogVersion.self, in: proposal) }

    package func shouldStashFull() throws -> Bool {
        guard context.release >= .quincy else { return true }
        let latest = try number(StoreKeyName.fullLatest)
        let period: UInt64 = min(
            context.options.int(.mon_log_full_interval), context.options.int(.mon_max_log_epochs))
        return lastCommitted &- latest > period
    }

    package func encodeFull(into transaction: inout StoreTransaction) throws {
        let value = context.encoded(summary, features: context.quorum.terms.features)
        putFull(summary.version, value, into: &transaction)
        noteWrittenLines()
    }

    package func onShutdown() {
        if let unsentTimer { context.scheduler.cancel(unsentTimer) }
        noteWrittenLines()
    }

    /// Records which lines are in the log files, so that a ceph-mon of 17 or later resumes from there.
    private func noteWrittenLines() {
        guard context.release >= .quincy, let writtenTo else { return }
        context.emit(.writeFile(name: "external_log_to", text: "\(writtenTo)\n"))
    }

    package var keptVersions: KeptVersions? { KeptVersions(.mon_max_log_epochs, in: context.options) }

    /// A start replays the versions after the last summary, which may be older than a limit that was just lowered.
    package func trimTarget() throws -> UInt64 { min(oldestKeptVersion, try number(StoreKeyName.fullLatest)) }

    /// Log lines are not urgent; Ceph's proposal interval of one second is soon enough.
    package var isAwaited: Bool { false }

    /// The number of pending lines that triggers a proposal. Every monitor writes a version's lines to its log files
    /// synchronously while clients wait; with thousands of lines that is the longest stall in a busy cluster.
    static let mostLinesAtOnce = 128

    package func proposalDelay() -> Duration? {
        // More versions mean more trims of the Paxos log, whose compactions rewrite a large cluster's osdmaps.
        let batch = Self.mostLinesAtOnce + maxOSD() / 3
        if pending.count >= batch, !context.tunables.proposeIntervalIsSet { return .zero }
        let most = context.tunables.mostLogEntriesAtOnce
        return most > 0 && pending.count >= most ? .zero : gatheringDelay
    }

    // MARK: Lines

    /// Adds a line to the next version. False if it is there already.
    @discardableResult
    func add(_ entry: LogEntry) -> Bool {
        guard !summary.contains(entry.key), pendingKeys.insert(entry.key).inserted else { return false }
        pending.append(entry)
        return true
    }

    /// Adds a line from the `log` command without deduplication: the same text twice at one moment makes two lines.
    func addAnyway(_ entry: LogEntry) {
        pendingKeys.insert(entry.key)
        pending.append(entry)
    }

    /// The pending lines and `others` by time, equal times in order of arrival.
    func pendingByTime(with others: [LogEntry] = []) -> [LogEntry] {
        (pending + others).sorted { $0.stamp < $1.stamp }
    }

    /// Adds this monitor's own lines to the next version, or sends them to the leader.
    /// - Parameter canWait: whether the lines may wait to be batched with others, for a tick at most.
    package func append(_ entries: [LogEntry], canWait: Bool = false) {
        ownLines.append(entries)
        guard canWait else { return sendAtEndOfTurn() }
        guard unsentTimer == nil else { return }
        unsentTimer = context.scheduler.schedule(after: context.tunables.tickInterval) { [self] in
            unsentTimer = nil
            sendOwnLines()
        }
    }

    private func sendAtEndOfTurn() {
        guard !isSendingDue else { return }
        isSendingDue = true
        context.scheduler.atEndOfTurn(.encode) { [self] in
            isSendingDue = false
            sendOwnLines()
        }
    }

    private func sendOwnLines() {
        guard ownLines.hasUnsent, isReadable() || paxos.state.isWriting else { return }
        if context.quorum.isLeader {
            guard isWriteable else { return }
            for entry in ownLines.takeUnsent() { add(entry) }
            proposeWhenDue()
        } else if context.quorum.isPeon {
            context.emit(.sendToLeader(MLog(fsid: context.monmap.fsid, entries: ownLines.takeUnsent())))
        }
    }

    package func onActive() { sendOwnLines() }

    package func onRestart() { ownLines.resendAll() }

    // MARK: Messages

    package func preprocess(_ request: Request) throws -> Bool {
        guard let message = request.message.body as? MLog else { return true }
        return !message.entries.contains { !summary.contains($0.key) }
    }

    package func prepare(_ request: Request) throws -> RequestOutcome {
        guard let message = request.message.body as? MLog else { return .replied }
        guard message.fsid == context.monmap.fsid, let last = message.entries.last else {
            environment.log(0, .mon, "MLog for fsid \(message.fsid), ignored")
            return .replied
        }
        for entry in message.entries { add(entry) }
        return .changed { [context] in
            context.reply(to: request, MLogAck(fsid: message.fsid, last: last.sequence))
        }
    }

    // MARK: Subscribers

    /// Serves `log-info` and similar subscriptions: the lines of a level, as they are committed (`check_sub`).
    package func checkSubscriptions(of session: Session) {
        guard session.followsWrites else { return }
        for name in session.subscriptions.keys where name.hasPrefix("log-") { sendUpdates(session, name) }
    }

    private func entries(of version: UInt64) throws -> [LogEntry] {
        if let newest, newest.number == version { return newest.lines.entries }
        guard let value = try value(version) else { return [] }
        return try CephDecoder.decode(LogVersion.self, from: value, named: "logm/\(version)").entries
    }

    private func sendUpdates(_ session: Session, _ name: String) {
        guard let subscription = session.subscriptions[name], let level = ClogType(subscription: name) else {
            return
        }
        guard lastCommitted >= subscription.next, lastCommitted > 0 else { return }
        // A new subscriber that asks for no version gets the lines from now on.
        let first = subscription.next == 0 ? lastCommitted : max(subscription.next, firstCommitted, 1)
        var update = MLog(fsid: context.monmap.fsid)
        update.paxos.version = lastCommitted
        if subscription.next > 0, subscription.next < firstCommitted {
            let text = "skipped log messages from \(subscription.next) to \(firstCommitted)"
            update.entries.append(LogEntry(stamp: environment.now, priority: .warn, message: text))
        }
        for version in first...max(first, lastCommitted) {
            do {
                update.entries += try entries(of: version).filter { $0.priority.isAtLeast(level) }
            } catch {
                update.entries.append(
                    LogEntry(
                        stamp: environment.now, priority: .warn, message: "skipped log messages: \(error)"))
            }
        }
        if !update.entries.isEmpty { context.push(update, to: session) }
        session.subscriptions[name] =
            subscription.isOneTime ? nil : Subscription(next: lastCommitted + 1, isOneTime: false)
    }
}

extension ClogType {
    /// The level of a subscription (`sub_name_to_id`).
    package init?(subscription name: String) {
        switch name {
        case "log-debug": self = .debug
        case "log-info": self = .info
        case "log-sec": self = .security
        case "log-warn": self = .warn
        case "log-error": self = .error
        default: return nil
        }
    }
}
