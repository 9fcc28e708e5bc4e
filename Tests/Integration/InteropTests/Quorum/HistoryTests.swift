import CephEncoding
import Foundation
import TestSupport
import Testing

/// Runs monitors in separate network namespaces, with clients at each monitor and random faults. The clients' history
/// must be linearizable, and no acknowledged write may be lost.
@Suite(
    .tier(.ceph),
    .enabled(if: CephMonitor.isInstalled, "Ceph's programs are not installed"),
    .enabled(if: NetworkLab.isPossible, "network namespaces need root"), .serialized)
struct HistoryTests {

    private static let options = """
        mon_lease = 1
        mon_election_timeout = 1
        mon_probe_timeout = 0.5
        paxos_propose_interval = 0.1
        paxos_min_wait = 0.02
        """

    @Test func `client histories are linearizable under random faults`() async throws {
        let names = ["a", "b", "c", "d", "e"].prefix(Tier.seed % 2 == 1 ? 3 : 5).map(\.self)
        let network = try NetworkLab(names)
        let fsid = CephUUID(high: 0x0123_4567_89ab_cdef, low: UInt64(getpid()))
        let cluster = try OwnCluster(names, options: Self.options, network: network, fsid: "\(fsid)")
        try cluster.waitForQuorum()
        let seed = Tier.seed
        var faults = ClusterFaults(cluster, network, seed: seed)
        let end = Date().addingTimeInterval(Double(Tier.count(15, long: 600)))
        let history = try await RegisterClients(cluster, fsid: fsid).history(clients: 6, seed: seed) {
            while Date() < end { try faults.next() }
            try cluster.waitForQuorum()
        }
        let violations = history.violations
        #expect(violations.isEmpty, "seed \(seed), after \(faults.told): \(violations.prefix(5))")
        let changes = history.operations.filter { $0.action != .read && $0.outcome == .done }.count
        #expect(changes > 20)
        #expect(try cluster.waitForEqualStores() > 0)
        print(
            "seed \(seed): \(history.operations.count) operations, \(changes) acknowledged changes, "
                + "\(faults.told.count) faults, \(violations.count) violations")
        for name in names {
            cluster.stop(name)
            let clean = try Program.run(
                Program.built("monstore-tool"), [cluster.dataDirectory(name), "check"])
            #expect(clean.status == 0, "\(name): \(clean.text)")
        }
    }
}
