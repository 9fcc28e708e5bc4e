import CephEncoding
import CephMessages
import CephTypes
import MonitorStore
import NIOCore

/// The provider's side of a store sync: sends this monitor's store to peers, in chunks.
final class SyncProvider {
    /// A copy in progress.
    private struct Copy {
        var peer: EntityAddressVector
        /// Reads the store as it was when the copy began; nil if only the recent versions are copied.
        var cursor: (any StoreCursor)?
        /// The last Paxos version that the cursor's store had committed. Later ones are sent separately.
        var start: UInt64
        /// The last Paxos version that was sent.
        var lastCommitted: UInt64
        var deadline: Duration
    }

    private unowned let host: any StoreSyncHost
    private let paxos: Paxos
    /// The copies in progress, by cookie.
    private var copies: [UInt64: Copy] = [:]
    private var cookieCount: UInt64 = 0

    init(host: any StoreSyncHost, paxos: Paxos) { (self.host, self.paxos) = (host, paxos) }

    private var environment: any Environment { host.environment }

    func removeAll() { copies = [:] }

    func sendCookie(_ message: MMonSync, _ session: Session) {
        // A store that holds an incomplete sync must not be copied.
        guard host.isInQuorum || host.state == .probing || host.state == .electing,
            (try? environment.store.value(of: StoreKey(MonitorKeys.sync, "in_sync"))) == nil
        else {
            return send(MMonSync(op: .noCookie), session)
        }
        trim(at: environment.monotonicTime)
        cookieCount += 1
        let cookie = UInt64(host.electionEpoch) << 24 &+ cookieCount
        var copy = Copy(
            peer: session.addresses, cursor: nil, start: paxos.lastCommitted,
            lastCommitted: message.lastCommitted, deadline: .zero)
        do {
            if message.op == .getCookieFull {
                let cursor = try environment.store.makeCursor()
                try cursor.seekToFirst()
                copy.cursor = cursor
                copy.lastCommitted = paxos.lastCommitted
            }
        } catch {
            return host.fail("\(error)")
        }
        copy.deadline = environment.monotonicTime + host.tunables.syncTimeout * 2
        copies[cookie] = copy
        send(MMonSync(op: .cookie, cookie: cookie, lastCommitted: copy.lastCommitted), session)
    }

    func sendChunk(_ message: MMonSync, _ session: Session) {
        guard var copy = copies[message.cookie], copy.peer == session.addresses else {
            return send(MMonSync(op: .noCookie, cookie: message.cookie), session)
        }
        var isTrimmed = copy.lastCommitted &+ 1 < paxos.firstCommitted
        if host.hasFault(.trimPastSync) { isTrimmed = false }
        if isTrimmed {
            environment.log(
                10, .mon, "a peer that copies this store needs Paxos versions that have been trimmed")
            copies[message.cookie] = nil
            return send(MMonSync(op: .noCookie, cookie: message.cookie), session)
        }
        do {
            var transaction = StoreTransaction()
            var reply = MMonSync(op: .chunk, cookie: message.cookie)
            let isDone = try fill(&transaction, &reply, from: &copy)
            reply.lastCommitted = copy.lastCommitted
            reply.chunk = CephEncoder.encode(transaction)
            if isDone {
                reply.op = .lastChunk
                copies[message.cookie] = nil
            } else {
                copy.deadline = environment.monotonicTime + host.tunables.syncTimeout * 2
                copies[message.cookie] = copy
            }
            send(reply, session)
        } catch {
            host.fail("\(error)")
        }
    }

    /// Fills a chunk up to the limits, newer Paxos versions first. Returns true for the last chunk.
    private func fill(
        _ transaction: inout StoreTransaction, _ reply: inout MMonSync, from copy: inout Copy
    ) throws -> Bool {
        var bytes = host.tunables.syncMaxPayloadSize
        var keys = host.tunables.syncMaxPayloadKeys
        let last = paxos.lastCommitted
        while copy.lastCommitted < last, bytes > 0, keys > 0 {
            copy.lastCommitted += 1
            let key = StoreKey(Paxos.prefix, String(copy.lastCommitted))
            guard let value = try environment.store.value(of: key) else {
                if host.hasFault(.trimPastSync) { continue }
                throw MonitorStartError("\(key) is not in the store")
            }
            transaction.put(key.prefix, key.key, value)
            bytes -= value.readableBytes
            keys -= 1
        }
        guard let cursor = copy.cursor else { return copy.lastCommitted >= last }
        let wanted = Set(StoreSync.targets(of: host))
        while cursor.isValid, bytes > 0, keys > 0 {
            let key = StoreKey(combined: cursor.rawKey)
            if wanted.contains(key.prefix), !isUncommitted(key, copy.start) {
                transaction.put(key.prefix, key.key, ByteBuffer(bytes: cursor.rawValue))
                reply.lastKey = Pair(key.prefix, key.key)
                bytes -= cursor.rawKey.count + cursor.rawValue.count
                keys -= 1
            }
            try cursor.next()
        }
        return !cursor.isValid && copy.lastCommitted >= last
    }

    /// Whether a key belongs to a value that is accepted but not committed, and so may still be replaced.
    private func isUncommitted(_ key: StoreKey, _ committed: UInt64) -> Bool {
        key.prefix == Paxos.prefix
            && (UInt64(key.key).map { $0 > committed } ?? key.key.hasPrefix("pending_"))
    }

    private func send(_ message: MMonSync, _ session: Session) {
        environment.send(
            MessageEnvelope(message, source: EntityName(.mon, Int64(host.rank))), on: session.connection)
    }

    /// Drops the copies whose peers have stopped requesting chunks.
    func trim(at now: Duration) {
        for (cookie, copy) in copies where copy.deadline < now { copies[cookie] = nil }
    }
}
