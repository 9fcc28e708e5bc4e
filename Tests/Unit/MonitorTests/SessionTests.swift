import CephAuth
import CephCluster
import CephEncoding
import CephMessages
import CephPlacement
import ConsensusTypes
import MonitorHarness
import MonitorStore
import NIOCore
import TestClusters
import Testing

@testable import CephCommands
@testable import Consensus
@testable import Monitor
@testable import MonitorServices

/// Tests what a session may do and receive, and what happens to it when its key changes.
@Suite struct SessionTests {
    private let monitor: Monitor
    private let environment: TestEnvironment

    init() throws { (monitor, environment) = try TestEnvironment.newCluster() }

    /// Opens a session for a client that authenticated with one of the cluster's keys.
    private func client(_ id: String, caps: String, number: UInt64 = 7) throws -> Session {
        let list = CommandValue.strings(["mon", caps])
        let made = try monitor.ask("auth get-or-create", ["entity": .string("client.\(id)"), "caps": list])
        #expect(made.code == 0, "\(made.status)")
        let session = Session(connection: ConnectionID(number), name: EntityName(.client, -1))
        #expect(session.accept(try result(id)))
        monitor.sessionOpened(session)
        return session
    }

    private func result(_ id: String) throws -> AuthResult {
        let name = AuthEntityName(.client, id)
        let auth = try #require(monitor.services.auth.auth(of: name))
        return AuthResult(
            entityName: name, globalID: 4100, sessionKey: auth.key,
            capabilities: auth.caps["mon"] ?? ByteBuffer(),
            provenKey: auth.key)
    }

    private func subscribe(_ session: Session, _ names: String...) throws {
        var message = MMonSubscribe()
        for name in names { message.what[name] = MMonSubscribe.Item(start: 0) }
        monitor.receive(MessageEnvelope(message), on: session.connection)
        try environment.completeWrites()
    }

    private func told(_ session: Session) -> [MessageType] {
        environment.sent.filter { $0.connection == session.connection }.map(\.message.body.messageType)
    }

    @Test func `A removed key ends its open sessions`() throws {
        let session = try client("gone", caps: "allow *")
        let other = try client("here", caps: "allow *", number: 8)
        try subscribe(session, "osdmap", "config")
        #expect(try monitor.ask("auth rm", ["entity": .string("client.gone")]).code == 0)
        #expect(!session.isAuthenticated && !session.isCapable("mon", .read) && session.subscriptions.isEmpty)
        #expect(environment.closed.isEmpty)
        try environment.advance(by: .seconds(2))
        #expect(environment.closed == [session.connection])
        #expect(monitor.sessions[session.connection] == nil && monitor.sessions[other.connection] === other)
        #expect(other.isAuthenticated)
    }

    @Test func `A session that opens with a key that was replaced meanwhile ends too`() throws {
        let first = try client("one", caps: "allow *")
        let old = try result("one")
        #expect(try monitor.ask("auth rm", ["entity": .string("client.one")]).code == 0)
        let second = try client("one", caps: "allow *", number: 8)
        #expect(!first.isAuthenticated && second.isAuthenticated)
        let late = Session(connection: ConnectionID(9), name: EntityName(.client, -1))
        #expect(late.accept(old))
        monitor.sessionOpened(late)
        #expect(!late.isAuthenticated && !late.isCapable("mon", .read))
    }

    @Test func `Changed capabilities apply to open sessions`() throws {
        let session = try client("less", caps: "allow *")
        try subscribe(session, "osdmap", "monmap", "log-info")
        #expect(session.isCapable("osd", .write))
        func set(_ caps: String) throws {
            let list = CommandValue.strings(["mon", caps])
            #expect(try monitor.ask("auth caps", ["entity": .string("client.less"), "caps": list]).code == 0)
        }
        try set("allow r")
        #expect(!session.isCapable("osd", .write) && session.isCapable("osd", .read))
        #expect(session.subscriptions.keys.sorted() == ["log-info", "monmap", "osdmap"])
        try set("allow service osd r")
        #expect(session.subscriptions.keys.sorted() == ["monmap"])
    }

    @Test func `A client without mon read access receives only the monmap and its options`() throws {
        let names = [
            "config", "fsmap", "log-info", "mdsmap", "mgrdigest", "mgrmap", "monmap", "osdmap", "servicemap",
        ]
        let session = try client("low", caps: "allow service osd r")
        for name in names + ["nonsense"] { try subscribe(session, name) }
        #expect(Set(told(session)).isSubset(of: [.monMap, .config]))
        #expect(session.subscriptions.keys.sorted() == ["config", "monmap"])
        let reader = try client("reader", caps: "allow r", number: 8)
        for name in names + ["nonsense"] { try subscribe(reader, name) }
        #expect(reader.subscriptions.keys.sorted() == names)
    }

    @Test func `An OSD that got a later map first is sent the missing ones on request`() throws {
        let session = try client("osd", caps: "allow *")
        func epochs(from start: UInt64) throws -> [UInt32] {
            let before = environment.sent.count
            var message = MMonSubscribe()
            message.what["osdmap"] = MMonSubscribe.Item(start: start, flags: MMonSubscribe.Item.oneTime)
            monitor.receive(MessageEnvelope(message), on: session.connection)
            return environment.sent.dropFirst(before)
                .compactMap { $0.message.body as? MOSDMap }.flatMap { Array($0.incrementalMaps.keys) }
        }
        for key in ["noout", "noin", "noup"] { _ = try monitor.ask("osd set", ["key": .string(key)]) }
        let newest = monitor.services.osdMaps.committed.epoch
        #expect(try epochs(from: UInt64(newest)) == [newest])
        #expect(try epochs(from: UInt64(newest) - 2) == [newest - 2, newest - 1, newest])
        #expect(try epochs(from: UInt64(newest) + 1).isEmpty)
    }

    @Test func `The most recently requested log level applies`() throws {
        let session = try client("watcher", caps: "allow r")
        try subscribe(session, "log-info")
        try subscribe(session, "log-error")
        #expect(session.subscriptions.keys.sorted() == ["log-error"])
    }

    @Test func `A client is never treated as a monitor or daemon, whatever it claims`() throws {
        _ = try client("admin2", caps: "allow *")
        for type in [EntityType.mon, .osd, .mds, .mgr] {
            let session = Session(connection: ConnectionID(20), name: EntityName(type, 0))
            #expect(!session.accept(try result("admin2")))
            #expect(!session.isAuthenticated && !session.isCapable("mon", .read))
        }
    }

    @Test func `A command that waits is refused if its key is removed meanwhile`() throws {
        let session = try client("leaves", caps: "allow *")
        monitor.turn { monitor.member.joinElection() }
        let set = [#"{"prefix":"config-key set","key":"late","val":"x"}"#]
        monitor.receive(
            MessageEnvelope(MMonCommand(fsid: monitor.monmap.fsid, command: set), tid: 5),
            on: session.connection)
        session.revoke()
        monitor.turn { monitor.member.startElection() }
        try environment.advance(by: .milliseconds(500))
        #expect(monitor.isInQuorum && told(session).contains(.monCommandAck))
        #expect(try environment.store.value(of: StoreKey("mon_config_key", "late")) == nil)
    }

    @Test(arguments: [CephRelease.reef, .tentacle])
    func `Since 20.2 an osdmap subscription needs only its own capability`(release: CephRelease) throws {
        let (monitor, environment) = try TestEnvironment.newCluster(release: release)
        let session = Session(connection: ConnectionID(7), name: EntityName(.client, 7))
        (session.caps, session.isAuthenticated) = (try MonCap("allow service osd r"), true)
        monitor.sessionOpened(session)
        let item = MMonSubscribe.Item(start: 0)
        let message = MMonSubscribe(what: ["osdmap": item, "mgrmap": item, "log-info": item])
        monitor.receive(MessageEnvelope(message), on: session.connection)
        try environment.completeWrites()
        #expect(Array(session.subscriptions.keys) == (release == .tentacle ? ["osdmap"] : []))
    }

    @Test func `An idle client stays connected with keepalives, and is closed without them`() throws {
        let (idle, silent) = (
            try client("idle", caps: "allow r"), try client("gone", caps: "allow r", number: 8)
        )
        environment.keepalives = [
            idle.connection: environment.monotonicTime, silent.connection: environment.monotonicTime,
        ]
        for _ in 0..<100 {
            try environment.advance(by: .seconds(10))
            environment.keepalives[idle.connection] = environment.monotonicTime
        }
        #expect(environment.closed == [silent.connection])
        #expect(monitor.sessions[idle.connection] === idle)
    }

    /// A msgr v1 client, which `auth_service_required = none` admits.
    private func logIn(knowing epoch: UInt32, _ number: UInt64) throws -> Session {
        monitor.services.auth.policy.serviceMethods = [.none]
        let session = Session(connection: ConnectionID(number), name: EntityName(.client, -1))
        monitor.sessionOpened(session)
        let introduction = AuthIntroduction(methods: [.none], name: AuthEntityName(.client, "old"))
        let message = MAuth(authPayload: introduction.message, monMapEpoch: epoch)
        monitor.receive(MessageEnvelope(message), on: session.connection)
        try environment.advance(by: .seconds(1))
        return session
    }

    @Test func `A client that authenticates by messages is sent the monmap if it lacks it`() throws {
        let epoch = monitor.monmap.epoch
        #expect(told(try logIn(knowing: 0, 20)).filter { $0 != .authReply } == [.monMap])
        #expect(told(try logIn(knowing: epoch, 21)).filter { $0 != .authReply } == [])
    }

    @Test func `A ping gets a reply from any monitor, with or without a quorum`() throws {
        let stranger = Session(connection: ConnectionID(30), name: EntityName(.client, -1))
        monitor.sessionOpened(stranger)
        func ping() throws -> String {
            environment.sent = []
            monitor.receive(MessageEnvelope(MPing()), on: stranger.connection)
            return try #require((environment.sent.last?.message.body as? MPing)?.status)
        }
        let text = try ping()
        #expect(text.hasPrefix("{\n    \"health\": {\n        \"status\": \"HEALTH_"))
        #expect(text.contains("\"state\": \"leader\""))
        monitor.turn { monitor.member.joinElection() }
        #expect(try ping().contains("\"state\": \"electing\""))
    }

    @Test func `Without a quorum, clients may wait for one and receive no cluster state`() throws {
        let session = try client("asks", caps: "allow r")
        monitor.turn { monitor.member.joinElection() }
        var id: UInt64?
        monitor.services.auth.allocateGlobalID { id = $0 }
        #expect(id != nil)
        let command = MMonCommand(fsid: monitor.monmap.fsid, command: [#"{"prefix":"health"}"#])
        monitor.receive(MessageEnvelope(command, tid: 5), on: session.connection)
        #expect(!told(session).contains(.monCommandAck))
        monitor.turn { monitor.member.startElection() }
        try environment.advance(by: .seconds(1))
        #expect(monitor.isInQuorum && told(session).contains(.monCommandAck))
    }

    @Test func `Without a quorum, a waiting request is released when its client leaves`() throws {
        let (leaving, staying) = (
            try client("x", caps: "allow r"), try client("y", caps: "allow r", number: 8)
        )
        monitor.turn { monitor.member.joinElection() }
        let command = MMonCommand(fsid: monitor.monmap.fsid, command: [#"{"prefix":"health"}"#])
        for session in [leaving, staying] {
            monitor.receive(MessageEnvelope(command, tid: 5), on: session.connection)
        }
        let waiting = monitor.operations.count
        monitor.sessionClosed(leaving.connection)
        try environment.advance(by: .seconds(6))
        try #require(!monitor.isInQuorum)
        #expect(monitor.operations.count == waiting - 1)
    }

    @Test func `A reply to a forwarded request is accepted only from the current leader and epoch`() throws {
        let client = try client("asks", caps: "allow *")
        for (name, port) in [("b", 3302), ("c", 3304)] {
            let addresses = try #require(EntityAddressVector("[v2:127.0.0.1:\(port)/0]"))
            monitor.uncommittedMonMap.add(MonInfo(name: name, publicAddresses: addresses))
        }
        let request = Request(MessageEnvelope(MMonCommand(), tid: 5), session: client, received: .zero)
        let outcome = ElectionOutcome(leader: 1, quorum: [0, 1, 2], terms: monitor.member.quorumState.terms)
        monitor.member.enter(outcome)
        monitor.member.elector.epoch = 6
        monitor.forwarder.forward(request)
        let number = try #require(request.number)
        let ack = MMonCommandAck(resultString: "refused", command: [])
        let route = MRoute(sessionMonTid: number, message: EmbeddedMessage(MessageEnvelope(ack, tid: 5)))
        func answer(from rank: Int64) {
            let peer = Session(
                connection: ConnectionID(UInt64(30 + rank)), name: EntityName(.mon, rank),
                addresses: monitor.monmap.info(ofRank: Int(rank))?.publicAddresses ?? EntityAddressVector())
            peer.acceptMonitor()
            monitor.sessionOpened(peer)
            monitor.receive(MessageEnvelope(route), on: peer.connection)
        }
        answer(from: 2)
        monitor.member.elector.epoch = 8
        answer(from: 1)
        #expect(!told(client).contains(.monCommandAck) && !request.hasReply)
        monitor.forwarder.forward(request)
        answer(from: 1)
        #expect(told(client).contains(.monCommandAck) && request.hasReply)
    }
}
