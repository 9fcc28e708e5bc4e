import CephCommon
import CephEncoding
import CephMessages
import ConsensusTypes
import NIOCore
import StoreModel

/// The provider's side of a store sync: sends this monitor's store to peers, in chunks.
final class SyncProvider: MemberComponent {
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
        /// Whether another thread is using the cursor.
        var isReading = false
    }

    unowned let member: QuorumMember
    /// The copies in progress, by cookie. A copy expires when its peer stops asking.
    private var copies: [UInt64: Copy] = [:]
    private var cookieCount: UInt64 = 0

    init(member: QuorumMember) { self.member = member }

    func serves(_ peer: EntityAddressVector) -> Bool { copies.values.contains { $0.peer == peer } }

    var peers: Set<EntityAddressVector> { Set(copies.values.map(\.peer)) }

    func removeAll() { copies = [:] }

    func sendCookie(_ message: MMonSync, _ session: MonitorPeer) {
        guard member.isInQuorum || member.state == .probing || member.state == .electing else {
            return member.push(MMonSync(op: .noCookie), to: session)
        }
        trim(at: environment.monotonicTime)
        cookieCount += 1
        let cookie = UInt64(member.electionEpoch) << 24 &+ cookieCount
        var copy = Copy(
            peer: session.addresses, cursor: nil, start: paxos.lastCommitted,
            lastCommitted: message.lastCommitted, deadline: .zero)
        do {
            // A store that holds an incomplete sync must not be copied.
            guard try !member.sync.isIncomplete() else {
                return member.push(MMonSync(op: .noCookie), to: session)
            }
            if message.op == .getCookieFull {
                let cursor = try environment.storeForCopies.makeCursor()
                try cursor.seekToFirst()
                copy.cursor = cursor
                copy.lastCommitted = paxos.lastCommitted
            }
        } catch {
            return abort(cookie, session, after: error)
        }
        copy.deadline = environment.monotonicTime + member.tunables.syncTimeout * 2
        copies[cookie] = copy
        member.push(MMonSync(op: .cookie, cookie: cookie, lastCommitted: copy.lastCommitted), to: session)
    }

    func sendChunk(_ message: MMonSync, _ session: MonitorPeer) {
        guard var copy = copies[message.cookie], copy.peer == session.addresses else {
            return member.push(MMonSync(op: .noCookie, cookie: message.cookie), to: session)
        }
        guard !copy.isReading else { return }
        let isTrimmed = copy.lastCommitted &+ 1 < paxos.firstCommitted
        if isTrimmed {
            environment.log(
                10, .mon, "a peer that copies this store needs Paxos versions that have been trimmed")
            copies[message.cookie] = nil
            return member.push(MMonSync(op: .noCookie, cookie: message.cookie), to: session)
        }
        do {
            let chunk = try newerVersions(for: &copy)
            let hasAllVersions = copy.lastCommitted >= paxos.lastCommitted
            addKeys(to: chunk, from: copy, message.cookie, session) { [self] chunk in
                send(chunk, isLast: hasAllVersions && copy.cursor?.isValid != true, message.cookie, session)
            }
        } catch {
            abort(message.cookie, session, after: error)
        }
    }

    /// Ends a copy that has met an unreadable part of the store. The quorum may depend on this monitor, which so far has
    /// not needed that part, so it keeps running until it can be spared.
    private func abort(_ cookie: UInt64, _ peer: MonitorPeer, after error: any Error) {
        copies[cookie] = nil
        let refuse = { [member] in member.push(MMonSync(op: .noCookie, cookie: cookie), to: peer) }
        // ceph-mon starts again as soon as it is refused, and each attempt reads the store up to the same block.
        if member.storeFault.error == nil {
            refuse()
        } else {
            _ = environment.schedule(after: .seconds(1)) { [member] in
                if member.state != .shutdown { member.turn(refuse) }
            }
        }
        member.storeFault.note(error, failingTo: "read its store for a peer's copy")
    }

    /// Begins a chunk with the Paxos versions that the peer lacks.
    private func newerVersions(for copy: inout Copy) throws -> SyncChunk {
        var chunk = SyncChunk(
            bytes: member.tunables.syncMaxPayloadSize, keys: member.tunables.syncMaxPayloadKeys)
        while copy.lastCommitted < paxos.lastCommitted, chunk.hasRoom {
            copy.lastCommitted += 1
            let key = StoreKey(StorePrefix.paxos, String(copy.lastCommitted))
            guard let value = try environment.storeForCopies.value(of: key) else {
                throw MonitorStartError("\(key) is not in the store")
            }
            chunk.add(version: key, value)
        }
        return chunk
    }

    /// Fills the rest of a chunk from the copy's snapshot, on another thread. `done` does not run if the copy is dropped.
    private func addKeys(
        to chunk: SyncChunk, from copy: Copy, _ cookie: UInt64, _ peer: MonitorPeer,
        done: @escaping (SyncChunk) -> Void
    ) {
        copies[cookie] = copy
        guard let cursor = copy.cursor else { return done(chunk) }
        let prefixes = Set(StoreSync.targets(of: member))
        let committed = copy.start
        copies[cookie]?.isReading = true
        environment.read(from: cursor) { cursor in
            var chunk = chunk
            try chunk.addKeys(from: cursor, in: prefixes, committed: committed)
            return chunk
        } completion: { [self, member] result in
            guard member.state != .shutdown, copies[cookie] != nil else { return }
            copies[cookie]?.isReading = false
            member.turn {
                switch result {
                case .success(let chunk): done(chunk)
                case .failure(let error): abort(cookie, peer, after: error)
                }
            }
        }
    }

    private func send(_ chunk: SyncChunk, isLast: Bool, _ cookie: UInt64, _ session: MonitorPeer) {
        guard var copy = copies[cookie] else { return }
        var reply = MMonSync(
            op: isLast ? .lastChunk : .chunk, cookie: cookie, lastCommitted: copy.lastCommitted)
        if let key = chunk.lastKey { reply.lastKey = Pair(key.prefix, key.key) }
        reply.chunk = CephEncoder.encode(chunk.transaction)
        copy.deadline = environment.monotonicTime + member.tunables.syncTimeout * 2
        copies[cookie] = isLast ? nil : copy
        member.push(reply, to: session)
    }

    /// Drops the copies whose peers have stopped requesting chunks.
    func trim(at now: Duration) {
        for (cookie, copy) in copies where copy.deadline < now { copies[cookie] = nil }
    }
}
