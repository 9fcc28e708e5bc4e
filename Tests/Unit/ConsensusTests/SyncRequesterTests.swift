import CephCluster
import CephCommon
import CephEncoding
import CephMessages
import ConsensusTypes
import NIOCore
import StoreModel
import Testing

@testable import Consensus

/// How mon.c, whose log holds the versions 1 to 3, copies from mon.a.
@Suite struct SyncRequesterTests {
    private let provider = ScriptedReplica.addresses(0)
    private let probes = ["probe to 0", "probe to 1"]

    /// A member that has received cookie 7, for a copy that begins at version 8 if it is a full one.
    private func syncing(full: Bool, options: [String: String] = [:]) throws -> ScriptedReplica {
        let replica = try ScriptedReplica("c", options: options)
        replica.start()
        replica.member.sync.start(from: provider, full: full)
        replica.run()
        replica.receive(MMonSync(op: .cookie, cookie: 7, lastCommitted: full ? 8 : 3), from: 0)
        replica.takeSent()
        return replica
    }

    private func chunk(_ op: MMonSync.Op, versions: ClosedRange<UInt64>) -> MMonSync {
        var transaction = StoreTransaction()
        for version in versions {
            transaction.put(StorePrefix.paxos, version, ScriptedReplica.value("\(version)"))
        }
        return MMonSync(
            op: op, cookie: 7, lastCommitted: versions.upperBound, chunk: CephEncoder.encode(transaction))
    }

    @Test(arguments: [StoreKey.inSync, .forceSync])
    func `an interrupted or forced sync erases the store at startup, except the proposal numbers`(
        marker: StoreKey
    ) throws {
        let replica = try ScriptedReplica("c") {
            for key in [marker, .lastPN, .acceptedPN] { $0.put(key, version: 102) }
        }
        replica.start()
        #expect(try replica.memory.keys(of: StorePrefix.paxos) == ["accepted_pn", "last_pn"])
        #expect(replica.value == nil)
        #expect(replica.memory.value(of: .monMapBeforeSync) == replica.member.encodedMonMap)
        #expect(replica.writes.map(\.isSynced) == [true])
        #expect(replica.member.state == .probing)
    }

    @Test func `a full sync marks and erases the store, and its last write removes the marks`() throws {
        let replica = try syncing(full: true)
        #expect(replica.value == nil)
        #expect(replica.paxos.lastCommitted == 0)
        #expect(try replica.memory.keys(of: StorePrefix.sync).count == 3)
        #expect(replica.lines.last == "sync: copying the store of mon.a")
        #expect(replica.member.prober.fault(of: "c") == .syncing)
        replica.receive(chunk(.lastChunk, versions: 8...9), from: 0)
        #expect(replica.value == "9")
        #expect(replica.paxos.lastCommitted == 9)
        #expect(try replica.memory.keys(of: StorePrefix.sync) == [])
        #expect(replica.writes.map(\.isSynced) == [true, true, true])
        #expect(replica.takeSent() == probes)
    }

    @Test func `a full sync applies no value that the snapshot includes`() throws {
        let replica = try syncing(full: true)
        replica.receive(chunk(.lastChunk, versions: 7...8), from: 0)
        #expect(replica.paxos.lastCommitted == 8)
        #expect(replica.value == nil)
    }

    @Test func `a chunk cannot lower a proposal number or write outside the synced prefixes`() throws {
        let replica = try syncing(full: true)
        var (own, sent) = (StoreTransaction(), StoreTransaction())
        for key in [StoreKey.lastPN, .acceptedPN] { own.put(key, version: 300) }
        try replica.memory.apply(own)
        let keys = [StoreKey.lastPN, .acceptedPN, .joined]
        for (key, number) in zip(keys, [200, 400, 1] as [UInt64]) { sent.put(key, version: number) }
        replica.receive(MMonSync(op: .chunk, cookie: 7, chunk: CephEncoder.encode(sent)), from: 0)
        #expect(try keys.map { try replica.memory.version($0) } == [300, 400, nil])
    }

    @Test func `a sync of recent versions commits each chunk, and ends with an empty one`() throws {
        let replica = try syncing(full: false)
        replica.receive(chunk(.chunk, versions: 4...4), from: 0)
        #expect(replica.value == "4")
        #expect(replica.paxos.lastCommitted == 4)
        #expect(replica.takeSent() == ["catchingUp to 0", "catchingUp to 1", "get_chunk to 0"])
        replica.receive(MMonSync(op: .lastChunk, cookie: 7, lastCommitted: 4), from: 0)
        #expect(replica.takeSent() == probes)
        #expect(replica.events.count { $0 == "storeSynced" } == 1)
        #expect(replica.lines.filter { $0.contains("sync") } == [])
    }

    @Test func `a sync of recent versions does not apply the last committed value again`() throws {
        let replica = try syncing(full: false)
        try replica.memory.apply(ScriptedReplica.change("untouched"))
        replica.receive(MMonSync(op: .lastChunk, cookie: 7, lastCommitted: 3), from: 0)
        #expect(replica.value == "untouched")
    }

    @Test func `a service's key is copied even if it is named like a proposal number`() throws {
        let replica = try syncing(full: true)
        var sent = StoreTransaction()
        sent.put("test", "accepted_pn", ByteBuffer(string: "x"))
        replica.receive(MMonSync(op: .chunk, cookie: 7, chunk: CephEncoder.encode(sent)), from: 0)
        #expect(try replica.memory.keys(of: "test") == ["accepted_pn"])
    }

    @Test func `the services read the versions of an abandoned sync once`() throws {
        let replica = try syncing(full: false)
        replica.receive(chunk(.chunk, versions: 4...5), from: 0)
        for _ in 0..<2 { replica.member.bootstrap() }
        #expect(replica.events.count { $0 == "storeSynced" } == 1)
    }

    @Test func `a member stays shut down if the versions of an abandoned sync are unreadable`() throws {
        let replica = try syncing(full: false)
        replica.receive(chunk(.chunk, versions: 4...5), from: 0)
        replica.reader.isBroken = true
        replica.member.bootstrap()
        #expect(replica.member.state == .shutdown)
    }

    @Test(arguments: [false, true], [false, true])
    func `a copy with a missing or empty version is given up`(full: Bool, isEmpty: Bool) throws {
        let replica = try syncing(full: full)
        let version: UInt64 = full ? 9 : 4
        var sent = StoreTransaction()
        if isEmpty { sent.put(StorePrefix.paxos, version, ByteBuffer()) }
        replica.receive(
            MMonSync(op: .lastChunk, cookie: 7, lastCommitted: version, chunk: CephEncoder.encode(sent)),
            from: 0)
        #expect(replica.takeSent() == probes)
        #expect(replica.lines.contains { $0.contains("the provider did not send paxos/\(version)") })
        #expect(try replica.member.sync.isIncomplete() == full)
    }

    @Test(arguments: [false, true]) func `a store that fails during a sync stops the member`(full: Bool)
        throws
    {
        let replica = try syncing(full: false)
        replica.writeTime = .milliseconds(10)
        if full {
            replica.member.bootstrap()
            replica.member.sync.start(from: provider, full: true)
        } else {
            replica.receive(chunk(.chunk, versions: 4...4), from: 0)
        }
        replica.takeSent()
        replica.reader.isBroken = true
        replica.run(.milliseconds(10))
        #expect(replica.failures == ["bad block"])
        #expect(replica.takeSent() == [])
    }

    @Test func `a running sync ignores other peers, other cookies and a second start`() throws {
        let replica = try syncing(full: false)
        replica.member.sync.start(from: ScriptedReplica.addresses(1), full: true)
        for op in [MMonSync.Op.cookie, .chunk, .lastChunk] {
            replica.receive(MMonSync(op: op, cookie: 8), from: 0)
            replica.receive(MMonSync(op: op, cookie: 7), from: 1)
        }
        replica.receive(MMonSync(op: .noCookie), from: 1)
        #expect(replica.takeSent() == [])
        #expect(replica.member.sync.isCopying(from: provider))
    }

    @Test func `the cookie and each chunk restart the timeout`() throws {
        let replica = try ScriptedReplica("c", options: ["mon_sync_timeout": "3"])
        replica.start()
        replica.member.sync.start(from: provider, full: false)
        for message in [MMonSync(op: .cookie, cookie: 7), chunk(.chunk, versions: 4...4)] {
            replica.run(.seconds(2))
            replica.receive(message, from: 0)
        }
        replica.run(.milliseconds(2999))
        #expect(replica.member.state == .synchronizing)
        replica.run(.milliseconds(1))
        #expect(replica.member.state == .probing)
        replica.member.sync.start(from: provider, full: false)
        replica.run(.seconds(3))
        #expect(replica.member.state == .probing)
    }

    @Test func `a provider that has given up is avoided for two probe timeouts`() throws {
        let replica = try syncing(full: false)
        let sync = replica.member.sync
        #expect(!sync.isRetrying)
        replica.receive(MMonSync(op: .noCookie), from: 0)
        replica.run(.milliseconds(3999))
        sync.start(from: provider, full: false)
        #expect(replica.member.state == .probing)
        replica.run(.milliseconds(1))
        sync.start(from: provider, full: false)
        #expect(sync.isCopying(from: provider))
        #expect(sync.isRetrying)
    }

    @Test(arguments: [false, true])
    func `a second sync asks for slower rounds, unless the member is away for its disk`(isAway: Bool) throws {
        let replica = try ScriptedReplica("c")
        replica.start()
        if isAway { try replica.stepAside() }
        replica.member.sync.start(from: provider, full: false)
        #expect(replica.takeSent() == ["get_cookie_recent to 0"])
        replica.member.bootstrap()
        replica.member.sync.start(from: provider, full: false)
        replica.receive(MMonSync(op: .cookie, cookie: 7), from: 0)
        replica.receive(chunk(.lastChunk, versions: 4...4), from: 0)
        #expect(replica.takeSent().count { $0 == "catchingUp to 0" } == (isAway ? 0 : 2))
    }

    @Test func `a member may lag by half the log for one probe timeout after a sync`() throws {
        let replica = try syncing(full: false, options: ["paxos_min": "100", "paxos_max_join_drift": "10"])
        replica.receive(chunk(.lastChunk, versions: 4...4), from: 0)
        replica.run(.milliseconds(1999))
        #expect(replica.member.sync.joinDrift == 50)
        replica.run(.milliseconds(1))
        #expect(replica.member.sync.joinDrift == 10)
    }

    @Test func `the status of a sync shows its provider, cookie and rate, or ten seconds of silence`() throws
    {
        let replica = try syncing(full: true)
        func status() -> String {
            var formatter = CephFormatter(.json)
            formatter.object("status") { replica.member.dumpSync(to: &$0) }
            return formatter.text
        }
        let message = chunk(.chunk, versions: 8...8)
        replica.receive(message, from: 0)
        replica.run(.seconds(9))
        let bytes = UInt64(message.chunk.readableBytes)
        let progress = "\(CephUnits.bytes(bytes)) from mon.a in 9 s, \(CephUnits.bytes(bytes / 9))/s"
        #expect(status().contains(#""sync_cookie":7,"sync_start_version":8,"progress":"\#(progress)""#))
        replica.run(.seconds(1))
        #expect(status().contains("but nothing for 10 s"))
        replica.member.bootstrap()
        replica.lines = []
        replica.member.tick()
        #expect(status() == "{}")
        #expect(replica.lines == [])
    }

    @Test func `the diagnosis has the time, the release and the duration of a sync`() throws {
        let replica = try ScriptedReplica()
        replica.diskActivity.latestSync = .milliseconds(250)
        var formatter = CephFormatter(.json)
        formatter.object("status") { replica.member.dumpDiagnosis(to: &$0) }
        #expect(formatter.text.contains(#""time":"2023-11-1"#))
        #expect(formatter.text.contains(#""release":"\#(CephRelease.newest.name)","sync_seconds":0.25"#))
    }
}
