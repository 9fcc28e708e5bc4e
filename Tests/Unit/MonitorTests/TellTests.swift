import CephCluster
import CephCommon
import CephEncoding
import CephMessages
import Consensus
import ConsensusTypes
import MonitorHarness
import NIOCore
import TestClusters
import Testing

@testable import CephCommands
@testable import Monitor
@testable import MonitorServices

/// Tests commands for a single daemon (`ceph tell mon.a`), and its tracking of requests (`ops`).
@Suite struct TellTests {
    private func client(_ caps: String, _ number: UInt64, on monitor: Monitor) throws -> Session {
        let session = Session(connection: ConnectionID(number), name: EntityName(.client, Int64(number)))
        session.caps = try MonCap(caps)
        session.isAuthenticated = true
        monitor.sessionOpened(session)
        return session
    }

    private func tell(
        _ command: String, _ session: Session, _ monitor: Monitor, fsid: CephUUID? = nil
    ) throws -> MCommandReply {
        let environment = try #require(monitor.environment as? TestEnvironment)
        environment.sent = []
        let message = MCommand(fsid: fsid ?? monitor.monmap.fsid, command: [command])
        monitor.receive(MessageEnvelope(message, tid: 7), on: session.connection)
        let answer = try #require(environment.sent.last)
        #expect(answer.message.tid == 7)
        #expect(answer.connection == session.connection)
        return try #require(answer.message.body as? MCommandReply)
    }

    @Test func `Only a client with full capabilities may send tell commands`() throws {
        let (monitor, _) = try TestEnvironment.newCluster()
        monitor.onTell = { arguments, _, done in done(CommandReply(status: "done", text: arguments.prefix)) }
        let admin = try client("allow *", 11, on: monitor)
        let reply = try tell(#"{"prefix": "config show"}"#, admin, monitor)
        #expect(reply.result == 0)
        #expect(reply.resultString == "done")
        #expect(String(buffer: reply.data) == "config show")
        #expect(try tell("{", admin, monitor).resultString == "unparseable JSON {")
        #expect(try tell(#"{"prefix": "scrub"}"#, admin, monitor).result == -95)
        let other = try tell(#"{"prefix": "ops"}"#, admin, monitor, fsid: CephUUID(high: 1, low: 2))
        #expect(other.result == -13)
        #expect(other.resultString == "wrong fsid")
        for caps in ["allow r", "allow rw", "profile osd"] {
            let refused = try tell(#"{"prefix": "ops"}"#, try client(caps, 12, on: monitor), monitor)
            #expect(refused.result == -13)
            #expect(refused.resultString == "insufficient caps")
        }
    }

    @Test func `Tell commands are not accepted as cluster commands`() throws {
        let (monitor, environment) = try TestEnvironment.newCluster()
        let admin = try client("allow *", 11, on: monitor)
        for prefix in ["mon_status", "quorum exit", "sync_force", "ops", "injectargs", "heap"] {
            environment.sent = []
            let command = MMonCommand(fsid: monitor.monmap.fsid, command: [#"{"prefix": "\#(prefix)"}"#])
            monitor.receive(MessageEnvelope(command, tid: 3), on: admin.connection)
            let ack = try #require(environment.sent.last?.message.body as? MMonCommandAck)
            #expect(ack.result == -22)
            #expect(ack.resultString == "unrecognized command")
        }
        #expect(monitor.isLeader)
    }

    @Test func `A request is in flight until its reply, and then moves to the history`() throws {
        let (monitor, environment) = try TestEnvironment.newCluster()
        let admin = try client("allow *", 11, on: monitor)
        #expect(monitor.operations.count == 0)
        let command = MMonCommand(
            fsid: monitor.monmap.fsid, command: [#"{"prefix": "config-key set", "key": "k", "val": "v"}"#])
        environment.holdsWrites = true
        monitor.receive(MessageEnvelope(command, tid: 3), on: admin.connection)
        environment.monotonicTime += .seconds(12)
        #expect(monitor.operations.count == 1)
        var formatter = CephFormatter(.json)
        formatter.object("ops") { monitor.dumpOperations(to: &$0) }
        #expect(formatter.text.contains("config-key set"))
        #expect(formatter.text.contains("\"age\":12"))
        #expect(formatter.text.hasSuffix("\"num_ops\":1}"))
        environment.holdsWrites = false
        try environment.advance(by: .seconds(2))
        #expect(monitor.operations.count == 0)
        var slow = CephFormatter(.json)
        slow.object("slow") { monitor.operations.dumpSlow(to: &$0) }
        #expect(slow.text.contains("config-key set"))
    }

    /// Every completed request is recorded, so the record must be small.
    @Test func `The history keeps only the name and length of a large command`() throws {
        let (monitor, _) = try TestEnvironment.newCluster()
        let admin = try client("allow *", 11, on: monitor)
        let text = #"{"prefix": "fsid", "more": "\#(String(repeating: "x", count: 100_000))"}"#
        let command = MMonCommand(fsid: monitor.monmap.fsid, command: [text])
        monitor.receive(MessageEnvelope(command, tid: 3), on: admin.connection, size: 100_100)
        var recent = CephFormatter(.json)
        recent.object("recent") { monitor.operations.dumpRecent(to: &$0) }
        #expect(recent.text.contains("mon_command(fsid … of 100100 bytes)"))
    }

    @Test func `The options limit the size of the history`() throws {
        let (monitor, _) = try TestEnvironment.newCluster()
        let admin = try client("allow *", 11, on: monitor)
        func remembered() -> Int {
            var recent = CephFormatter(.json)
            recent.object("recent") { monitor.operations.dumpRecent(to: &$0) }
            return recent.text.matches(of: /initiated_at/).count
        }
        for tid in 1...30 {
            let command = MMonCommand(fsid: monitor.monmap.fsid, command: [#"{"prefix": "fsid"}"#])
            monitor.receive(MessageEnvelope(command, tid: UInt64(tid)), on: admin.connection)
        }
        #expect(remembered() == 20)
        try monitor.changeOptions { try $0.set("mon_op_history_size", to: "3", at: .override) }
        #expect(remembered() == 3)
        try monitor.changeOptions { try $0.set("mon_enable_op_tracker", to: "false", at: .override) }
        #expect(remembered() == 0)
    }
}
