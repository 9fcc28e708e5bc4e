import CephCluster
import CephEncoding
import CephMessages
import CephPlacement
import Consensus
import ConsensusTypes
import Foundation
import MonitorHarness
import NIOCore
import TestClusters
import TestSupport
import Testing

@testable import CephCommands
@testable import Monitor
@testable import MonitorServices

/// Each kind of client may do exactly what ceph-mon allows it.
@Suite struct ClientRightsTests {
    private let monitor: Monitor
    private let environment: TestEnvironment
    private let rows: [[String]]

    init() throws {
        (monitor, environment) = try TestEnvironment.newCluster(release: .tentacle)
        let text = String(decoding: try Fixtures.data("auth/client-rights.txt"), as: UTF8.self)
        rows = text.split(separator: "\n").filter { !$0.hasPrefix("#") }.map {
            $0.split(separator: "\t", omittingEmptySubsequences: false).map(String.init)
        }
        for pool in ["p", "q"] {
            let made = try monitor.ask("osd pool create", ["pool": .string(pool), "pg_num": .int(1)])
            try #require(made.code == 0, "\(made.status)")
        }
    }

    private func rows(_ kind: String) -> [[String]] { rows.filter { $0[0] == kind } }

    private func session(_ entity: String, _ caps: String, _ number: UInt64) throws -> Session {
        let name = try #require(AuthEntityName(entity))
        let address = try #require(EntityAddress("v1:127.0.0.1:0/0"))
        let session = Session(
            connection: ConnectionID(number), name: EntityName(name.type, 7), authName: name,
            socketAddress: address)
        session.caps = try MonCap(caps)
        session.isAuthenticated = true
        monitor.sessionOpened(session)
        return session
    }

    @Test func `Commands are run or refused by every kind of capability as Ceph does`() throws {
        let commands = try rows("command").map { row in
            let arguments = row[2].dropFirst().dropLast()
            let rest = arguments.isEmpty ? "" : ",\(arguments)"
            return try CommandArguments(json: [#"{"prefix":"\#(row[1])"\#(rest)}"#])
        }
        #expect(commands.count > 80 && rows("client").count > 30)
        for (number, row) in rows("client").enumerated() {
            let client = try session(row[1], row[2], UInt64(100 + number))
            for (command, expected) in zip(commands, row[3]) {
                var isRefused = false
                monitor.execute(command, session: client) { isRefused = $0.code == -13 }
                #expect(
                    isRefused == (expected == "n"),
                    "\(row[1]) '\(row[2])': \(command.prefix) \(command.values)")
            }
            try environment.completeWrites()
        }
    }

    /// Sends the pool operation with which an RBD client creates or removes a snapshot.
    private func operate(_ operation: MPoolOp.Op, pool: Int64, _ client: Session) throws -> Int32 {
        environment.sent = []
        let message = MPoolOp(
            fsid: monitor.monmap.fsid, pool: UInt32(pool), op: operation.rawValue, snapID: 1, name: "")
        monitor.receive(MessageEnvelope(message), on: client.connection)
        try environment.advance(by: .seconds(2))
        let answers = environment.sent.compactMap { $0.message.body as? MPoolOpReply }
        return Int32(bitPattern: try #require(answers.first).replyCode)
    }

    @Test func `A client that may write to a pool may take snapshots in it, as with Ceph`() throws {
        let pools = try ["p", "q"].map { try #require(monitor.osdMap.pool(named: $0)) }
        #expect(rows("snaps").count > 30)
        for (number, row) in rows("snaps").enumerated() {
            let caps = ["mon", row[1]] + (row[2].isEmpty ? [] : ["osd", row[2]])
            let entity = "client.snaps\(number)"
            let made = try monitor.ask(
                "auth get-or-create", ["entity": .string(entity), "caps": .strings(caps)])
            try #require(made.code == 0, "\(made.status)")
            let client = try session(entity, row[1], UInt64(300 + number))
            var answers = ""
            for pool in pools {
                for operation in [MPoolOp.Op.createUnmanagedSnap, .deleteUnmanagedSnap] {
                    answers += try operate(operation, pool: pool, client) == -1 ? "n" : "y"
                }
            }
            #expect(answers == row[3], "mon '\(row[1])' osd '\(row[2])'")
        }
    }

    @Test(arguments: ["allow r", "allow service osd x"])
    func `A beacon from a sender without MDS capabilities is ignored`(_ caps: String) throws {
        let cluster = try FileSystemCluster()
        let server = try cluster.server(11, caps: caps)
        try cluster.beacon(server, .boot)
        #expect(
            cluster.map.roles.isEmpty
                && !cluster.environment.sent.contains { $0.connection == server.connection })
    }
}
