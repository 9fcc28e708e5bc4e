import CephAuth
import CephCluster
import CephEncoding
import CephMessages
import Glibc
import NIOConcurrencyHelpers
import NIOCore
import NIOPosix
import TestSupport
import Testing

@testable import Messenger

@Suite(.ownThreads) struct MonClientTests {
    struct Cluster {
        let keys: TestKeys
        let scripts: [ScriptedMonitor]
        var messengers: [Messenger] = []

        init(_ count: Int, modes: [ConnectionMode] = [.secure, .crc]) async throws {
            let keys = TestKeys(modes: modes)
            self.keys = keys
            scripts = (0..<count).map { _ in ScriptedMonitor(keys) }
            for (rank, script) in scripts.enumerated() {
                var configuration = MessengerConfiguration.monitor(
                    rank: Int64(rank), authServer: keys.server, authClient: keys.monitor("m\(rank)"))
                configuration.disableTimeouts()
                let messenger = Messenger(
                    group: TestNetwork.group, configuration: configuration, dispatcher: script)
                try await messenger.bind(TestAddress.anyPorts)
                messengers.append(messenger)
            }
            let named = messengers.enumerated().map { ("m\($0)", $1.ownAddresses) }
            for script in scripts { script.serve(named) }
        }

        func client(_ change: (inout MonClientConfiguration) -> Void = { _ in }) -> MonClient {
            var configuration = MonClientConfiguration(
                monitors: messengers.map(\.ownAddresses), name: TestKeys.admin,
                keyring: KeyRing(keys.keys.data))
            configuration.disableTimeouts()
            change(&configuration)
            return MonClient(group: TestNetwork.group, configuration: configuration)
        }

        func shutdown() async {
            for messenger in messengers { await messenger.shutdown() }
        }
    }

    static let status = #"{"prefix":"status"}"#

    @Test(arguments: [nil, EntityAddress.Kind.legacy])
    func `a command that a lost monitor did not answer is sent to another`(kind: EntityAddress.Kind?)
        async throws
    {
        let cluster = try await Cluster(3)
        // No keepalive and no timeout is due, so only the closed socket can cause the failover.
        let client = cluster.client {
            $0.onlyKind = kind
            $0.pingInterval = .hours(1)
        }
        try await client.connect()
        #expect(client.monMap?.monitors.count == 3)
        let first = try #require(client.connection?.peerAddresses)
        let index = try #require(
            cluster.messengers.firstIndex { $0.ownAddresses.addresses.contains(first.front) })
        cluster.scripts[index].state.withLockedValue { $0.isMute = true }
        async let reply = client.command(Self.status)
        try await eventually("the command has arrived") {
            cluster.scripts[index].state.withLockedValue { !$0.commands.isEmpty }
        }
        await cluster.messengers[index].shutdown()
        #expect(try await reply.code == 0)
        #expect(client.connection?.peerAddresses != first)
        await client.shutdown()
        await #expect(throws: MonClientError.shutDown) { try await client.command(Self.status) }
        await cluster.shutdown()
    }

    @Test func `a client does not return to the monitor that it has just lost`() async throws {
        let cluster = try await Cluster(2)
        let client = cluster.client()
        try await client.connect()
        for _ in 0..<10 {
            let connection = try #require(client.connection)
            let lost = connection.peerAddresses
            client.lost(connection, .lossy)
            #expect(try await client.command(Self.status).code == 0)
            #expect(client.connection?.peerAddresses != lost)
        }
        await client.shutdown()
        await cluster.shutdown()
    }

    @Test func `a command for a stopped daemon fails, and the session with the monitor goes on`() async throws
    {
        let cluster = try await Cluster(1)
        let client = cluster.client()
        try await client.connect()
        let session = client.connection
        let stopped = try await Cluster(1)
        let addresses = stopped.messengers[0].ownAddresses
        await stopped.shutdown()
        await #expect(throws: MonClientError.self) { try await client.tell(.mon, at: addresses, Self.status) }
        #expect(try await client.command(Self.status).code == 0)
        #expect(client.connection == session)
        await client.shutdown()
        await cluster.shutdown()
    }

    @Test func `a monitor that starts late is found`() async throws {
        let keys = TestKeys()
        let port = try await Cluster(1).freePort()
        var configuration = MonClientConfiguration(
            monitors: [EntityAddressVector([TestAddress.v2(port)])], name: TestKeys.admin,
            keyring: KeyRing(keys.keys.data))
        configuration.disableTimeouts()
        configuration.huntPause = .milliseconds(20)
        let client = MonClient(group: TestNetwork.group, configuration: configuration)
        async let reply = client.command(Self.status)
        try await eventually("an attempt has failed") { client.state.withLockedValue { $0.attempt } >= 2 }
        let script = ScriptedMonitor(keys)
        let monitor = Messenger(
            group: TestNetwork.group,
            configuration: .monitor(rank: 0, authServer: keys.server, authClient: keys.monitor("a")),
            dispatcher: script)
        try await monitor.bind(EntityAddressVector([TestAddress.v2(port)]))
        script.serve(at: monitor.ownAddresses)
        #expect(try await reply.code == 0)
        await client.shutdown()
        await monitor.shutdown()
    }

    @Test(arguments: [
        ("10.0.0.1", "[v2:10.0.0.1:3300/0,v1:10.0.0.1:6789/0]"), ("10.0.0.1:6789", "v1:10.0.0.1:6789/0"),
        ("10.0.0.1:3300", "v2:10.0.0.1:3300/0"), ("10.0.0.1:77", "v2:10.0.0.1:77/0 v1:10.0.0.1:77/0"),
        ("v2:10.0.0.1,v1:10.0.0.2", "v2:10.0.0.1:3300/0 v1:10.0.0.2:6789/0"),
        ("fd00::1,[fd00::2]:3300", "[v2:[fd00::1]:3300/0,v1:[fd00::1]:6789/0] v2:[fd00::2]:3300/0"),
        ("10.0.0.1,10.0.0.1 10.0.0.1:6789", "[v2:10.0.0.1:3300/0,v1:10.0.0.1:6789/0]"),
        ("v1:10.0.0.1:77", "v1:10.0.0.1:77/0"), ("[::1]:6789", "v1:[::1]:6789/0"),
        (
            "[v2:10.0.0.1:3300,v1:10.0.0.1:6789],[v2:[::1]:3300/0] 10.0.0.3:3300; ",
            "[v2:10.0.0.1:3300/0,v1:10.0.0.1:6789/0] v2:[::1]:3300/0 v2:10.0.0.3:3300/0"
        ),
    ])
    func `mon_host is read as Ceph reads it`(text: String, expected: String) throws {
        #expect(try MonHost.parse(text).map(\.description).joined(separator: " ") == expected)
        #expect(throws: MonHostError.self) { try MonHost.parse("nobody:here") }
        #expect(
            try MonHost.parse("10.0.0.1:77", forNewCluster: true).map(\.description) == ["v2:10.0.0.1:77/0"])
    }

    @Test func `names are resolved, keeping their protocol and port`() throws {
        let found = try MonHost.resolve("v1:localhost:7000,10.0.0.2:6789").map(\.description)
        #expect(!Set(found).isDisjoint(with: ["v1:127.0.0.1:7000/0", "v1:[::1]:7000/0"]))
        #expect(found.last == "v1:10.0.0.2:6789/0")
        let error = #expect(throws: MonHostError.self) { try MonHost.resolve("no-such-host.invalid") }
        #expect("\(try #require(error))".contains("the name no-such-host.invalid has no address"))
    }

    private func raiseOpenFileLimit(to wanted: Int) throws {
        let resource = __rlimit_resource_t(RLIMIT_NOFILE.rawValue)
        var limit = rlimit()
        try #require(getrlimit(resource, &limit) == 0)
        limit.rlim_cur = max(limit.rlim_cur, min(rlim_t(wanted), limit.rlim_max))
        try #require(setrlimit(resource, &limit) == 0)
    }

    @Test func `many clients are served at once`() async throws {
        let count = Tier.count(300, long: 5000)
        // Both ends of each socket are in this process, which other tests share. The usual soft limit is 1024.
        try raiseOpenFileLimit(to: 2 * count + 4096)
        let cluster = try await Cluster(1)
        let clients = (0..<count).map { _ in cluster.client() }
        let start = NIODeadline.now()
        try await withThrowingTaskGroup(of: Void.self) { group in
            for client in clients { group.addTask { try await client.connect() } }
            try await group.waitForAll()
        }
        let connected = NIODeadline.now()
        try await withThrowingTaskGroup(of: Int32.self) { group in
            for client in clients { group.addTask { try await client.command(Self.status).code } }
            for try await code in group { #expect(code == 0) }
        }
        let answered = NIODeadline.now()
        #expect(cluster.messengers[0].connections.count == count)
        print(
            "\(count) clients: connected in \((connected - start).nanoseconds / 1_000_000) ms,",
            "answered in \((answered - connected).nanoseconds / 1_000_000) ms")
        for client in clients { await client.shutdown() }
        await cluster.shutdown()
    }

    /// Measures the round-trip time of one command.
    @Test(
        arguments: [(nil, .secure), (nil, .crc), (.legacy, .crc)] as [(EntityAddress.Kind?, ConnectionMode)])
    func `a command's round trip is short`(kind: EntityAddress.Kind?, mode: ConnectionMode) async throws {
        let count = Tier.count(200, long: 2000)
        let cluster = try await Cluster(1, modes: [mode])
        let client = cluster.client { $0.onlyKind = kind }
        try await client.connect()
        var commands: [Duration] = []
        var wakeUps: [Duration] = []
        for _ in 0..<count {
            let start = ContinuousClock.now
            #expect(try await client.command(Self.status).code == 0)
            let answered = ContinuousClock.now
            for loop in TestNetwork.group.makeIterator() { try await loop.submit {}.get() }
            commands.append(answered - start)
            wakeUps.append(ContinuousClock.now - answered)
        }
        let command = commands.sorted()[count / 2]
        let wakeUp = wakeUps.sorted()[count / 2]
        print(
            "\(kind == nil ? "v2" : "v1") \(mode.name ?? ""): median \(command), and \(wakeUp) for empty tasks"
        )
        // The bound only shows that no timer is involved. A slow or busy host delays the empty tasks too, and a timer does not.
        #expect(command < .milliseconds(20) + wakeUp * 10)
        await client.shutdown()
        await cluster.shutdown()
    }
}

extension MonClientTests.Cluster {
    /// A port that was free a moment ago.
    func freePort() async throws -> UInt16 {
        let port = messengers[0].ownAddresses.front.socket.port
        try await messengers[0].shutdownAndFreePorts()
        return port
    }
}
