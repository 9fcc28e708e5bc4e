import CephCluster
import CephEncoding
import CephMessages
import Consensus
import ConsensusTypes
import MonitorHarness
import NIOCore
import StoreModel
import TestClusters
import Testing

@testable import CephCommands
@testable import Monitor
@testable import MonitorServices

/// Message access depends only on the key with which the sender authenticated.
@Suite struct AccessTests {
    private let monitor: Monitor
    private let environment: TestEnvironment

    init() throws { (monitor, environment) = try TestEnvironment.newCluster() }

    private func session(
        _ name: EntityName, _ caps: String, addresses: EntityAddressVector = EntityAddressVector(),
        isProven: Bool = true
    ) throws -> Session {
        let session = Session(
            connection: ConnectionID(UInt64(monitor.sessions.count) + 1), name: name,
            authName: AuthEntityName(name.type, "x"), addresses: addresses)
        session.caps = caps.isEmpty ? MonCap() : try MonCap(caps)
        session.isAuthenticated = isProven
        monitor.sessionOpened(session)
        return session
    }

    private func member() throws -> Session {
        try session(
            EntityName(.mon, 0), "allow *",
            addresses: monitor.monmap.monitors["a"]?.publicAddresses ?? .init())
    }

    /// The messages that a session may send.
    private func allowed(_ session: Session) -> Set<String> {
        Set(
            MessageCatalog.all.filter { MessageDispatcher(monitor: monitor).maySend($0, session) }.map {
                "\($0)"
            })
    }

    private static let ofStrangers: Set = ["MAuth", "MPing"]
    /// The messages allowed with any key. Commands and subscriptions are then checked individually.
    private static let ofAll = ofStrangers.union([
        "MMonGetMap", "MGetConfig", "MMonSubscribe", "MMonCommand", "MCommand", "MPoolOp", "MRemoveSnaps",
    ])
    private static let ofReaders = ofAll.union([
        "MMonGetVersion", "MMonGetOSDMap", "MStatfs", "MGetPoolStats", "MNVMeofGwBeacon",
    ])
    private static let ofOSDs = ofAll.union([
        "MMonGetVersion", "MMonGetOSDMap", "MStatfs", "MGetPoolStats", "MLog", "MMonGetPurgedSnaps",
        "MPGStats",
        "MOSDBoot", "MOSDPGReadyToMerge", "MOSDAlive", "MOSDPGTemp", "MOSDMarkMeDown", "MOSDBeacon",
        "MOSDMarkMeDead", "MOSDPGCreated", "MOSDFull", "MOSDFailure",
    ])

    @Test func `A key determines which messages its owner may send`() throws {
        #expect(allowed(try session(EntityName(.client, 1), "allow *", isProven: false)) == Self.ofStrangers)
        #expect(allowed(try session(EntityName(.mon, 1), "allow *", isProven: false)) == Self.ofStrangers)
        #expect(allowed(try session(EntityName(.client, 1), "")) == Self.ofAll)
        #expect(allowed(try session(EntityName(.client, 1), "allow r")) == Self.ofReaders)
        #expect(allowed(try session(EntityName(.client, 1), "profile rbd")) == Self.ofReaders)
        #expect(allowed(try session(EntityName(.client, 1), "allow *")) == Self.ofReaders.union(["MLog"]))
        #expect(allowed(try session(EntityName(.osd, 1), "allow profile osd")) == Self.ofOSDs)
        // A client with all capabilities is still not an OSD, and an OSD with only client capabilities may
        // send no reports.
        #expect(
            allowed(try session(EntityName(.osd, 1), "allow r")).isSubset(
                of: Self.ofReaders.union(["MMonGetPurgedSnaps"])))
        let mds = allowed(try session(EntityName(.mds, 1), "allow profile mds"))
        #expect(mds.contains("MMDSBeacon") && !mds.contains("MOSDBoot") && !mds.contains("MMgrBeacon"))
        let mgr = allowed(try session(EntityName(.mgr, 1), "allow profile mgr"))
        #expect(mgr.contains("MMonMgrReport") && mgr.contains("MMgrBeacon") && !mgr.contains("MMDSBeacon"))
    }

    @Test func `A monitor outside the monmap may only probe, sync and join`() throws {
        let members: Set = [
            "MForward", "MRoute", "MMonScrub", "MMonPaxos", "MMonElection", "MMonPing", "MTimeCheck2",
            "MMonHealthChecks", "MMonGlobalID", "MLogAck", "MMonUsedPendingKeys",
        ]
        let inside = allowed(try member())
        #expect(inside.isSuperset(of: members.union(["MMonProbe", "MMonSync", "MMonJoin"])))
        let outside = allowed(try session(EntityName(.mon, -1), "allow *"))
        #expect(outside.isSuperset(of: ["MMonProbe", "MMonSync", "MMonJoin"]))
        #expect(outside.isDisjoint(with: members))
    }

    @Test func `An administrator who claims to be a monitor is ignored`() throws {
        let admin = try session(EntityName(.client, 4100), "allow *")
        let before = try environment.memory.keys(of: "monmap")
        environment.sent = []
        let join = MMonJoin(
            fsid: monitor.monmap.fsid, name: "evil",
            addresses: EntityAddressVector("[v2:127.0.0.1:9999/0]") ?? EntityAddressVector())
        let command = MMonCommand(
            fsid: monitor.monmap.fsid, command: [#"{"prefix": "auth ls"}"#])
        let forward = MForward(
            tid: 1, clientCaps: .allowAll, entityName: AuthEntityName(.client, "admin"),
            message: EmbeddedMessage(MessageEnvelope(command)))
        for message: any CephMessage in [join, MMonSync(op: .getCookieFull), forward] {
            // The sender controls the header's source field.
            monitor.receive(MessageEnvelope(message, source: EntityName(.mon, 0)), on: admin.connection)
        }
        try environment.advance(by: .seconds(5))
        #expect(environment.sent.isEmpty)
        #expect(try environment.memory.keys(of: "monmap") == before)
    }

    @Test func `A forwarded message is checked against its sender's capabilities, not the peon's`() throws {
        let peon = try member()
        var number: UInt64 = 0
        func forward(_ message: any CephMessage, _ caps: String, as kind: EntityType) throws -> [MRoute] {
            environment.sent = []
            number += 1
            let forward = MForward(
                tid: number, clientType: kind, clientCaps: try MonCap(caps),
                entityName: AuthEntityName(kind, "x"),
                message: EmbeddedMessage(MessageEnvelope(message)))
            monitor.receive(MessageEnvelope(forward), on: peon.connection)
            try environment.advance(by: .seconds(5))
            return environment.sent.compactMap { $0.message.body as? MRoute }
        }
        let command = MMonCommand(
            fsid: monitor.monmap.fsid,
            command: [#"{"prefix": "config-key set", "key": "a", "val": "b"}"#])
        func result(_ routes: [MRoute]) -> Int32? {
            (routes.first?.message?.message.body as? MMonCommandAck)?.result
        }
        #expect(result(try forward(command, "allow r", as: .client)) == -13)
        #expect(result(try forward(command, "allow *", as: .client)) == 0)
        #expect(try forward(MMonSync(op: .getCookieFull), "allow *", as: .mon).isEmpty)
        let join = MMonJoin(fsid: monitor.monmap.fsid, name: "evil", addresses: EntityAddressVector())
        #expect(try forward(join, "allow *", as: .mon).isEmpty)
        #expect(monitor.monmap.count == 1)
    }
}
