import CephAuth
import CephCluster
import CephCommon
import CephEncoding
import Consensus
import ConsensusTypes
import MonitorServices
import StoreModel

/// Follows the changes of the `mon.` key: decides which keys are valid between monitors, and ends the sessions of all others.
///
/// The key in the auth database is in force from its commit. The keyring file's key stays valid only while a monitor of the
/// monmap knows no other.
final class MonitorKeyKeeper: MonitorComponent {
    unowned let monitor: Monitor
    /// The monitors that know only the keyring file's key, which the auth database has replaced.
    private(set) var peersWithOldKey: [String] = []
    /// The key with which each other monitor has authenticated, by name.
    private var keysOfPeers: [String: CryptoKey] = [:]
    /// Whether the store has caught up with a quorum since the keyring file was read. The file's key cannot be newer then.
    private var hasCaughtUp = false
    /// The accepted keys at the last update; nil before the store has keys.
    private var lastAccepted: [CryptoKey]?

    init(monitor: Monitor) { self.monitor = monitor }

    private var auth: AuthService { monitor.services.auth }

    // MARK: Events

    /// Checks a new session of a monitor, whose key may have been replaced during the handshake.
    func sessionOpened(_ session: Session) {
        guard let key = session.provenKey, let keys = auth.keyServer else { return }
        guard key.isAmong(keys.offeredMonitorKeys) else {
            if end(session) { monitor.member.bootstrap() }
            return
        }
        guard let peer = monitor.rank(of: session).flatMap(monmap.name(ofRank:)) else { return }
        // Anybody with the old key can claim a monitor's address, and must not keep that key valid by doing so.
        let hasStoredKey = keysOfPeers[peer]?.hasSameSecret(as: keys.storedMonitorsKey) ?? false
        if !hasStoredKey { keysOfPeers[peer] = key }
    }

    /// Applies committed keys, before any peer can ask for the commit.
    /// - Returns: whether the quorum must end, because messages of Paxos may have been lost.
    func keysCommitted() -> Bool {
        if isPastRecovery { noteCaughtUp() }
        return update()
    }

    /// Makes the key of an accepted value valid. The other members may have committed that value, and then refuse the old key.
    func quorumEnded() {
        guard monitor.state != .shutdown, auth.keyServer?.monitorsKey != nil else { return }
        auth.proposedMonitorsKey = try? uncommittedKey()
        _ = update()
    }

    /// Applies the changes of the other monitors. Called when Paxos becomes active, and at every tick.
    func review() {
        if monitor.isInQuorum, paxos.isActive { noteCaughtUp() }
        if update() { monitor.member.bootstrap() }
    }

    // MARK: Valid keys

    /// Whether this monitor is in a quorum whose members have exchanged their commits.
    private var isPastRecovery: Bool { monitor.isInQuorum && paxos.state != .recovering }

    private func noteCaughtUp() {
        hasCaughtUp = true
        auth.proposedMonitorsKey = nil
    }

    private func uncommittedKey() throws -> CryptoKey? {
        let version = StoreKey(StorePrefix.paxos, String(paxos.lastCommitted + 1))
        guard let value = try environment.store.value(of: version) else { return nil }
        return try auth.monitorsKey(after: CephDecoder.decode(StoreTransaction.self, from: value))
    }

    /// - Returns: whether the quorum must end.
    private func update() -> Bool {
        chooseKeyringUse()
        guard let keys = auth.keyServer else { return false }
        auth.onKeysChanged?(keys)
        return endSessions(notValidFor: keys)
    }

    private func chooseKeyringUse() {
        peersWithOldKey = []
        auth.keyringUse = hasCaughtUp ? .unused : .offered
        guard let stored = replacementOfKeyring, !auth.prefersKeyring else { return }
        let sources = monitor.keySourcesOfPeers
        let unaware = sources.filter {
            $0.value == .keyring && !stored.hasSameSecret(as: keysOfPeers[$0.key])
        }
        peersWithOldKey = unaware.keys.sorted()
        guard peersWithOldKey.isEmpty else {
            auth.keyringUse = .accepted
            return
        }
        // After `auth rm mon.`, each monitor returns to its file. The files must therefore change on all monitors or on none.
        guard hasCaughtUp, isPastRecovery, !sources.values.contains(.databaseOrKeyring) else { return }
        replaceKeyring(with: stored)
    }

    /// The key in the auth database, if the keyring file has a different one.
    private var replacementOfKeyring: CryptoKey? {
        guard let keys = auth.keyServer, let own = keys.keyringMonitorsKey else { return nil }
        return own.hasSameSecret(as: keys.storedMonitorsKey) ? nil : keys.storedMonitorsKey
    }

    /// Forgets the old key for good: a restart, an empty store or a return to ceph-mon would otherwise bring it back.
    private func replaceKeyring(with key: CryptoKey) {
        let entry = EntityAuth(key: key, capTexts: [("mon", "allow *")])
        auth.keyring.keys[AuthEntityName(.mon)] = entry
        environment.log(
            0, .mon, "writing the auth database's mon. key to \(environment.dataDirectory)/keyring")
        environment.saveInKeyring(entry)
    }

    // MARK: Sessions

    /// - Returns: whether the quorum must end.
    private func endSessions(notValidFor keys: KeyServer) -> Bool {
        let accepted = keys.acceptedMonitorKeys
        let offered = keys.offeredMonitorKeys
        let replaced = (lastAccepted ?? [keys.keyringMonitorsKey].compactMap(\.self)).filter {
            !$0.isAmong(accepted)
        }
        lastAccepted = accepted
        var mustEndQuorum = false
        for session in monitor.sessionsInOrder where session.name.type == .mon {
            guard let key = session.provenKey, key.isAmong(replaced) || !key.isAmong(offered) else {
                continue
            }
            if hasCarriedNewKey(session) {
                session.acceptMonitor(key: keys.monitorsKey)
            } else if end(session) {
                mustEndQuorum = true
            }
        }
        return mustEndQuorum
    }

    /// Whether this is the session over which a leader and a peon have agreed on the key. Both of its ends know the key then,
    /// and a peon still needs the session to learn of the commit.
    private func hasCarriedNewKey(_ session: Session) -> Bool {
        guard isPastRecovery, monitor.member.needsEveryMessage(to: session.addresses) else { return false }
        // A second session can claim the same monitor by its msgr v1 address alone. Paxos does not use that one.
        let hasFullAddresses = monmap.monitors.contains { $0.value.publicAddresses == session.addresses }
        return hasFullAddresses || monmap.monitors[monitor.name]?.publicAddresses.msgr2 == nil
    }

    /// - Returns: whether the quorum depended on the session.
    private func end(_ session: Session) -> Bool {
        environment.log(
            0, .mon, "the mon. key was replaced; closing the session of \(session.name) \(session.addresses)")
        session.revoke()
        monitor.end(session)
        return monitor.member.needsEveryMessage(to: session.addresses)
    }

    // MARK: Health

    /// Warns while this monitor accepts a key that the auth database has replaced.
    func check(_ next: inout HealthCheckMap) {
        guard replacementOfKeyring != nil, auth.prefersKeyring || !peersWithOldKey.isEmpty else { return }
        let peers = peersWithOldKey.map { "mon.\($0)" }.joined(separator: ", ")
        let reason =
            auth.prefersKeyring
            ? "because it runs with --use-mon-keyring; restart it without that option"
            : "for \(peers); write the output of 'ceph auth get mon.' to the file keyring in the data directory "
                + "of each of these, then restart them at the same time"
        next.add(
            "MON_OLD_KEY_ACCEPTED", .warning, "the old mon. key is still accepted by mon%plurals% %names%",
            count: 1,
            detail: ["mon.\(monitor.name) accepts the old key \(reason)"])
    }
}
