import CephCluster
import CephEncoding
import Foundation
import NIOCore
import TestSupport
import Testing

@testable import MonitorDaemon

@Suite struct OwnAddressesTests {
    private let directory: TemporaryDirectory

    /// Ignore this host's configuration files.
    init() throws {
        directory = try TemporaryDirectory()
        try "".write(toFile: "\(directory.path)/ceph.conf", atomically: true, encoding: .utf8)
    }

    private func configuration(_ words: String...) throws -> DaemonConfiguration { try configuration(words) }

    private func configuration(_ words: [String]) throws -> DaemonConfiguration {
        let line = try MonitorCommandLine(["-i", "d", "-f"] + words)
        return try DaemonConfiguration(line, environment: ["CEPH_CONF": "\(directory.path)/ceph.conf"])
    }

    private func announced(_ words: String...) throws -> String {
        try OwnAddresses(configuration(words), monmap: MonMap()).announced.description
    }

    @Test func `a monitor's address comes from the monmap, or else from the options`() throws {
        var map = MonMap()
        let known = try #require(EntityAddressVector("[v2:10.0.0.4:3300,v1:10.0.0.4:6789]"))
        _ = map.add(MonInfo(name: "d", publicAddresses: known))
        let other = try configuration("--public-addr", "10.9.9.9")
        #expect(try OwnAddresses(other, monmap: map).announced == known)
        #expect(try announced("--public-addr", "10.0.0.5") == "[v2:10.0.0.5:3300/0,v1:10.0.0.5:6789/0]")
        #expect(try announced("--public-addr", "10.0.0.5:6789") == "v1:10.0.0.5:6789/0")
        #expect(try announced("--public-addr", "10.0.0.5:7000") == "v2:10.0.0.5:7000/0")
        #expect(
            try announced("--public-addrv", "[v2:10.0.0.5:1,v1:10.0.0.5:2]")
                == "[v2:10.0.0.5:1/0,v1:10.0.0.5:2/0]")
        #expect(
            try announced("--mon-host", "10.0.0.6,10.0.0.7", "--mon-initial-members", "c,d")
                == "[v2:10.0.0.7:3300/0,v1:10.0.0.7:6789/0]")
        #expect(throws: UsageError.self) { try announced() }
    }

    @Test func `the bind address may differ from the advertised address`() throws {
        var map = MonMap()
        let known = try #require(EntityAddressVector("[v2:10.0.0.4:3301,v1:10.0.0.4:6790]"))
        _ = map.add(MonInfo(name: "d", publicAddresses: known))
        let same = try OwnAddresses(configuration(), monmap: map)
        #expect(same.bound == known)
        let behind = try OwnAddresses(configuration("--public-bind-addr", "0.0.0.0"), monmap: map)
        #expect(behind.announced == known)
        #expect(behind.bound.description == "[v2:0.0.0.0:3301/0,v1:0.0.0.0:6790/0]")
    }

    @Test func `an address is picked from the public network`() throws {
        func pick(_ options: String...) throws -> String? {
            let configuration = try configuration(options)
            let addresses = try [
                "lo": "127.0.0.1:0", "eth0": "10.1.2.3:0", "eth1": "10.1.130.3:0", "six": "[fd00::5]:0",
            ]
            .sorted { $0.key < $1.key }
            .map { HostAddress(interface: $0, address: try #require(SocketAddress($1))) }
            return try PublicNetwork(configuration.options)?.pick(from: addresses).hostDescription
        }
        #expect(try pick() == nil)
        #expect(try pick("--public-network", "10.1.128.0/17") == "10.1.130.3")
        #expect(try pick("--public-network", "192.168.0.0/16, 10.1.0.0/17") == "10.1.2.3")
        #expect(
            try pick("--public-network", "10.1.0.0/16", "--public-network-interface", "eth1") == "10.1.130.3")
        #expect(
            try pick("--public-network", "fd00::/64", "--ms-bind-ipv6=true", "--ms-bind-ipv4=false")
                == "[fd00::5]")
        #expect(throws: UsageError.self) { try pick("--public-network", "192.168.0.0/16") }
        #expect(throws: UsageError.self) { try pick("--public-network", "10.1.0.0") }
    }

    @Test func `a wide public network yields a loopback address only if there is no other`() throws {
        func pick(_ network: String, _ hosts: String..., down: String = "") throws -> String? {
            let addresses = try hosts.map {
                HostAddress(interface: "x", address: try #require(SocketAddress("\($0):0")), isUp: $0 != down)
            }
            return try PublicNetwork(configuration("--public-network", network).options)?.pick(
                from: addresses
            ).hostDescription
        }
        #expect(try pick("0.0.0.0/0", "127.0.0.1", "10.0.0.1", "10.0.0.2") == "10.0.0.1")
        #expect(try pick("0.0.0.0/0", "127.0.0.1", "10.0.0.1", "10.0.0.2", down: "10.0.0.1") == "10.0.0.2")
        #expect(try pick("0.0.0.0/0", "127.0.0.1") == "127.0.0.1")
        #expect(try pick("::/0", "[::1]", "[fd00::5]") == "[fd00::5]")
    }

    @Test func `log lines above the rate limit are dropped and counted`() {
        let limiter = LogLimiter(linesPerSecond: 2)
        let start = NIODeadline.uptimeNanoseconds(5_000_000_000)
        #expect(limiter.admit("a", at: start) == ["a"])
        #expect(limiter.admit("b", at: start) == ["b"])
        #expect(limiter.admit("c", at: start).isEmpty && limiter.admit("d", at: start).isEmpty)
        #expect(
            limiter.admit("e", at: start + .seconds(1)) == ["2 similar lines were suppressed", "e"])
    }

    @Test func `messages are dequeued in turn, those of monitors first`() {
        let queue = FairQueue<String>()
        #expect(queue.add("a1", lane: .connection(1)))
        for text in ["a2", "a3"] { #expect(!queue.add(text, lane: .connection(1))) }
        for text in ["b1", "b2"] { #expect(!queue.add(text, lane: .connection(2))) }
        #expect(!queue.add("c1", lane: .connection(3)))
        #expect(!queue.add("mon", lane: nil))
        queue.drop(lane: .connection(3))
        #expect((0..<6).map { _ in queue.next() } == ["mon", "a1", "b1", "a2", "b2", "a3"])
        #expect(queue.next() == nil)
        #expect(queue.add("again", lane: .connection(1)))
    }

    @Test func `cheap clients are served before expensive ones`() {
        let queue = FairQueue<String>()
        for text in ["a1", "a2", "a3"] { _ = queue.add(text, lane: .connection(1)) }
        for text in ["b1", "b2", "b3"] { _ = queue.add(text, lane: .connection(2)) }
        #expect(queue.next() == "a1")
        queue.charge(.milliseconds(10))
        #expect(queue.next() == "b1")
        queue.charge(.milliseconds(1))
        // A new client gets the next turn, and the others wait until it has caught up in cost.
        _ = queue.add("c1", lane: .connection(3))
        #expect((0..<4).map { _ in queue.next() } == ["c1", "b2", "b3", "a2"])
        queue.drop(lane: .connection(1))
        #expect(queue.next() == nil)
    }

    @Test func `a client gets its fair share, whichever monitor it is connected to`() {
        let queue = FairQueue<String>()
        let clients = ["v2:10.0.0.1:0/1", "v2:10.0.0.2:0/2"].compactMap { EntityAddressVector($0) }
        for client in clients {
            for number in 1...2 { _ = queue.add("peon \(number)", lane: .forwarded(7, client)) }
        }
        for number in 1...2 { _ = queue.add("own \(number)", lane: .connection(7)) }
        _ = queue.add("paxos", lane: nil)
        #expect(
            (0..<8).map { _ in queue.next() }
                == ["paxos", "peon 1", "peon 1", "own 1", "peon 2", "peon 2", "own 2", nil])
    }

    @Test func `a paused connection gets no turns, and loses no messages`() throws {
        let queue = FairQueue<String>()
        for (text, lane) in [("a1", 1), ("a2", 1), ("b1", 2)] as [(String, UInt64)] {
            _ = queue.add(text, lane: .connection(lane))
        }
        queue.hold(try #require(queue.next()), lane: .connection(1))
        #expect(!queue.add("a3", lane: .connection(1)))
        #expect(queue.held == [.connection(1)])
        #expect(queue.next() == "b1")
        #expect(queue.next() == nil)
        // `release` reports whether any items became available.
        #expect(!queue.release([.connection(2)]))
        #expect(queue.release([.connection(1)]))
        #expect((0..<4).map { _ in queue.next() } == ["a1", "a2", "a3", nil])
    }

    @Test func `a client with costly requests shares the time equally with a thousand busy OSDs`() {
        let queue = FairQueue<Bool>()
        for index: UInt64 in 0..<10_000 {
            _ = queue.add(true, lane: .connection(1 + index % 1000), isOSD: true)
        }
        for _ in 0..<20 { _ = queue.add(false, lane: .connection(0)) }
        var served = 0
        for _ in 0..<110 {
            let isOSD = queue.next() == true
            queue.charge(.milliseconds(isOSD ? 1 : 10))
            if !isOSD { served += 1 }
        }
        #expect(served == 10)
    }
}
