import CephEncoding
import CephMessages
import Foundation
import NIOCore
import TestSupport
import Testing

/// Runs all floods at once. `FLOOD_SECONDS=30` makes the run long and adds a check that needs an idle
/// machine: a normal client's latency may at most double.
@Suite(.tier(.ceph), .enabled(if: CephMonitor.isInstalled, "Ceph's programs are not installed"), .serialized)
struct FloodTests {
    /// The memory allowed for unread replies (256 MiB), for input from unauthenticated peers, and for the
    /// monitor itself.
    private static let memoryBound = 600 << 20

    @Test func `a flooded monitor has bounded memory use and still serves other clients`() async throws {
        let wanted = ProcessInfo.processInfo.environment["FLOOD_SECONDS"].flatMap { Double($0) }
        raiseFileLimit(to: 12_000)
        let fsid = CephUUID(high: 0x0123_4567_89ab_cdef, low: UInt64(getpid()))
        let cluster = try OwnCluster(options: "paxos_propose_interval = 0.02", fsid: "\(fsid)")
        let metricsPort = try CephMonitor.freePort()
        cluster.stop()
        try cluster.start("a", "--metrics-addr", "127.0.0.1:\(metricsPort)")
        #expect(try cluster.ceph(["fsid"], limit: 60).status == 0)

        let addresses = try #require(EntityAddressVector(cluster.addresses[0]))
        let admin = try DirectClient.Identity.admin(of: cluster)
        let address = try #require(addresses.msgr2)
        let honest = try await DirectClient.admitted(admin, to: address)
        let large = String(repeating: "x", count: 60_000)
        let set = #"{"prefix":"config-key set","key":"large","val":"\#(large)"}"#
        let stored = await honest.command(set, of: fsid, within: .seconds(30))
        #expect(stored?.result == 0)

        let (before, _) = try await median(honest, fsid, cluster, seconds: wanted == nil ? 2 : 10)
        let flood = Flood(addresses, of: fsid, admin: admin, metricsPort: metricsPort)
        let (meanwhile, memory) = try await flood.during {
            try await median(honest, fsid, cluster, seconds: wanted ?? 5)
        }
        print("median \(before) before, \(meanwhile) in the flood; at most \(memory >> 20) MiB")
        #expect(memory < Self.memoryBound)
        if wanted != nil { #expect(meanwhile <= before * 2) }
        await honest.shutDown()
    }

    /// Measures a normal client's median write latency, and the monitor's peak memory use in that time.
    private func median(
        _ client: DirectClient, _ fsid: CephUUID, _ cluster: OwnCluster, seconds: Double
    ) async throws -> (Duration, memory: Int) {
        var (times, memory): ([Duration], Int) = ([], 0)
        let end = Date().addingTimeInterval(seconds)
        while Date() < end || times.count < 5 {
            let began = ContinuousClock.now
            let reply = await client.command(
                #"{"prefix":"config-key set","key":"honest","val":"1"}"#, of: fsid, within: .seconds(30))
            guard reply?.result == 0 else {
                throw OwnCluster.Failure(description: "an honest client gets no answer")
            }
            times.append(ContinuousClock.now - began)
            memory = max(memory, cluster.residentMemory() ?? 0)
            try await Task.sleep(for: .milliseconds(20))
        }
        return (times.sorted()[times.count / 2], memory)
    }
}

/// Raises this process's open file limit. It is not restored, because the flood's sockets may briefly outlive
/// the test.
private func raiseFileLimit(to count: Int) {
    let files = __rlimit_resource_t(RLIMIT_NOFILE.rawValue)
    var limit = rlimit()
    getrlimit(files, &limit)
    limit.rlim_cur = max(limit.rlim_cur, min(limit.rlim_max, rlim_t(count)))
    setrlimit(files, &limit)
}
