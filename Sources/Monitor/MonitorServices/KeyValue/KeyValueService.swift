import CephCluster
import CephCommon
import CephEncoding
import CephMessages
import ConsensusTypes
import NIOCore
import StoreModel

/// Keys and values of users and of the manager's modules: `config-key` (src/mon/KVMonitor.h).
///
/// The values are stored under the prefix `mon_config_key`. Each version of `kv` records the changes that it
/// made.
package final class KeyValueService: ServiceState, PaxosService {
    /// The changes of the next version; nil erases a key.
    package private(set) var pending = KeyValueVersion()
    /// The options of the `[mon]` section with which an empty configuration database starts.
    package var initialOptions: [BoolOption: Bool] = [:]

    /// The clients that have changed the pending version, each with the key.
    private var writes: Set<Write> = []

    private struct Write: Hashable {
        let client: EntityName
        let key: String
    }

    init(context: ServiceContext) {
        super.init(context: context, name: StorePrefix.keyValues)
    }

    package static var commands: [Command<KeyValueService>] { keyValueCommands }

    /// Values are read from the store on demand, so there is no state to update or to forget.
    package func updateFromPaxos() throws {}
    package func forgetState() {}

    /// The first versions of all services share one Paxos value, so the options apply from the first commit on.
    package func createInitial() throws {
        pending = KeyValueVersion()
        // A cluster from before 16.2 has a configuration, but no version of this service.
        guard try store.version(.lastCommitted(StorePrefix.config)) == nil else { return }
        for (option, value) in initialOptions {
            set("\(ConfigMap.keyPrefix)mon/\(option.rawValue)", to: ByteBuffer(cephText: String(value)))
        }
    }

    package func checkNewest() throws {
        guard let value = try value(lastCommitted), lastCommitted > 0 else { return }
        _ = try CephDecoder.decode(KeyValueVersion.self, from: value, named: "kv/\(lastCommitted)")
    }

    package func createPending() throws {
        pending = KeyValueVersion()
        // Busy clients make about as many writes in each version.
        writes = Set(minimumCapacity: writes.count)
    }

    /// Lets each client change a key once per version, as ceph-mon does.
    ///
    /// A client, or a ceph-mon that forwards for it, resends all requests whose replies it has missed, and they run again. If one
    /// version had several of them, the key would step back through its earlier values.
    func admitChange(of key: String) throws(Retry) {
        guard let session = context.scheduler.currentRequest?.session else { return }
        if !writes.insert(Write(client: session.name, key: key)).inserted { try waitForNextRound() }
    }

    package func encodePending(into transaction: inout StoreTransaction) throws {
        let version = lastCommitted + 1
        putLastCommitted(version, into: &transaction)
        put(version, context.encoded(pending), into: &transaction)
        for (key, value) in pending.changes {
            if let value {
                transaction.put(StorePrefix.configKeys, key, value)
            } else {
                transaction.erase(StorePrefix.configKeys, key)
            }
        }
    }

    package func read(_ proposal: StoreTransaction) throws {
        _ = try next(KeyValueVersion.self, in: proposal)
    }

    package var keptVersions: KeptVersions? { KeptVersions(KeyValueVersion.history) }

    package func shouldStashFull() -> Bool { false }

    /// As in Ceph, keys do not wait for `paxos_propose_interval`.
    package func proposalDelay() -> Duration? {
        expected.wait(at: environment.monotonicTime, present: changers.count)
    }

    // MARK: Changes, also for other services

    /// The committed value of a key.
    package func storedValue(_ key: String) throws -> ByteBuffer? {
        try store.value(of: StoreKey(StorePrefix.configKeys, key))
    }

    /// Committed keys that begin with `prefix`, in order, with their values.
    package func stored(beginningWith prefix: String) throws -> [(key: String, value: ByteBuffer)] {
        try KeyScan(of: store, beginningWith: prefix, keepsValues: true).readAll()
    }

    /// Sets a key in the pending version.
    package func set(_ key: String, to value: ByteBuffer) { pending.changes[key] = .some(value) }

    /// Erases a key in the pending version.
    package func erase(_ key: String) { pending.changes[key] = .some(nil) }

    // MARK: Subscribers

    /// Serves `kv:PREFIX` subscriptions: first all keys with the prefix, then the changes to them
    /// (`check_sub`).
    package func checkSubscriptions(of session: Session) {
        guard session.followsWrites else { return }
        for name in session.subscriptions.keys where name.hasPrefix("kv:") { sendUpdates(session, name) }
    }

    func isFollowed(by session: Session) -> Bool {
        session.subscriptions.keys.contains { $0.hasPrefix("kv:") }
    }

    private func sendUpdates(_ session: Session, _ name: String) {
        guard let subscription = session.subscriptions[name], subscription.next <= lastCommitted else {
            return
        }
        let prefix = String(name.dropFirst("kv:".count))
        var update = MKVData()
        update.version = lastCommitted
        update.prefix = prefix
        do {
            if subscription.next > 1, subscription.next > firstCommitted {
                update.isIncremental = true
                for version in subscription.next...lastCommitted {
                    guard let value = try value(version) else { continue }
                    let changes = try CephDecoder.decode(
                        KeyValueVersion.self, from: value, named: "kv/\(version)")
                    for (key, value) in changes.changes where key.hasBytePrefix(prefix) {
                        update.values[key] = .some(value)
                    }
                }
            } else {
                for (key, value) in try stored(beginningWith: prefix) { update.values[key] = .some(value) }
            }
        } catch {
            return environment.log(0, .mon, "cannot serve subscription \(name): \(error)")
        }
        // An empty update advances the version from which a manager subscribes after a reconnect. With a trimmed version,
        // the manager would get the full list instead, and it ignores an empty list and keeps the removed keys.
        context.push(update, to: session)
        session.subscriptions[name] =
            subscription.isOneTime ? nil : Subscription(next: lastCommitted + 1, isOneTime: false)
    }
}
