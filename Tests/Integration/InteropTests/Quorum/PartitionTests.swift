import Foundation
import TestSupport
import Testing

/// Tests three monitors in separate network namespaces, with packets dropped between them.
@Suite(
    .tier(.ceph),
    .enabled(if: CephMonitor.isInstalled, "Ceph's programs are not installed"),
    .enabled(if: NetworkLab.isPossible, "network namespaces need root"), .serialized)
struct PartitionTests {
    private static let names = ["a", "b", "c"]
    /// Connections are never refused here, so only timeouts detect failures. Ceph's default timeouts would
    /// take a minute.
    private static let options = """
        mon_lease = 1
        mon_election_timeout = 1
        mon_probe_timeout = 0.5
        """

    @Test func `a partition loses no acknowledged write, serves no stale read, and heals`() throws {
        let network = try NetworkLab(Self.names)
        let cluster = try OwnCluster(Self.names, options: Self.options, network: network)
        try cluster.waitForQuorum()
        var written: [String: String] = [:]
        func write(_ key: String, via name: String) throws {
            let answer = try ask(name, cluster, "config-key", "set", key, "by \(name)", limit: 30)
            #expect(answer?.status == 0, "\(key) via \(name): \(answer?.errorText ?? "no answer")")
            written[key] = "by \(name)"
        }
        func heal(_ what: String) throws {
            try network.heal()
            let seconds = try cluster.waitForQuorum(limit: 40)
            print("\(what): healed after \((seconds * 10).rounded() / 10) s")
            for name in Self.names { try write("healed/\(what)/\(name)", via: name) }
        }
        try write("shared", via: "a")

        // Isolate the leader. The other monitors continue, and the old leader must not serve stale data.
        try network.isolate("a", from: ["b", "c"])
        try write("shared", via: "b")
        #expect(try ask("a", cluster, "config-key", "get", "shared", limit: 4)?.text != "by a")
        try cluster.waitForQuorum(of: ["b", "c"])
        // The write may succeed if the client reaches the other monitors.
        if try ask("a", cluster, "config-key", "set", "late", "x", limit: 4)?.status == 0 {
            written["late"] = "x"
        }
        #expect(Self.names.filter { isLeader($0, cluster) } == ["b"])
        try heal("the leader alone")

        // Isolate a peon.
        try network.isolate("c", from: ["a", "b"])
        try write("shared", via: "a")
        #expect(try ask("c", cluster, "config-key", "get", "shared", limit: 4)?.text != "by b")
        try cluster.waitForQuorum(of: ["a", "b"])
        try heal("a peon alone")

        // A one-way partition: the leader receives messages, but its own are dropped.
        try network.cut("a", "b")
        try network.cut("a", "c")
        try write("shared", via: "c")
        #expect(try ask("a", cluster, "config-key", "get", "shared", limit: 4)?.text != "by a")
        try heal("one way")

        // Disconnect the host entirely.
        try network.unplug("b")
        try write("shared", via: "a")
        try network.plug("b")
        try heal("unplugged")

        for (key, value) in written.sorted(by: { $0.key < $1.key }) {
            #expect(try ask("b", cluster, "config-key", "get", key, limit: 20)?.text == value, "\(key)")
        }
        #expect(try cluster.waitForEqualStores() > written.count)
    }

    /// - Returns: nil on a timeout.
    private func ask(
        _ name: String, _ cluster: OwnCluster, _ command: String..., limit: Double
    ) throws -> ProgramResult? {
        let address = cluster.addresses[cluster.names.firstIndex(of: name) ?? 0]
        do {
            return try cluster.ceph(["-m", address] + command, limit: limit)
        } catch is Program.TimeOut {
            return nil
        }
    }

    /// Whether the monitor reports that it is the leader, and shows that its lease is valid by replying to a
    /// command.
    private func isLeader(_ name: String, _ cluster: OwnCluster) -> Bool {
        cluster.status(name)?["state"] as? String == "leader"
    }
}
