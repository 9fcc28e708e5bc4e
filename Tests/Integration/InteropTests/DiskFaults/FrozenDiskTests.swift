import Foundation
import Messenger
import TestSupport
import Testing

@Suite(
    .tier(.ceph),
    .enabled(if: CephMonitor.isInstalled, "Ceph's programs are not installed"),
    .enabled(if: LoopDisk.isPossible, "loop devices need root"))
struct FrozenDiskTests {
    @Test func `a leader with a frozen disk is replaced, sends its client elsewhere, and returns`()
        async throws
    {
        let cluster = try OwnCluster(["a", "b", "c"])
        cluster.stop("a")
        let disk = try LoopDisk(replacing: cluster.dataDirectory("a"))
        defer { withExtendedLifetime(disk) { cluster.stop("a") } }
        try cluster.start("a")
        try cluster.waitForQuorum()
        let client = try ClusterWriters.client(of: cluster, startingAt: [cluster.addresses[0]])
        try await client.connect()
        let write = #"{"prefix":"config-key set","key":"color","val":"blue"}"#
        // Enough to move writes to the monitor's own thread, and few enough to freeze the disk soon after the election.
        for _ in 0..<50 { _ = try await client.command(write) }

        try disk.freeze()
        let began = ContinuousClock.now
        let reply = try? await client.command(write)
        let wait = ContinuousClock.now - began
        try disk.thaw()
        await client.shutdown()
        print("the client of the frozen leader waited \(wait)")
        #expect(reply?.code == 0)
        // Unless it is disconnected, the client gives up on its monitor after 30 s.
        #expect(wait < .seconds(20))
        try cluster.waitForQuorum()
        #expect(try cluster.waitForEqualStores() > 0)
    }
}
