import CephCluster
import CephEncoding
import CephMessages
import ConsensusTypes
import MonitorStore
import NIOCore
import TestClusters
import Testing

@testable import CephCommands
@testable import Consensus
@testable import Monitor
@testable import MonitorServices

/// A monitor's name, rank and addresses, as the monmap has them.
@Suite struct PlaceTests {
    private static func addresses(_ host: Int) throws -> EntityAddressVector {
        try #require(EntityAddressVector("[v2:10.0.0.\(host):3300/0,v1:10.0.0.\(host):6789/0]"))
    }

    /// A new monitor `a` at 10.0.0.1 with a first map of these members.
    private static func start(
        _ members: [String], options: [String: String] = [:]
    ) throws -> (Monitor, TestEnvironment) {
        let environment = TestEnvironment()
        var map = MonMap()
        map.fsid = CephUUID(high: 1, low: 2)
        for (index, name) in members.enumerated() {
            map.add(MonInfo(name: name, publicAddresses: try addresses(index + 1)))
        }
        let keyring = "[mon.]\n\tkey = AQA2gwFrhBYdBRAA7zbzgBrGJdMSMhBgMuGtyA==\n"
        try environment.memory.apply(
            MonitorMkfs(monmap: map, keyring: ByteBuffer(string: keyring)).transaction)
        var chosen = MonitorOptions()
        for (name, value) in options { _ = try chosen.set(name, to: value, at: .file) }
        let monitor = Monitor(name: "a", monmap: map, environment: environment, options: chosen)
        monitor.listeningAddresses = try addresses(1)
        try monitor.load()
        monitor.start()
        try environment.completeWrites()
        return (monitor, environment)
    }

    private static func hear(
        _ monitor: Monitor, _ op: MMonProbe.Op, from name: String, at host: Int, number: UInt64,
        fsid: CephUUID? = nil
    ) throws {
        let session = Session(
            connection: ConnectionID(number), name: EntityName(.mon, -1), addresses: try addresses(host),
            features: .all)
        session.acceptMonitor()
        monitor.sessionOpened(session)
        let probe = MMonProbe(fsid: fsid ?? monitor.monmap.fsid, op: op, name: name, hasEverJoined: false)
        monitor.receive(
            MessageEnvelope(probe, source: EntityName(.mon, -1)), on: ConnectionID(number))
    }

    @Test func `a member that connects over msgr v1 is recognized by that one address`() throws {
        let (monitor, _) = try Self.start(["a", "b"])
        let legacy = try #require(EntityAddressVector("v1:10.0.0.2:6789/0"))
        #expect(monitor.member.rank(of: legacy) == 1)
        for other in ["v1:10.0.0.2:3300/0", "v1:10.0.0.3:6789/0", "[v2:10.0.0.9:3300/0,v1:10.0.0.2:6789/0]"] {
            #expect(monitor.member.rank(of: try #require(EntityAddressVector(other))) == nil, "\(other)")
        }
        monitor.record(.noQuorum, at: legacy)
        #expect(monitor.probeResult(of: "b") == .noQuorum)
    }

    @Test func `a probing monitor's name replaces its placeholder, even during an election`() throws {
        let (monitor, environment) = try Self.start(["a", "noname-b", "noname-c"])
        try Self.hear(monitor, .reply, from: "b", at: 2, number: 7)
        try environment.completeWrites()
        #expect(monitor.state == .electing)
        try Self.hear(monitor, .probe, from: "c", at: 3, number: 8)
        #expect(monitor.monmap.ranks == ["a", "b", "c"])
    }

    @Test func `a monitor of another cluster is logged with both fsids`() throws {
        let (monitor, environment) = try Self.start(["a", "b"])
        let other = CephUUID(high: 3, low: 4)
        try Self.hear(monitor, .probe, from: "z", at: 9, number: 7, fsid: other)
        let line = try
            "mon.z at \(Self.addresses(9)) belongs to another cluster, \(other); this cluster is \(monitor.monmap.fsid)"
        #expect(environment.lines.contains { $0.contains(line) })
    }

    @Test func `the initial members form a cluster without the other monitors in mon_host`() throws {
        let (monitor, environment) = try Self.start(
            ["a", "noname-b", "noname-c"], options: ["mon_initial_members": "a"])
        for _ in 0..<50 where !monitor.isLeader { try environment.advance(by: .milliseconds(100)) }
        #expect(monitor.isLeader && monitor.monmap.ranks == ["a"])
    }

    @Test func `a member without an address is found when it reports its address`() throws {
        let (monitor, _) = try Self.start(["a"], options: ["mon_initial_members": "a,b"])
        #expect(monitor.state == .probing && monitor.monmap.count == 2)
        try Self.hear(monitor, .probe, from: "b", at: 2, number: 7)
        #expect(try monitor.monmap.monitors["b"]?.publicAddresses == Self.addresses(2))
    }

    @Test func `a monitor with an existing cluster's monmap does not form a new cluster`() throws {
        // `mon_initial_members` names only this monitor, but the monmap names others.
        let (monitor, environment) = try Self.start(["x", "y"], options: ["mon_initial_members": "a"])
        monitor.listeningAddresses = try Self.addresses(9)
        try environment.advance(by: .seconds(10))
        #expect(monitor.state == .probing && monitor.monmap.ranks == ["x", "y"])
    }

    @Test func `a monitor listens at its address in the monmap`() throws {
        let (monitor, environment) = try Self.start(["a"])
        for _ in 0..<50 where !monitor.isLeader { try environment.advance(by: .milliseconds(100)) }
        let answer = try monitor.ask(
            "mon set-addrs", ["name": .string("a"), "addrs": .string("[v2:10.0.0.9:3300,v1:10.0.0.9:6789]")])
        #expect(answer.code == 0)
        try environment.advance(by: .seconds(1))
        #expect(try environment.moves == [Self.addresses(9)])
        #expect(try monitor.monmap.monitors["a"]?.publicAddresses == Self.addresses(9) && monitor.isLeader)
    }

    /// Otherwise the monitor would keep connecting to the address that a member has left.
    @Test func `an address is no extra peer once a quorum has it as a member`() throws {
        let (monitor, environment) = try Self.start(["a"])
        for host in [1, 5] { monitor.member.prober.addExtraPeer(try Self.addresses(host)) }
        monitor.member.prober.bootstrap()
        try environment.advance(by: .seconds(5))
        #expect(monitor.isLeader)
        #expect(try monitor.member.prober.extraPeers == [Self.addresses(5)])
    }

    private static func come(
        _ monitor: Monitor, _ name: String, _ number: UInt64, by reached: EntityAddressVector?
    ) throws {
        let session = Session(
            connection: ConnectionID(number), name: EntityName(.client, Int64(number)),
            authName: AuthEntityName(.client, name), socketAddress: try addresses(77).front)
        session.isAuthenticated = true
        session.reached = reached
        monitor.sessionOpened(session)
    }

    @Test func `clients of an old address are reported until the monitor stops listening there`() throws {
        let (monitor, environment) = try Self.start(["a"], options: ["mon_old_address_grace": "600"])
        for _ in 0..<50 where !monitor.isLeader { try environment.advance(by: .milliseconds(100)) }
        _ = try monitor.ask(
            "mon set-addrs", ["name": .string("a"), "addrs": .string("\(Self.addresses(9))")])
        try environment.advance(by: .seconds(1))
        #expect(try monitor.formerAddresses.all == [Self.addresses(1)])
        try Self.come(monitor, "old", 70, by: Self.addresses(1))
        try Self.come(monitor, "new", 71, by: nil)
        try environment.advance(by: .seconds(30))
        let detail = String(buffer: try monitor.ask("health", ["detail": "detail"]).output)
        #expect(detail.contains("MON_OLD_ADDRESS_IN_USE") && detail.contains("client.old at 10.0.0.77"))
        #expect(detail.contains("mon_host = [v2:10.0.0.9:3300/0,v1:10.0.0.9:6789/0]"))
        #expect(!detail.contains("client.new"))
        // The list survives a restart.
        let saved = FormerAddresses(text: environment.files[FormerAddresses.file] ?? "")
        #expect(saved.all == monitor.formerAddresses.all && saved.visitors.count == 1)

        // The client connects to the new address after its ceph.conf was corrected.
        try Self.come(monitor, "old", 72, by: nil)
        try environment.advance(by: .seconds(30))
        let later = String(buffer: try monitor.ask("health", ["detail": "detail"]).output)
        #expect(!later.contains("MON_OLD_ADDRESS_IN_USE"))
        #expect(!monitor.formerAddresses.all.isEmpty)
        try environment.advance(by: .seconds(600))
        #expect(monitor.formerAddresses.all.isEmpty && environment.files[FormerAddresses.file] == "")
    }
}
