import Foundation
import TestSupport
import Testing

/// Replaces a cluster's ceph-mon daemons with swift-ceph-mon one at a time, and back again, while clients
/// write.
@Suite(.tier(.ceph), .enabled(if: CephMonitor.isInstalled, "Ceph's programs are not installed"), .serialized)
struct RollingChangeTests {
    /// Short timeouts, so that ceph-mon detects a missing peer within a test.
    private static let options = """
        mon_lease = 2
        mon_election_timeout = 2
        """

    /// The host's release, and those of the roots that the environment names.
    private static var releases: [CephRoot?] { [nil] + CephRoot.all.map(Optional.some) }

    @Test(arguments: releases)
    func `each monitor is replaced on its own data directory, and no write is lost`(root: CephRoot?)
        async throws
    {
        let names = ["a", "b", "c"]
        let cluster = try OwnCluster(
            names, originals: Set(names), originalRoot: root, engine: root == nil ? "leveldb" : "rocksdb",
            options: Self.options)
        try cluster.waitForQuorum()
        let writers = try ClusterWriters(2, on: cluster)
        let written = try await writers.write {
            for isOurs in [true, false] {
                for name in names {
                    cluster.stop(name)
                    if isOurs { cluster.originals.remove(name) } else { cluster.originals.insert(name) }
                    try cluster.start(name)
                    try cluster.waitForQuorum()
                    try await writers.waitForKeys(3)
                }
            }
        }
        #expect(written.failures == [])
        let listed = try cluster.ceph("config-key", "ls").text
        let kept = try #require(try JSONSerialization.jsonObject(with: Data(listed.utf8)) as? [String])
        #expect(Set(written.keys).subtracting(kept) == [])
        #expect(try cluster.waitForEqualStores(ignoring: "monitor_store") > 20)
    }
}
