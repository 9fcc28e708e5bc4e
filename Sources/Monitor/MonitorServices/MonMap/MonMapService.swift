import CephCluster
import CephCommands
import CephCommon
import CephEncoding
import CephMessages
import ConsensusTypes
import NIOCore
import StoreModel

/// The monmap service (src/mon/MonmapMonitor.h).
package final class MonMapService: ServiceState, PaxosService {
    /// The next map; valid while the leader has a pending state.
    package var pending = MonMap()

    init(context: ServiceContext) {
        super.init(context: context, name: StorePrefix.monMap)
    }

    package static var commands: [Command<MonMapService>] {
        [
            MonMapReadCommands.commands, MonMemberCommands.commands, MonElectionCommands.commands,
            MonCipherCommands.commands,
        ].flatMap(\.self)
    }

    /// The monitor holds the map, because it needs one before the first commit.
    package func forgetState() {}

    package func updateFromPaxos() throws {
        guard lastCommitted > 0 else { return }
        if UInt64(context.monmap.epoch) < lastCommitted { context.emit(.monMapCommitted(try committedMap())) }
        // The file is needed even if the monitor has already adopted this map from a probe reply.
        guard context.quorum.state != .initializing else { return }
        let release = context.monmap.minMonRelease
        if release != .unknown { context.emit(.writeFile(name: "min_mon_release", text: "\(release)\n")) }
    }

    private func committedMap() throws -> MonMap {
        guard let value = try value(lastCommitted) else {
            throw MonitorStartError("monmap/\(lastCommitted), the last committed monmap, is not in the store")
        }
        return try CephDecoder.decode(MonMap.self, from: value, named: "monmap/\(lastCommitted)")
    }

    package func createInitial() throws {
        pending = context.monmap
        pending.epoch = 1
        // The members keep a monmap of epoch 1 or later in memory, so the committed one must have the same time.
        if context.monmap.epoch == 0 { pending.created = environment.now }
        pending.ciphers = try .initial(for: context, store: store) ?? CipherSettings()
        pending.lastChanged = environment.now
        pending.minMonRelease = context.release
        // Without initial features, the map gets them once all its monitors are in the quorum, as after an upgrade.
        if !context.options.bool(.mon_debug_no_initial_persistent_features) {
            pending.persistentFeatures = .supported(by: context.release).subtracting(.ofPointReleases)
            pending.persistentFeatures.formUnion(.backported(to: context.version.numbers))
            if pending.hasCiphers { pending.persistentFeatures.formUnion(.cephxAES256K) }
        }
        environment.log(10, .mon, "create_initial current monmap \(pending.count) monitors")
    }

    package func createPending() throws {
        pending = context.monmap
        pending.epoch &+= 1
        pending.lastChanged = environment.now
        pending.removedRanks.removeAll()
    }

    package func encodePending(into transaction: inout StoreTransaction) throws {
        guard context.monmap.epoch + 1 == pending.epoch || pending.epoch == 1 else {
            throw MonitorStartError("monmap epoch \(pending.epoch) would not follow \(context.monmap.epoch)")
        }
        let version = UInt64(pending.epoch)
        let value = context.encoded(pending)
        put(version, value, into: &transaction)
        putLastCommitted(version, into: &transaction)
        if version == 1 {
            transaction.putNewFingerprint(from: environment)
            // Once the first map is committed, the initial copy is not needed any more.
            transaction.erase(.initialMonMap)
        }
        encodeHealth(pending.healthChecks, into: &transaction)
    }

    package func read(_ proposal: StoreTransaction) throws {
        guard let map = try next(MonMap.self, in: proposal), map.ranks.isEmpty else { return }
        throw MonitorStartError("the monmap would have no monitor")
    }

    package func onActive() {
        // Makes sure that this monitor never forms a quorum of its own again with an old initial map.
        if lastCommitted >= 1 { context.emit(.joined) }
        guard context.quorum.isLeader else { return }
        context.clusterLog(.debug, "monmap \(context.monmap.summary)")
        adoptQuorumFeatures()
    }

    /// Makes the quorum's features persistent once every monitor is in the quorum (`apply_mon_features`).
    private func adoptQuorumFeatures() {
        guard isWriteable, context.quorum.members.count >= context.monmap.count else { return }
        let raised = context.quorum.terms.raising(pending)
        guard raised != pending else { return }
        pending = raised
        proposeNow()
    }

    /// Sends a `monmap` subscriber the newest map if it lacks that map.
    package func checkSubscriptions(of session: Session) {
        let epoch = UInt64(context.monmap.epoch)
        guard let subscription = session.subscriptions["monmap"], subscription.next <= epoch else { return }
        send(to: session)
        session.subscriptions["monmap"] =
            subscription.isOneTime ? nil : Subscription(next: epoch + 1, isOneTime: false)
    }

    /// Sends the monmap (`send_latest_monmap`).
    package func send(to session: Session) {
        context.push(MMonMap(monMap: context.encoded(context.monmap, for: session)), to: session)
    }

    package func shouldStashFull() -> Bool { false }

    package func dumpReport(to formatter: inout CephFormatter) {
        formatter.int("monmap_first_committed", firstCommitted)
        formatter.int("monmap_last_committed", lastCommitted)
        formatter.dump("monmap", context.monmap)
        formatter.ints("quorum", each: "mon", context.quorum.members.sorted())
    }

    /// Each change is committed, and the remaining monitors have held a new election, before the next one is
    /// considered. Majorities of two successive maps have a member in common only if they differ by one monitor
    /// (`MonmapMonitor::should_propose`).
    package func proposalDelay() -> Duration? { .zero }
    package var gathersChanges: Bool { false }

    func requireMember(_ name: String) throws {
        guard pending.contains(name) else { throw CommandError(.noEntry, "mon.\(name) does not exist") }
    }
}
