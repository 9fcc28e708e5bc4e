import CephCluster
import CephCommon
import CephEncoding
import CephMessages
import ConsensusTypes
import NIOCore
import StoreModel

/// Copies a peer's store if Paxos recovery cannot bring this monitor up to date: either the whole store, or
/// the missing Paxos versions (`Monitor::sync_start` …).
///
/// The first transaction of a full sync sets the marker `mon_sync/in_sync`, saves the newest monmap, and
/// erases everything that will be replaced. Only the last transaction removes the marker. A monitor that
/// finds the marker at startup erases the partial copy and syncs again.
///
/// Unlike in Ceph, a sync never lowers the proposal numbers that this monitor has promised
/// (`paxos/accepted_pn`) or generated (`paxos/last_pn`).
final class StoreSync: MemberComponent {
    unowned let member: QuorumMember
    /// Serves the peers that copy this monitor's store.
    let serving: SyncProvider
    private var isFull = false
    private var provider: EntityAddressVector?
    private var cookie: UInt64 = 0
    /// The Paxos version at which a full copy began. Values after it are applied at the end.
    private var startVersion: UInt64 = 0
    private let timer: OneShotTimer
    /// Counts copies, so that late results of an earlier one are recognized.
    private var generation = 0
    /// The version that this monitor had reached before a full sync. It never syncs from a peer below this
    /// version.
    private(set) var lastCommittedFloor: UInt64 = 0
    /// Whether a sync of recent versions has written versions that the services have not read yet.
    private var hasUnreadVersions = false
    /// The syncs since this monitor was last in a quorum.
    private var attempts = 0
    private var lastFinished: Duration?
    /// When the provider last sent something.
    private(set) var lastProgress = Duration.zero
    private var progress = SyncProgress(source: "", began: .zero)
    /// When each provider last gave up a copy.
    private(set) var refusals: [EntityAddressVector: Duration] = [:]

    init(member: QuorumMember) {
        self.member = member
        serving = SyncProvider(member: member)
        timer = OneShotTimer(member)
    }

    private var store: any KeyValueReader { member.environment.store }

    /// The prefixes that a copy replaces (`get_sync_targets_names`). Ceph leaves `monitor_store` out, because
    /// each of its new leaders commits it again.
    static let prefixes = [
        StorePrefix.paxos, StorePrefix.mdsMap, StorePrefix.mdsMetadata, StorePrefix.mdsHealth,
        StorePrefix.osdMap, StorePrefix.osdMetadata, StorePrefix.creatingPGs,
        StorePrefix.snapshots, StorePrefix.log, StorePrefix.monMap, StorePrefix.configKeys, StorePrefix.auth,
        StorePrefix.mgr, StorePrefix.mgrMetadata,
        StorePrefix.mgrCommands, StorePrefix.mgrStat, StorePrefix.health, StorePrefix.config,
        "config-history", StorePrefix.keyValues, "config-key", StorePrefix.pgMap,
        StorePrefix.pgMapMeta, StorePrefix.pgStats, StorePrefix.osdStats, StorePrefix.monitorStore,
    ]
    private static let proposalNumberKeys: Set<String> = [StoreKeyName.acceptedPN, StoreKeyName.lastPN]

    /// The prefixes that a sync copies: Ceph's, and those of any further services.
    static func targets(of member: QuorumMember) -> [String] {
        prefixes + member.servicePrefixes.filter { !prefixes.contains($0) }
    }

    var targets: [String] { Self.targets(of: member) }

    // MARK: Startup

    /// Erases the remains of an interrupted copy before anything is read.
    func recover(_ done: @escaping () -> Void) throws {
        lastCommittedFloor = try store.version(.syncFloor) ?? 0
        guard try needsFullSync() else { return done() }
        environment.log(1, .mon, "clean up potentially inconsistent store state")
        var transaction = try erasure()
        // Without a monmap, neither program could start again before the sync has begun.
        transaction.put(.monMapBeforeSync, member.encodedMonMap)
        submit(transaction, sync: true, done)
    }

    /// Whether the store needs a full sync, because one was interrupted or forced.
    func needsFullSync() throws -> Bool {
        try isIncomplete() || (try store.version(.forceSync) ?? 0) > 0
    }

    /// Whether the store holds only a part of a copy.
    func isIncomplete() throws -> Bool { try store.value(of: .inSync) != nil }

    private func erasure() throws -> StoreTransaction {
        var transaction = StoreTransaction()
        for prefix in targets {
            for key in try store.keys(of: prefix)
            where prefix != StorePrefix.paxos || !Self.proposalNumberKeys.contains(key) {
                transaction.erase(prefix, key)
            }
        }
        return transaction
    }

    private func submit(_ transaction: StoreTransaction, sync: Bool, _ done: @escaping () -> Void) {
        let started = generation
        // Bootstrapping waits for Paxos writes, so the next full sync sees and erases everything copied so
        // far.
        paxos.writer.write(transaction, sync: sync) { [self] in if started == generation { done() } }
    }

    // MARK: Requesting a sync

    func quorumFormed() {
        attempts = 0
        lastFinished = nil
        refusals = [:]
    }

    /// Whether a peer has just given up a copy, so that the other peers should be tried first.
    private func hasRefused(_ peer: EntityAddressVector) -> Bool {
        guard let refused = refusals[peer] else { return false }
        return environment.monotonicTime - refused < member.tunables.probeTimeout * 2
    }

    /// Whether the provider has given up an earlier copy.
    var isRetrying: Bool { provider.flatMap { refusals[$0] } != nil }

    /// The number of versions that this monitor may lack when it joins; Paxos recovery supplies them. Right after a sync
    /// the limit is higher, because a busy quorum would be just as far ahead after the next.
    var joinDrift: UInt64 {
        let tunables = member.tunables
        guard let lastFinished, environment.monotonicTime - lastFinished < tunables.probeTimeout else {
            return tunables.maxJoinDrift
        }
        return max(tunables.maxJoinDrift, tunables.paxosMin / 2)
    }

    /// Asks the leader for fewer versions per second, unless this monitor does not intend to join.
    private func askForSlowerRounds() {
        if !member.isAwayForSlowDisk { member.broadcast(.catchingUp) }
    }

    /// Begins a copy from a peer.
    func start(from peer: EntityAddressVector, full: Bool) {
        guard member.state == .probing, !hasRefused(peer) else { return }
        environment.log(10, .mon, "sync_start \(peer)\(full ? " full" : " recent")")
        member.beginSync(isFull: full)
        serving.removeAll()
        generation += 1
        isFull = full
        provider = peer
        cookie = 0
        let name = member.rank(of: peer).flatMap(monmap.name(ofRank:))
        let source = name.map { "mon.\($0)" } ?? "\(peer)"
        progress = SyncProgress(source: source, began: environment.monotonicTime)
        if full { environment.log(0, .mon, "sync: copying the store of \(source)") }
        attempts += 1
        if attempts > 1 { askForSlowerRounds() }
        resetTimer()
        let started = generation
        guard full else {
            return sendToProvider(MMonSync(op: .getCookieRecent, lastCommitted: paxos.lastCommitted))
        }
        do {
            lastCommittedFloor = max(lastCommittedFloor, paxos.lastCommitted)
            hasUnreadVersions = false
            var transaction = try erasure()
            transaction.put(.monMapBeforeSync, member.encodedMonMap)
            transaction.put(.inSync, version: 1)
            transaction.put(.syncFloor, version: lastCommittedFloor)
            submit(transaction, sync: true) { [self] in
                guard started == generation, reloadPaxos() else { return }
                sendToProvider(MMonSync(op: .getCookieFull))
            }
        } catch {
            member.fail("\(error)")
        }
    }

    private func reloadPaxos() -> Bool {
        do {
            try paxos.load()
            return true
        } catch {
            member.fail("\(error)")
            return false
        }
    }

    private func sendToProvider(_ message: MMonSync) {
        guard let provider else { return }
        member.send(message, to: provider)
    }

    private func resetTimer() {
        lastProgress = environment.monotonicTime
        timer.start(after: member.tunables.syncTimeout) { [self] in
            environment.log(
                0, .mon, "the sync provider has not replied within mon_sync_timeout; restarting the sync")
            member.bootstrap()
        }
    }

    /// Cancels the sync that this monitor requested.
    func resetRequester() {
        timer.cancel()
        if provider != nil { generation += 1 }
        provider = nil
        cookie = 0
    }

    /// Cancels the sync before the monitor probes again, and loads any recent versions that it has written. A
    /// leader whose services had not read them would propose from stale maps, and so undo committed changes.
    func abandon() {
        resetRequester()
        guard hasUnreadVersions else { return }
        hasUnreadVersions = false
        member.notify(.storeSynced)
    }

    // MARK: Progress

    func tick() {
        guard member.state == .synchronizing else { return }
        environment.log(
            0, .mon, "sync: " + progress.text(at: environment.monotonicTime, lastChunk: lastProgress))
    }

    /// Writes Ceph's `sync` section of `mon_status`.
    func dump(to formatter: inout CephFormatter) {
        guard member.state == .synchronizing, let provider else { return }
        formatter.object("sync") {
            $0.stream("sync_provider", provider)
            $0.int("sync_cookie", cookie)
            $0.int("sync_start_version", startVersion)
            $0.string("progress", progress.text(at: environment.monotonicTime, lastChunk: lastProgress))
        }
    }

    // MARK: Messages

    func handle(_ message: MMonSync, _ session: MonitorPeer) {
        switch message.op {
        case .getCookieFull, .getCookieRecent: serving.sendCookie(message, session)
        case .getChunk: serving.sendChunk(message, session)
        case .cookie where cookie == 0 && isProvider(session):
            cookie = message.cookie
            startVersion = message.lastCommitted
            resetTimer()
            requestChunk()
        case .chunk where message.cookie == cookie && isProvider(session): take(message, isLast: false)
        case .lastChunk where message.cookie == cookie && isProvider(session): take(message, isLast: true)
        case .noCookie where isProvider(session):
            refusals[session.addresses] = environment.monotonicTime
            member.bootstrap()
        case .cookie, .chunk, .lastChunk, .noCookie: break
        }
    }

    /// Whether a copy from this peer is in progress.
    func isCopying(from peer: EntityAddressVector) -> Bool {
        member.state == .synchronizing && provider == peer
    }

    private func isProvider(_ session: MonitorPeer) -> Bool {
        isCopying(from: session.addresses)
    }

    private func requestChunk() { sendToProvider(MMonSync(op: .getChunk, cookie: cookie)) }

    private func take(_ message: MMonSync, isLast: Bool) {
        resetTimer()
        progress.bytes += message.chunk.readableBytes
        // A chunk without a last key was filled by Paxos versions alone.
        let isFallingBehind = !isLast && message.lastKey.first.isEmpty
        if attempts > 1 || isFallingBehind { askForSlowerRounds() }
        do {
            var transaction = try chunkTransaction(message)
            if !isFull {
                try apply(from: paxos.lastCommitted + 1, message, to: &transaction)
                hasUnreadVersions = true
            }
            // Unsynced chunks can fill whole logs. A power loss then leaves gaps that look like corruption.
            submit(transaction, sync: true) { [self] in
                guard isFull || reloadPaxos() else { return }
                if isLast { finish(message) } else { requestChunk() }
            }
        } catch {
            environment.log(0, .mon, "the sync provider sent an invalid chunk: \(error)")
            member.bootstrap()
        }
    }

    /// Decodes a chunk, omitting keys that would lower this monitor's proposal numbers.
    private func chunkTransaction(_ message: MMonSync) throws -> StoreTransaction {
        guard message.chunk.readableBytes > 0 else { return StoreTransaction() }
        let sent = try CephDecoder.decode(StoreTransaction.self, from: message.chunk, named: "chunk")
        var transaction = StoreTransaction()
        for case .put(let key, let value) in sent.operations where targets.contains(key.prefix) {
            if key.prefix == StorePrefix.paxos, Self.proposalNumberKeys.contains(key.key) {
                let sentNumber = try CephDecoder.decode(UInt64.self, from: value, named: "\(key)")
                guard sentNumber > (try store.version(key) ?? 0) else { continue }
            }
            transaction.put(key, value)
        }
        return transaction
    }

    /// Appends the changes of a range of Paxos values, and marks the range as committed. The values are in
    /// the store, or in the transaction itself.
    private func apply(
        from first: UInt64, _ message: MMonSync, to transaction: inout StoreTransaction
    ) throws {
        guard first <= message.lastCommitted else { return }
        var values: [String: ByteBuffer] = [:]
        for case .put(let key, let value) in transaction.operations where key.prefix == StorePrefix.paxos {
            values[key.key] = value
        }
        for version in first...message.lastCommitted {
            let key = StoreKey(StorePrefix.paxos, String(version))
            guard let value = try values[key.key] ?? store.value(of: key), value.readableBytes > 0 else {
                throw MonitorStartError("the provider did not send paxos/\(version)")
            }
            transaction.append(try member.changes(of: value))
        }
        transaction.put(.lastCommitted(StorePrefix.paxos), version: message.lastCommitted)
    }

    private func finish(_ message: MMonSync) {
        do {
            var transaction = StoreTransaction()
            if isFull {
                try apply(from: startVersion + 1, message, to: &transaction)
                transaction.put(.lastCommitted(StorePrefix.paxos), version: message.lastCommitted)
            }
            for key in [
                StoreKeyName.inSync, StoreKeyName.forceSync, StoreKeyName.syncFloor,
                StoreKeyName.monMapBeforeSync,
            ] {
                transaction.erase(StorePrefix.sync, key)
            }
            submit(transaction, sync: true) { [self] in
                lastCommittedFloor = 0
                resetRequester()
                lastFinished = environment.monotonicTime
                hasUnreadVersions = false
                member.notify(.storeSynced)
                if member.isRebuilding { return member.exit(for: .rebuilt) }
                do {
                    if isFull { try member.origin.adoptCopiedMonMap() }
                    member.bootstrap()
                } catch {
                    member.fail("\(error)")
                }
            }
        } catch {
            environment.log(0, .mon, "the copied store is inconsistent: \(error)")
            member.bootstrap()
        }
    }
}
