import CephCluster
import CephCommon
import CephEncoding
import CephMessages
import NIOCore
import StoreModel
import Testing

@testable import Consensus

/// How a member whose log holds the versions 1 to 3 sends its store to mon.c.
@Suite struct SyncServingTests {
    private let requester = ScriptedReplica.addresses(2)

    private func peon(log: ClosedRange<UInt64> = 1...3, options: [String: String] = [:]) throws
        -> ScriptedReplica
    {
        let replica = try ScriptedReplica("b", log: log, options: options)
        replica.recover()
        return replica
    }

    private func ask(_ replica: ScriptedReplica, _ request: MMonSync) throws -> MMonSync {
        replica.receive(request, from: 2)
        return try replica.lastSent(MMonSync.self)
    }

    /// Begins a copy, and returns the request for its chunks.
    private func beginCopy(from replica: ScriptedReplica, after last: UInt64? = nil) throws -> MMonSync {
        let request = last.map { MMonSync(op: .getCookieRecent, lastCommitted: $0) }
        let cookie = try ask(replica, request ?? MMonSync(op: .getCookieFull))
        replica.takeSent()
        return MMonSync(op: .getChunk, cookie: cookie.cookie)
    }

    private func keys(in message: MMonSync) throws -> [String] {
        try CephDecoder.decode(StoreTransaction.self, from: message.chunk).operations.compactMap {
            if case .put(let key, _) = $0 { key.key } else { nil }
        }
    }

    @Test func `a member provides a copy while it probes or elects, but not while it syncs`() throws {
        let replica = try ScriptedReplica("b")
        let request = MMonSync(op: .getCookieFull)
        replica.start()
        #expect(try ask(replica, request).op == .cookie)
        replica.member.sync.start(from: ScriptedReplica.addresses(0), full: false)
        #expect(!replica.member.sync.serving.serves(requester))
        #expect(try ask(replica, request).op == .noCookie)
        replica.member.startElection()
        #expect(try ask(replica, request).op == .cookie)
    }

    @Test func `an incomplete store is not copied`() throws {
        let replica = try ScriptedReplica("b") { $0.put(.inSync, version: 1) }
        replica.start()
        #expect(try ask(replica, MMonSync(op: .getCookieFull)).op == .noCookie)
    }

    @Test func `a full copy omits the uncommitted value, and sends newer commits first`() throws {
        let replica = try peon(options: ["mon_sync_max_payload_keys": "4"])
        replica.receive(replica.begin(), from: 0)
        let request = try beginCopy(from: replica)
        #expect(try replica.lastSent(MMonSync.self).lastCommitted == 3)
        replica.receive(replica.message(.commit, committed: [4]), from: 0)
        let chunks = try (0..<2).map { _ in try ask(replica, request) }
        #expect(try keys(in: chunks[0]) == ["4", "1", "2", "3"])
        #expect(try keys(in: chunks[1]) == ["accepted_pn", "first_committed", "last_committed", "key"])
        #expect(chunks.map(\.op) == [.chunk, .lastChunk])
        #expect(chunks.map(\.lastKey) == [Pair("paxos", "3"), Pair("test", "key")])
        #expect(chunks.map(\.lastCommitted) == [4, 4])
    }

    @Test func `recent versions are sent in order, within the limit of keys`() throws {
        let replica = try peon(log: 2...4, options: ["mon_sync_max_payload_keys": "2"])
        let request = try beginCopy(from: replica, after: 1)
        let chunks = try (0..<2).map { _ in try ask(replica, request) }
        #expect(try chunks.map(keys) == [["2", "3"], ["4"]])
        #expect(chunks.map(\.op) == [.chunk, .lastChunk])
    }

    @Test func `a chunk is full once its keys and values have used up its bytes`() throws {
        let store = MemoryStore()
        var transaction = StoreTransaction()
        for key in ["a", "b", "c"] { transaction.put("p", key, ByteBuffer(string: "12")) }
        try store.apply(transaction)
        let cursor = store.makeCursor()
        try cursor.seekToFirst()
        var chunk = SyncChunk(bytes: 14, keys: 100)
        chunk.add(version: StoreKey(StorePrefix.paxos, "1"), ByteBuffer(string: "1234"))
        try chunk.addKeys(from: cursor, in: ["p"], committed: 0)
        #expect(chunk.lastKey == StoreKey("p", "b"))
    }

    @Test func `a copy that needs trimmed versions ends without a repair`() throws {
        let replica = try peon(log: 3...4)
        replica.receive(try beginCopy(from: replica, after: 1), from: 2)
        #expect(replica.takeSent() == ["no_cookie to 2"])
        #expect(!replica.member.sync.serving.serves(requester))
    }

    @Test func `a request that arrives during a read is ignored`() throws {
        let replica = try peon(options: ["mon_sync_max_payload_keys": "1"])
        let request = try beginCopy(from: replica)
        replica.readTime = .milliseconds(10)
        replica.receive(request, from: 2, 2)
        replica.run(.milliseconds(20))
        #expect(replica.takeSent() == ["chunk to 2"])
    }

    @Test func `a copy expires two sync timeouts after its last chunk`() throws {
        let replica = try peon(options: ["mon_sync_max_payload_keys": "1", "mon_sync_timeout": "1"])
        let request = try beginCopy(from: replica)
        replica.run(.seconds(2))
        replica.member.tick()
        #expect(try ask(replica, request).op == .chunk)
        replica.run(.seconds(2))
        replica.member.tick()
        #expect(replica.member.sync.serving.serves(requester))
        replica.run(.milliseconds(1))
        replica.receive(MMonSync(op: .getCookieFull), from: 0)
        #expect(!replica.member.sync.serving.serves(requester))
    }

    @Test(arguments: [false, true])
    func `an unreadable store ends the copy, is reported, and is to be replaced`(hasBegun: Bool) throws {
        let replica = try peon()
        let request = hasBegun ? try beginCopy(from: replica, after: 1) : MMonSync(op: .getCookieFull)
        replica.reader.isBroken = true
        #expect(try ask(replica, request).op == .noCookie)
        #expect(!replica.member.sync.serving.serves(requester))
        #expect(replica.clusterLog == ["mon.b cannot read its store for a peer's copy: bad block"])
        replica.receive(peer: .permit(requestSent: replica.monotonicTime), from: 0)
        #expect(replica.storeChange == .partlyUnreadable)
    }
}
