import CephCluster
import CephEncoding
import CephMessages
import Consensus
import ConsensusTypes
import MonitorHarness
import MonitorStore
import NIOCore
import Testing

@testable import CephCommands
@testable import Monitor
@testable import MonitorServices

@Suite struct RequestMarkTests {
    private func value(_ marks: RequestMark...) -> StoreTransaction {
        var transaction = StoreTransaction()
        transaction.put("osdmap", 5, ByteBuffer(string: "map"))
        RequestMark.append(marks, to: &transaction)
        return transaction
    }

    @Test func `a committed value carries the replies for one monitor's clients`() throws {
        let answer = CommandReply(status: "created", text: "17\n")
        let change = value(
            RequestMark(monitor: "a.b", number: 1, reply: answer),
            RequestMark(monitor: "c", number: 2, reply: nil),
            RequestMark(monitor: "a.b", number: .max, reply: CommandReply()))
        let read = try CephDecoder.decode(StoreTransaction.self, from: CephEncoder.encode(change))
        let marks = RequestMark.all(of: "a.b", in: read)
        #expect(marks.map(\.number) == [1, .max])
        #expect(marks.map(\.reply) == [answer, nil])
        #expect(RequestMark.all(of: "c", in: read).map(\.number) == [2])
        #expect(RequestMark.all(of: "b", in: read).isEmpty)
    }

    @Test func `marks are not kept in the store`() throws {
        let change = value(RequestMark(monitor: "a", number: 1, reply: CommandReply(status: "done")))
        let store = MemoryStore()
        try store.apply(change)
        #expect(store.value(of: StoreKey("mon_forward", "a.1")) == nil)
        #expect(store.value(of: StoreKey("osdmap", "5")) != nil)
    }

    @Test func `a value without its marks has all other changes, in their order`() {
        var change = value(RequestMark(monitor: "a", number: 1, reply: CommandReply(status: "done")))
        change.erase("osdmap", "4")
        change.compact("osdmap", from: "3", to: "5")
        var expected = value()
        expected.erase("osdmap", "4")
        expected.compact("osdmap", from: "3", to: "5")
        #expect(RequestMark.removing(from: change).operations == expected.operations)
        #expect(RequestMark.removing(from: expected) == expected)
    }

    @Test func `an oversized or corrupt reply is dropped, and the request still counts as executed`() throws {
        let long = CommandReply(text: String(repeating: "x", count: 70_000))
        #expect(
            RequestMark.all(of: "a", in: value(RequestMark(monitor: "a", number: 1, reply: long))).map(
                \.reply)
                == [nil])
        var damaged = StoreTransaction()
        damaged.put("mon_forward", "a.1", ByteBuffer(bytes: [255, 255, 255, 255, 1]))
        damaged.erase("mon_forward", "a.1")
        damaged.erase("mon_forward", "a.2")
        damaged.erase("mon_forward", "a.x")
        damaged.erase("mon_forward", "a")
        #expect(RequestMark.all(of: "a", in: damaged).map(\.number) == [1, 2])
    }

    @Test func `a leader omits its reply only if the value contains it and the peon can read it`() {
        func isLeft(_ number: UInt64, _ answer: CommandReply?) -> Bool {
            let session = Session(connection: ConnectionID(9), name: EntityName(.client, 9))
            let request = Request(MessageEnvelope(MMonCommand()), session: session, received: .zero)
            _ = value(RequestMark(monitor: "a", number: number, reply: answer, request: request))
            return request.hasReplyInValue
        }
        let (ours, done) = (MonitorProgram.readByPeonBit | 7, CommandReply(status: "done"))
        #expect(isLeft(ours, done))
        // The request ids of ceph-mon, and the largest initial id of earlier swift-ceph-mon versions.
        #expect(!isLeft(7, done) && !isLeft(UInt64(UInt32.max) << 24, done))
        #expect(!isLeft(ours, nil) && !isLeft(ours, CommandReply()))
        #expect(!isLeft(ours, CommandReply(code: -22, status: "done in part")))
        #expect(!isLeft(ours, CommandReply(text: String(repeating: "x", count: 70_000))))
    }

    @Test func `a proposal that changes nothing keeps no marks for the next one`() throws {
        final class Idle: ServiceState, PaxosService {
            static var commands: [Command<Idle>] { [] }
            func updateFromPaxos() {}
            func forgetState() {}
            func createInitial() {}
            func createPending() {}
            func encodePending(into transaction: inout StoreTransaction) {}
            func read(_ proposal: StoreTransaction) {}
            func shouldStashFull() -> Bool { false }
        }
        let (first, environment) = try TestEnvironment.newCluster()
        let monitor = Monitor(name: "a", monmap: first.monmap, environment: environment) {
            [Idle(context: $0, name: "idle")]
        }
        monitor.member.leadOffline()
        let service = try #require(monitor.services.all.last)
        (service.lastCommitted, service.hasPending) = (1, true)
        service.marks = [RequestMark(monitor: "b", number: 1, reply: CommandReply(status: "done"))]
        service.proposeNow()
        #expect(service.marks.isEmpty)
    }

    @Test func `a duplicate forward is detected, and old ones are forgotten`() {
        var seen = ForwardsSeen()
        let first = [(1, "a"), (1, "b"), (1, "a")].map { seen.insert($0.0, from: $0.1) }
        #expect(first == [true, true, false])
        let others = (2...10_000).map { seen.insert(UInt64($0), from: "a") }
        #expect(!others.contains(false))
        let last = [1, 9_999].map { seen.insert($0, from: "a") }
        #expect(last == [true, false])
    }

    @Test func `a request whose reply was lost with the leader may be retried, and a command gets a reply`()
        throws
    {
        let (monitor, _) = try TestEnvironment.newCluster()
        func hasReply(_ message: any CephMessage) -> Bool {
            let name = EntityName(.client, 9)
            let session = Session(
                connection: ConnectionID(9), name: name, authName: AuthEntityName(.client, "admin"))
            let request = Request(
                MessageEnvelope(message, tid: 1, source: name), session: session, received: .zero)
            request.number = 7
            request.committedMark = RequestMark(monitor: "a", number: 7, reply: nil)
            return monitor.forwarder.answerIfApplied(request)
        }
        let fsid = monitor.monmap.fsid
        #expect(hasReply(MMonCommand(fsid: fsid, command: [#"{"prefix":"osd set"}"#])))
        let snapshot = MPoolOp.Op.createUnmanagedSnap.rawValue
        #expect(!hasReply(MPoolOp(fsid: fsid, pool: 1, op: snapshot, snapID: 0, name: "")))
        #expect(!hasReply(MRemoveSnaps(snaps: [:])))
    }
}
