import CephAuth
import CephCluster
import CephCommands
import CephCommon
import CephEncoding
import CephMessages
import ConsensusTypes
import NIOCore
import StoreModel

/// Keys, capabilities and global ids (src/mon/AuthMonitor.h).
///
/// A version of `auth` is a list of changes; `full_N` holds every key as of a version.
package final class AuthService: ServiceState, PaxosService {
    /// All committed keys, and the limit up to which global ids may be allocated.
    package private(set) var state = AuthFull()
    /// The changes of the next version.
    package private(set) var pending: [AuthMonitorIncremental] = []
    var entityHealth = EntityHealth()
    /// The keys with the pending changes, for commands that come before these are committed.
    package private(set) var pendingKeys = KeyServerData()
    /// The monitor's own keyring file, with the key that all monitors share.
    package var keyring = KeyRing()
    /// Pending keys with which clients have authenticated at this monitor, kept until the keys are promoted.
    var usedPendingKeys: CephMap<AuthEntityName, CryptoKey> = [:]
    /// `--use-mon-keyring`: whether the `mon.` key in the keyring file overrides the cluster's.
    package var prefersKeyring = false
    /// The use of the `mon.` key in ``keyring`` once the auth database has replaced it.
    package var keyringUse = KeyServer.KeyringUse.offered
    /// The `mon.` key in a value that this monitor has accepted, but has not seen committed.
    package var proposedMonitorsKey: CryptoKey?
    private var globalIDs = GlobalIDSource()
    /// At most 10,000, and none without a quorum.
    private var waitingForGlobalIDs: [(UInt64?) -> Void] = []
    private var pendingMaxGlobalID: UInt64 = 0
    /// `auth_*` and `ms_*_mode`, as the daemon's options have them.
    package var policy = AuthPolicy()
    /// Called with the keys when they have changed, because other threads authenticate connections.
    package var onKeysChanged: ((KeyServer?) -> Void)?

    let monMaps: any MonMapEditor
    let acceptsClients: () -> Bool

    init(context: ServiceContext, monMaps: any MonMapEditor, acceptsClients: @escaping () -> Bool) {
        self.monMaps = monMaps
        self.acceptsClients = acceptsClients
        super.init(context: context, name: StorePrefix.auth)
    }

    package static var commands: [Command<AuthService>] {
        [
            AuthReadCommands.commands, AuthEntityCommands.commands, FSAuthorizeCommand.commands,
            KeyRotationCommands.commands, PendingKeyCommands.commands,
        ].flatMap(\.self)
    }

    package func handles(_ message: any CephMessage) -> Bool {
        message.is(MMonGlobalID.self) || message.is(MMonUsedPendingKeys.self)
    }

    /// All keys as they are now; nil before the first commit.
    package var keyServer: KeyServer? {
        guard lastCommitted > 0 else { return nil }
        var server = KeyServer(data: state.keys, keyring: keyring, ciphers: ciphers)
        server.prefersKeyring = prefersKeyring
        server.keyringUse = keyringUse
        server.proposedMonitorsKey = proposedMonitorsKey
        return server
    }

    var random: EnvironmentRandom { EnvironmentRandom(environment) }

    // MARK: State

    package func forgetState() { state = AuthFull() }

    package func updateFromPaxos() throws {
        guard lastCommitted > state.keys.version else { return }
        let latest = try number(StoreKeyName.fullLatest)
        if latest > state.keys.version {
            guard let value = try value(fullKey(latest)) else {
                throw MonitorStartError("auth/full_\(latest), the latest state, is not in the store")
            }
            state = try CephDecoder.decode(AuthFull.self, from: value, named: "auth/full_\(latest)")
        }
        while state.keys.version < lastCommitted {
            let next = state.keys.version + 1
            guard let value = try value(next) else {
                throw MonitorStartError("auth/\(next) is not in the store")
            }
            try state.apply(CephDecoder.decode(AuthVersion.self, from: value, named: "auth/\(next)"))
            if next == 1 { forgetInitialKeyring() }
        }
        globalIDs.maximum = state.maxGlobalID
        forgetReplacedKeys()
        onKeysChanged?(keyServer)
        context.emit(.keysCommitted)
        grantWaitingGlobalIDs()
    }

    /// Removes the keyring of mkfs from the store: its keys are committed.
    private func forgetInitialKeyring() {
        var transaction = StoreTransaction()
        transaction.erase(.initialKeyring)
        context.emit(.writeLocally(transaction))
    }

    package func createInitial() throws {
        try createPending()
        rotateIfDue()
        if policy.clusterMethods.contains(.cephx) || policy.serviceMethods.contains(.cephx) {
            var initial = try KeyRing.initial(in: store)
            var random = random
            initial.addMissingInitialKeys(ciphers?.preferred ?? .aes, now: environment.now, using: &random)
            for (name, auth) in initial.keys { try add(.add(name, auth)) }
        }
        pending.append(.globalID(max: AuthFull.firstGlobalID))
        pendingMaxGlobalID = AuthFull.firstGlobalID
    }

    package func createPending() throws {
        pending = []
        pendingKeys = state.keys
        pendingMaxGlobalID = state.maxGlobalID
    }

    package func encodePending(into transaction: inout StoreTransaction) throws {
        let version = lastCommitted + 1
        put(version, context.encoded(AuthVersion(pending)), into: &transaction)
        putLastCommitted(version, into: &transaction)
        encodeHealth(health(of: pendingKeys), into: &transaction)
        // The first commit also records the format of the keys.
        if lastCommitted == 0 { transaction.put(.formatVersion(name), version: AuthVersion.formatVersion) }
    }

    package func read(_ proposal: StoreTransaction) throws {
        guard let version = try next(AuthVersion.self, in: proposal) else { return }
        var next = state
        try next.apply(version)
    }

    /// The `mon.` key that a proposal leads to; nil if the proposal changes no key.
    package func monitorsKey(after proposal: StoreTransaction) throws -> CryptoKey? {
        guard let version = try next(AuthVersion.self, in: proposal) else { return nil }
        var next = state
        try next.apply(version)
        return KeyServer(data: next.keys).storedMonitorsKey
    }

    package func encodeFull(into transaction: inout StoreTransaction) throws {
        guard state.keys.version > 0 else { return }
        putFull(state.keys.version, context.encoded(state), into: &transaction)
    }

    package func dumpReport(to formatter: inout CephFormatter) {
        formatter.object("auth") {
            $0.int("first_committed", firstCommitted)
            $0.int("last_committed", lastCommitted)
            $0.int("num_secrets", state.keys.secrets.count)
        }
    }

    /// Only the newest version is ever requested.
    package var keptVersions: KeptVersions? { KeptVersions(context.tunables.maxJoinDrift &* 2) }

    package func trimTarget() throws -> UInt64 { min(oldestKeptVersion, try number(StoreKeyName.fullLatest)) }

    // MARK: Messages

    package func prepare(_ request: Request) throws -> RequestOutcome {
        if let message = request.message.body as? MMonUsedPendingKeys {
            return try replaceKeys(usedPending: message.keys) ? .changed() : .replied
        }
        // A peon has run out of global ids.
        guard let message = request.message.body as? MMonGlobalID else { return .replied }
        // Extend the range even if this monitor has ids left, unless an extension that the peon has not seen is already
        // on its way.
        guard message.oldMaxID >= pendingMaxGlobalID else { return .replied }
        extendGlobalIDs()
        return .changed()
    }

    // MARK: Entities

    /// The committed key and capabilities of an entity, or those in this monitor's own keyring.
    package func auth(of name: AuthEntityName) -> EntityAuth? {
        state.keys.secrets[name] ?? keyring.keys[name]
    }

    /// Whether the entity has an uncommitted change.
    func isPending(_ name: AuthEntityName) -> Bool {
        pendingKeys.secrets[name] != state.keys.secrets[name]
    }

    /// Whether an entity exists with exactly this key (nil for any) and these capabilities.
    /// - Throws: ``CommandError`` if it exists with a different key or different capabilities.
    func hasExactly(
        _ name: AuthEntityName, key: CryptoKey?, caps: CephMap<String, ByteBuffer>
    ) throws -> Bool {
        guard let existing = auth(of: name) else { return false }
        if let key, key.secret != existing.key.secret {
            throw CommandError(.exists, "entity \(name) exists but key does not match")
        }
        guard caps.count == existing.caps.count else {
            throw CommandError(.invalid, "entity \(name) exists but caps do not match")
        }
        for (service, cap) in caps where existing.caps[service] != cap {
            throw CommandError(.invalid, "entity \(name) exists but cap \(service) does not match")
        }
        return true
    }

    // MARK: Changes

    /// Adds a change of the keys to the next version.
    package func add(_ change: KeyServerData.Incremental) throws { try add(all: [change]) }

    func add(all changes: [KeyServerData.Incremental]) throws {
        try pendingKeys.apply(all: changes)
        let release = context.release
        pending += changes.map { AuthMonitorIncremental($0, release: release) }
    }

    // MARK: Rotating keys

    package func tick() {
        guard isWriteable else { return }
        let rotated = context.quorum.agreedTime != nil && rotateIfDue()
        let extended = extendGlobalIDsIfDue()
        var replaced = false
        do {
            replaced = try replaceKeys(usedPending: usedPendingKeys)
            failingTasks[.promotingKeys] = nil
        } catch {
            failingTasks[.promotingKeys] = "\(error)"
            environment.log(
                -1, .mon, "cannot promote the pending keys that clients have used: \(error); will retry")
        }
        if rotated || extended || replaced || health(of: pendingKeys) != storedHealth { proposeNow() }
    }

    package func onActive() {
        // A single monitor gets here while it is still committing a value that it accepted before a restart.
        guard paxos.state != .writingPrevious else {
            return paxos.waitForActive { [self] reason in if reason == .ready { onActive() } }
        }
        settleGlobalIDs()
        if context.quorum.isPeon, !waitingForGlobalIDs.isEmpty { askForGlobalIDs() }
        guard context.quorum.isLeader else { return }
        tick()
    }

    /// When the newest service key was created.
    func newestServiceKey(of keys: KeyServerData) -> UTime {
        keys.rotatingSecrets.values.compactMap { $0.next?.key.created }.max() ?? .zero
    }

    /// Rotates the service keys that are about to expire (`check_rotate`).
    @discardableResult
    private func rotateIfDue() -> Bool {
        var random = random
        let server = KeyServer(data: pendingKeys, keyring: keyring, ciphers: ciphers)
        guard let update = server.rotatingUpdate(now: context.latestNow, policy: policy, using: &random)
        else {
            return false
        }
        do {
            try add(KeyServerData.Incremental(update))
            return true
        } catch {
            environment.log(0, .auth, "cannot rotate service keys: \(error)")
            return false
        }
    }

    // MARK: Global ids

    package func tickAsMember() {
        if context.quorum.isPeon {
            let used = usedPendingKeys
            if !used.isEmpty { context.emit(.sendToLeader(MMonUsedPendingKeys(keys: used))) }
        }
        // Request ids before they run out. This also repeats a request that the leader missed.
        guard context.quorum.isPeon, globalIDs.last &+ preallocated / 2 >= globalIDs.maximum else { return }
        askForGlobalIDs()
    }

    private func askForGlobalIDs() {
        context.emit(.sendToLeader(MMonGlobalID(oldMaxID: globalIDs.maximum)))
    }

    /// `mon_globalid_prealloc`, clamped. With too few ids no client could authenticate, even to reset the option; with
    /// too many the id space would run out.
    private var preallocated: UInt64 {
        min(max(context.options.int(.mon_globalid_prealloc), 100), 1 << 32)
    }

    /// Allocates an unused global id from this monitor's share. The call may wait until more ids are committed; `use`
    /// gets nil if there is no quorum.
    package func allocateGlobalID(_ use: @escaping (UInt64?) -> Void) {
        // A client that was sent to another monitor must not be accepted here again immediately.
        guard acceptsClients() else { return use(nil) }
        if let id = takeGlobalID() {
            use(id)
            // Extend the range before it runs out.
            if context.quorum.isLeader, isWriteable, extendGlobalIDsIfDue() { proposeNow() }
            return
        }
        guard context.quorum.isFormed, waitingForGlobalIDs.count < 10_000 else { return use(nil) }
        waitingForGlobalIDs.append(use)
        if context.quorum.isLeader {
            if isWriteable, extendGlobalIDsIfDue() { proposeNow() }
        } else {
            if waitingForGlobalIDs.count == 1 { askForGlobalIDs() }
        }
    }

    /// Allocates up to `count` unused global ids, without waiting for a commit.
    package func spareGlobalIDs(_ count: Int) -> [UInt64] {
        guard acceptsClients() else { return [] }
        return (0..<count).compactMap { _ in takeGlobalID() }
    }

    private func takeGlobalID() -> UInt64? {
        globalIDs.next(rank: context.quorum.rank, in: context.monmap)
    }

    private func settleGlobalIDs() { globalIDs.settle(rank: context.quorum.rank, in: context.monmap) }

    private func grantWaitingGlobalIDs() {
        while !waitingForGlobalIDs.isEmpty, let id = takeGlobalID() { waitingForGlobalIDs.removeFirst()(id) }
    }

    package func onRestart() {
        globalIDs.leaveQuorum()
        for use in waitingForGlobalIDs { use(nil) }
        waitingForGlobalIDs = []
    }

    /// Adds more ids to the next version once half of them are used. Returns whether it did.
    func extendGlobalIDsIfDue() -> Bool {
        guard globalIDs.last &+ preallocated / 2 >= pendingMaxGlobalID else { return false }
        extendGlobalIDs()
        return true
    }

    private func extendGlobalIDs() {
        pendingMaxGlobalID &+= preallocated
        pending.append(.globalID(max: pendingMaxGlobalID))
    }
}
