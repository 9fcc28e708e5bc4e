import CephEncoding
import Foundation
import TestSupport
import Testing

/// Runs monitors in separate network namespaces, with clients at each monitor and random faults. The clients'
/// history must be linearizable, and no acknowledged write may be lost.
///
/// `HISTORY_SECONDS=3600 HISTORY_MONITORS=5 HISTORY_SEED=7` selects a longer run with another seed.
@Suite(
    .enabled(if: CephMonitor.isInstalled, "Ceph's programs are not installed"),
    .enabled(if: NetworkLab.isPossible, "network namespaces need root"), .serialized)
struct HistoryTests {
    private static func number(_ name: String, _ standard: Int) -> Int {
        ProcessInfo.processInfo.environment["HISTORY_\(name)"].flatMap { Int($0) } ?? standard
    }

    private static let options = """
        mon_lease = 1
        mon_election_timeout = 1
        mon_probe_timeout = 0.5
        paxos_propose_interval = 0.1
        paxos_min_wait = 0.02
        """

    @Test func `client histories are linearizable under random faults`() async throws {
        let names = ["a", "b", "c", "d", "e"].prefix(Self.number("MONITORS", 3)).map(\.self)
        let network = try NetworkLab(names)
        let fsid = CephUUID(high: 0x0123_4567_89ab_cdef, low: UInt64(getpid()))
        let cluster = try OwnCluster(names, options: Self.options, network: network, fsid: "\(fsid)")
        try cluster.waitForQuorum()
        let seed = UInt64(Self.number("SEED", 1))
        var faults = ClusterFaults(cluster, network, seed: seed)
        let end = Date().addingTimeInterval(Double(Self.number("SECONDS", 15)))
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
