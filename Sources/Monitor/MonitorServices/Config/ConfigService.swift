import CephCluster
import CephCommon
import CephEncoding
import CephMessages
import ConsensusTypes
import NIOCore
import StoreModel

/// Options of all daemons and clients (src/mon/ConfigMonitor.h).
///
/// The options and their history are stored in the ``KeyValueService``, one key per option. The service's own prefix
/// holds only the number of changes.
package final class ConfigService: ServiceState, PaxosService {
    /// The configuration as of the last commit.
    package private(set) var map = ConfigMap()
    /// The stored options by key, without `config/`.
    private var current: CephMap<String, ByteBuffer> = [:]
    private var loadedVersion: UInt64?

    /// Values to set, and nil for options to remove, by key without `config/`. Valid while the leader has a
    /// pending state.
    var pending: CephMap<String, ByteBuffer?> = [:]
    /// The description of the pending change, such as `reset to 3`.
    var pendingDescription = ""
    /// Keys in a format that this release does not use. They are corrected with the next change, or on the next tick.
    private var pendingCleanup: CephMap<String, ByteBuffer?> = [:]

    let keys: any ConfigKeyStore
    let crush: () -> MapFacts
    let managerModules: () -> [ModuleInfo]

    init(
        context: ServiceContext, keys: any ConfigKeyStore, crush: @escaping () -> MapFacts,
        managerModules: @escaping () -> [ModuleInfo]
    ) {
        self.keys = keys
        self.crush = crush
        self.managerModules = managerModules
        super.init(context: context, name: StorePrefix.config)
    }

    package static var commands: [Command<ConfigService>] { configCommands }
    package func handles(_ message: any CephMessage) -> Bool { message.is(MGetConfig.self) }

    // MARK: Loading

    package var keepsVersions: Bool { false }

    package func updateFromPaxos() throws {
        guard lastCommitted != loadedVersion else { return }
        loadedVersion = lastCommitted
        try load()
    }

    package func forgetState() { loadedVersion = nil }

    /// Reads the stored values again after the set of known options has changed.
    package func reload() throws { try load() }

    private func load() throws {
        let stored = try keys.stored(beginningWith: ConfigMap.keyPrefix)
        map = ConfigMap(keys: stored, renames: context.monmap.minMonRelease >= .pacific, lookup: optionLookup)
        pendingCleanup = map.cleanup
        current = CephMap(
            inAnyOrder: stored.map {
                (key: String($0.key.dropFirst(ConfigMap.keyPrefix.count)), value: $0.value)
            })
        adoptOwnOptions()
    }

    /// Applies the options that the configuration has for this monitor.
    private func adoptOwnOptions() {
        let identity = context.options.identity
        let values = values(for: identity.name, host: identity.host)
        context.emit(.optionsCommitted(values))
    }

    // MARK: Lookups

    /// An option of Ceph itself or of a manager's module.
    func option(named name: String) -> ConfigOption? {
        // Most names are Ceph's own, and need no table of module options.
        context.options.table.option(named: name) ?? optionLookup(name)
    }

    private var optionLookup: ConfigOptionLookup {
        {
            [modules = moduleOptions, table = context.options.table, tolerated = context.toleratedOptions]
            name in
            table.option(named: name) ?? modules.option(named: name) ?? tolerated?.option(named: name)
        }
    }

    /// The values that apply to an entity.
    /// - Parameters:
    ///   - host: the host that it runs on; empty if unknown.
    ///   - item: its own name in the CRUSH map, for OSDs.
    ///   - deviceClass: the class of an OSD, if it is known without the CRUSH map.
    func entityValues(
        for name: AuthEntityName, host: String = "", item: String? = nil, deviceClass: String? = nil
    ) -> CephMap<String, ConfigMap.EntityValue> {
        let crush = crush()
        var location = crush.location(ofItemNamed: host)
        if let item { location.merge(crush.location(ofItemNamed: item)) { _, new in new } }
        let number = item != nil ? Int32(name.id) : nil
        let ownClass = number.flatMap { crush.className(of: $0) }
        return map.values(
            for: name, location: location, crushTypes: crush.typeNumbers,
            deviceClass: deviceClass ?? ownClass ?? "")
    }

    private func values(
        for name: AuthEntityName, host: String, item: String? = nil, deviceClass: String? = nil
    ) -> CephMap<String, String> {
        entityValues(for: name, host: host, item: item, deviceClass: deviceClass).mapValues(\.option.rawValue)
    }

    /// One version of the history; empty if it is trimmed.
    func changeSet(_ version: UInt64) throws -> ConfigChangeSet {
        ConfigChangeSet(
            version: version, keys: try keys.stored(beginningWith: ConfigChangeSet.keyPrefix(of: version)))
    }

    // MARK: Changing

    package func createInitial() throws { pending = [:] }

    package func createPending() throws {
        pending = [:]
        pendingDescription = ""
    }

    package func encodePending(into transaction: inout StoreTransaction) throws {
        putLastCommitted(lastCommitted + 1, into: &transaction)
    }

    /// A proposal holds only counters. The options are in the proposal of the ``KeyValueService``.
    package func read(_ proposal: StoreTransaction) throws {}

    package func shouldStashFull() -> Bool { false }
    package func proposalDelay() -> Duration? { .zero }

    /// A few old versions are kept, though none is needed.
    package var keptVersions: KeptVersions? { KeptVersions(5) }

    /// Drops pending changes that would change nothing.
    /// - Returns: whether any are left.
    func reducePending() -> Bool {
        pending.removeAll { [current] in current[$0.key] == $0.value }
        return !pending.isEmpty
    }

    /// Hands the pending changes and their history to the key/value service, and proposes both together.
    func proposeWithKeys() {
        for (key, value) in pendingCleanup where pending[key] == nil {
            environment.log(-1, .mon, "config: repair: adjusting config key '\(key)'")
            pending[key] = .some(value)
        }
        pendingCleanup = [:]
        var set = ConfigChangeSet(
            version: lastCommitted + 1, stamp: environment.now, name: pendingDescription)
        for (key, value) in pending {
            let previous = current[key]
            if previous == value { continue }
            set.changes[key] = ConfigChangeSet.Change(
                previous: previous.map { String(cephBytes: $0.byteArray) },
                new: value.map { String(cephBytes: $0.byteArray) })
        }
        // Keys that are added in sorted order move no others.
        for (key, value) in CephMap(inAnyOrder: set.storedKeys) { keys.set(key, to: value) }
        for (key, value) in pending where current[key] != value {
            if let value {
                keys.set(ConfigMap.keyPrefix + key, to: value)
            } else {
                keys.erase(ConfigMap.keyPrefix + key)
            }
        }
        proposeTogether(with: keys)
    }

    package func tick() {
        guard isWriteable, keys.isWriteable, !pendingCleanup.isEmpty else { return }
        proposeWithKeys()
    }

    // MARK: Subscribers

    package func preprocess(_ request: Request) throws -> Bool {
        guard let message = request.message.body as? MGetConfig else { return false }
        let values = values(for: message.name, host: message.host, deviceClass: message.deviceClass)
        context.reply(to: request, MConfig(config: values))
        return true
    }

    private static let subscription = "config"

    /// Sends a session its options if they differ from those it has.
    package func checkSubscriptions(of session: Session) {
        guard session.isAuthenticated, let wanted = session.subscriptions[Self.subscription],
            wanted.next <= lastCommitted
        else { return }
        send(to: session)
        if wanted.isOneTime {
            session.subscriptions[Self.subscription] = nil
        } else {
            session.subscriptions[Self.subscription]?.next = lastCommitted + 1
        }
    }

    private func send(to session: Session) {
        let item = session.name.type == .osd ? session.authName.description : nil
        let values = values(for: session.authName, host: session.remoteHost, item: item)
        guard session.options != values else { return }
        session.options = values
        context.push(MConfig(config: values), to: session)
    }
}
