import CephEncoding
import Foundation
import Messenger
import NIOConcurrencyHelpers
import NIOCore
import NIOPosix
import TestSupport
import Testing

/// Malformed, idle and greedy peers of a running monitor. `ceph -s` must keep working during each test.
@Suite(.tier(.ceph), .enabled(if: CephMonitor.isInstalled, "Ceph's programs are not installed"), .serialized)
struct BadPeersTests {
    /// The maximum growth in memory use of a monitor under attack.
    private static let memoryBound = 200 << 20

    private func expectHealthy(_ cluster: OwnCluster, _ what: String) throws {
        let answer = try cluster.ceph("-s", limit: 20)
        #expect(answer.status == 0, "\(what): \(answer.errorText)")
        let memory = try #require(cluster.residentMemory())
        #expect(memory < Self.memoryBound, "\(what): \(memory >> 20) MiB")
    }

    private func ports(_ cluster: OwnCluster) throws -> (v2: UInt16, v1: UInt16) {
        let vector = try #require(EntityAddressVector(cluster.addresses[0]))
        return (try #require(vector.msgr2).socket.port, try #require(vector.legacy).socket.port)
    }

    @Test func `a wrong key, an unknown name and insufficient capabilities are rejected and logged`() throws {
        let cluster = try OwnCluster()
        let ring = "\(cluster.directory.path)/strangers"
        for name in ["client.admin", "client.nobody"] {
            let create = name == "client.admin" ? ["--create-keyring"] : []
            #expect(try Program.run("ceph-authtool", create + [ring, "--gen-key", "-n", name]).status == 0)
            for address in cluster.addresses[0].dropFirst().dropLast().split(separator: ",") {
                let refused = try cluster.ceph(
                    ["--keyring", ring, "-n", name, "-m", String(address), "-s"], limit: 20)
                #expect(refused.status == 13, "\(name): \(refused.status) \(refused.errorText)")
            }
        }
        #expect(cluster.log().contains("unexpected key of client.admin"))
        #expect(cluster.log().contains("couldn't find entity name: client.nobody"))

        let low = "\(cluster.directory.path)/low"
        let caps = ["auth", "get-or-create", "client.low", "mon", "allow r", "-o", low]
        #expect(try cluster.ceph(caps, limit: 20).status == 0)
        let refused = try cluster.ceph(["--keyring", low, "-n", "client.low", "osd", "pool", "create", "x"])
        #expect(refused.status == 13)
        #expect(refused.errorText == "Error EACCES: access denied\n")
        #expect(try cluster.ceph(["--keyring", low, "-n", "client.low", "fsid"]).status == 0)
        try expectHealthy(cluster, "refusals")
    }

    @Test func `garbage, 4 GiB lengths and incomplete handshakes close the connection and are logged`() throws
    {
        let cluster = try OwnCluster()
        let (v2, v1) = try ports(cluster)
        let noise = (0..<100_000).map { _ in UInt8.random(in: .min ... .max) }
        for (port, bytes) in [
            (v2, noise), (v1, noise), (v2, [UInt8](repeating: 0, count: 64)), (v2, Hostile.v2HugeFrame),
            (v1, Hostile.v1HugeAuthorizer),
        ] {
            let peer = try RawPeer(port: port)
            peer.send(bytes)
            #expect(peer.isEnded(within: 15))
        }
        // A line can reach the log after its connection was closed.
        try waitUntil("the five connections are logged", seconds: 8) {
            cluster.log().components(separatedBy: "connection ").count > 5
        }
        let half = try (0..<200).map { number in
            let peer = try RawPeer(port: number % 2 == 0 ? v2 : v1)
            // A banner that announces more bytes than arrive is also an incomplete handshake.
            let banner = Hostile.v2Banner(length: number == 0 ? .max : 16)
            peer.send(number % 2 == 0 ? banner : Array("ceph v027".utf8))
            return peer
        }
        try expectHealthy(cluster, "200 half handshakes")
        #expect(half[0].isEnded(within: 15), "the oversized banner")
        #expect(half.allSatisfy { $0.isEnded(within: 20) })
        try waitUntil("the timeout is logged", seconds: 8) {
            cluster.log().contains("the handshake timed out after 10000 ms")
        }
        try expectHealthy(cluster, "afterwards")
    }

    @Test func `five thousand simultaneous connections do not lock out other clients`() throws {
        var limit = rlimit()
        getrlimit(__rlimit_resource_t(RLIMIT_NOFILE.rawValue), &limit)
        let before = limit
        limit.rlim_cur = min(limit.rlim_max, 20_000)
        setrlimit(__rlimit_resource_t(RLIMIT_NOFILE.rawValue), &limit)
        defer {
            limit = before
            setrlimit(__rlimit_resource_t(RLIMIT_NOFILE.rawValue), &limit)
        }
        let wanted = 5000
        try #require(limit.rlim_cur >= 12_000, "raise the hard limit on open files to 12,000")
        let cluster = try OwnCluster(options: OwnCluster.manyThreads)
        let counters = try AdminClient.object("perf dump", at: cluster.socket())
        #expect(counters["AsyncMessenger::Worker-2"] != nil)
        let (v2, v1) = try ports(cluster)
        let peers = try (0..<wanted).map { try RawPeer(port: $0 % 2 == 0 ? v2 : v1, waits: false) }
        for _ in 0..<3 { try expectHealthy(cluster, "\(wanted) connections") }
        #expect(try cluster.ceph("config-key", "set", "beside", "them").status == 0)
        withExtendedLifetime(peers) {}
    }

    @Test func `a client that stops reading is throttled, and gets all replies when it resumes`()
        async throws
    {
        let cluster = try OwnCluster(options: OwnCluster.manyThreads)
        let client = try ClusterWriters.client(of: cluster)
        try await client.connect()
        let large = String(repeating: "x", count: 60_000)
        let set = #"{"prefix":"config-key set","key":"large","val":"\#(large)"}"#
        #expect(try await client.command(set).code == 0)
        await client.shutdown()

        // This client requests 120 MB of replies while its only thread is blocked.
        let slow = MultiThreadedEventLoopGroup(numberOfThreads: 1)
        let deaf = try ClusterWriters.client(of: cluster, group: slow)
        try await deaf.connect()
        let answered = NIOLockedValueBox(0)
        let gate = NIOLock()
        gate.lock()
        for _ in 0..<2000 {
            deaf.command(#"{"prefix":"config-key get","key":"large"}"#) { result in
                if case .success = result { answered.withLockedValue { $0 += 1 } }
            }
        }
        // Block the thread once the requests are sent, not at the first reply. Sending a command takes two
        // steps on the event loop.
        let loop = slow.next()
        loop.execute { loop.execute { loop.execute { gate.withLock {} } } }
        for _ in 0..<3 { try expectHealthy(cluster, "a slow client") }
        gate.unlock()
        try waitUntil("all replies have arrived") { answered.withLockedValue { $0 } == 2000 }
        #expect(!cluster.log().contains("the peer is not reading"))
        await deaf.shutdown()
        try await slow.shutdownGracefully()
    }
}

/// Malformed input that no real peer sends.
private enum Hostile {
    /// Features: msgr v2.1 supported, none required.
    private static let features: [UInt8] = [1, 0, 0, 0, 0, 0, 0, 0] + [UInt8](repeating: 0, count: 8)

    static func v2Banner(length: UInt16) -> [UInt8] {
        Array("ceph v2\n".utf8) + [UInt8(length & 0xff), UInt8(length >> 8)] + features
    }

    /// A HELLO frame with a valid checksum, whose only segment claims to be 4 GiB long.
    static var v2HugeFrame: [UInt8] {
        var preamble: [UInt8] = [1, 1, 0xff, 0xff, 0xff, 0xff, 8, 0]
        preamble += [UInt8](repeating: 0, count: 20)
        let crc = preamble.withUnsafeBytes { CRC32C.checksum($0, seed: 0) }
        let tail = (0..<4).map { UInt8(truncatingIfNeeded: crc >> ($0 * 8)) }
        return v2Banner(length: 16) + preamble + tail + [UInt8](repeating: 7, count: 1000)
    }

    /// The connect message of msgr v1 with an authorizer of 4 GiB.
    static var v1HugeAuthorizer: [UInt8] {
        let address = [UInt8](repeating: 0, count: 136)
        let words: [UInt32] = [0xfffd_ffff, 0x3f01_cfbd, 8, 1, 0, 15, 2, .max]
        let connect = words.flatMap { word in (0..<4).map { UInt8(truncatingIfNeeded: word >> ($0 * 8)) } }
        return Array("ceph v027".utf8) + address + connect + [1] + [UInt8](repeating: 7, count: 1000)
    }
}
