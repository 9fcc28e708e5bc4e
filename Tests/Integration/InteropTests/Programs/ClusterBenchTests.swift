import ArgumentParser
import Foundation
import Messenger
import NIOPosix
import TestSupport
import Testing

@testable import monbench

/// Runs `monbench` against swift-ceph-mon.
@Suite(.tier(.ceph), .enabled(if: CephMonitor.isInstalled, "Ceph's programs are not installed"), .serialized)
struct ClusterBenchTests {
    private func runs(_ arguments: [String]) throws -> [[String: Any]] {
        let measured = try Program.run(Program.built("monbench"), arguments + ["-f", "json"], limit: 180)
        try #require(measured.status == 0, "\(measured.errorText)")
        let report = try JSONSerialization.jsonObject(with: measured.output) as? [String: Any]
        return try #require(report?["runs"] as? [[String: Any]])
    }

    @Test func `more clients can connect at once than the limit on unauthenticated connections`() throws {
        let cluster = try OwnCluster()
        let pidFile = "\(cluster.directory.path)/mon.a.pid"
        let runs = try runs(["logins", cluster.configuration, "--clients", "600", "--pid-file", pidFile])
        #expect(runs.map { $0["name"] as? String } == ["in turn", "at once"])
        for run in runs {
            #expect(run["logins"] as? Int == 600)
            #expect(run["processor_ms"] as? Double ?? 0 > 0)
        }
    }

    @Test(.tier(.all)) func `a fleet settles after every scenario, and refuses a cluster that has OSDs`()
        throws
    {
        let cluster = try OwnCluster(options: "paxos_propose_interval = 0.1")
        let arguments = [
            "fleet", cluster.configuration, "--osds=60", "--seconds=1", "--timeout=120", "-f", "json",
        ]
        let run = try Program.run(Program.built("monbench"), arguments, limit: 400)
        try #require(run.status == 0, "\(run.errorText)")
        let results = try #require(try JSONSerialization.jsonObject(with: run.output) as? [[String: Any]])
        let changing = results.filter { $0["epochs"] as? Int ?? 0 > 0 }.compactMap {
            $0["scenario"] as? String
        }
        #expect(
            results.count == 7
                && Set(changing).isSuperset(of: ["boot", "rack", "flap", "backfill", "snapshots"]))
        #expect(try cluster.ceph("osd", "stat").text.contains("60 up"))
        #expect(try Program.run(Program.built("monbench"), arguments).errorText.contains("already has OSDs"))
    }

    @Test func `a run that is interrupted removes its keys`() throws {
        let cluster = try OwnCluster()
        // A background job inherits an ignored SIGINT.
        let script = """
            env --default-signal $0 cluster $2 --clients 4 --seconds 100 & bench=$!
            until $1 -c $2 config-key ls | grep monbench/ > /dev/null; do sleep 0.2; done
            kill -INT $bench; wait $bench
            """
        let run = try Program.run(
            "bash",
            ["-c", script, Program.built("monbench"), Program.built("monctl"), cluster.configuration],
            limit: 90)
        #expect(run.status == 130, "\(run.errorText)")
        #expect(try !cluster.ceph("config-key", "ls").text.contains("monbench/"))
    }

    @Test func `compare prints the results of both clusters as JSON`() throws {
        let cluster = try OwnCluster()
        defer { cluster.stop() }
        let result = try Program.run(
            Program.built("monbench"),
            [
                "compare", cluster.configuration, cluster.configuration, "--clients=1", "--commands=5", "-f",
                "json",
            ])
        let report = try JSONSerialization.jsonObject(with: result.output) as? [String: Any]
        #expect(report?.keys.sorted() == ["differences", "first", "second"])
    }

    @Test func `clients of the leader complete all their commands`() throws {
        let cluster = try OwnCluster(["a", "b", "c"])
        try cluster.waitForQuorum()
        let runs = try runs([
            "cluster", cluster.configuration, "--at-leader", "--clients", "8", "--commands", "40",
        ])
        #expect(runs.map { $0["commits"] as? Int } == [40])
    }

    @Test func `the key is read from the file that the command line names`() throws {
        let cluster = try OwnCluster()
        defer { cluster.stop() }
        let result = try Program.run(
            Program.built("monbench"), ["logins", cluster.configuration, "--keyring", "/no/keyring"])
        #expect(result.errorText.contains("no keyring found for client.admin (tried /no/keyring)"))
    }

    @Test func `monbench fails instead of hanging if no monitor is running`() async throws {
        let cluster = try OwnCluster()
        cluster.stop()
        let error = await #expect(throws: BenchError.self) {
            try await Credentials.parse([]).target(
                cluster.configuration, within: 1, MultiThreadedEventLoopGroup.singleton)
        }
        #expect(error?.description.contains("replied within 1 s") == true)
        withExtendedLifetime(cluster) {}
    }

    @Test(arguments: [
        (["--failover", "pid", "--at-leader"], "--at-leader cannot be used with --failover"),
        (["--failover", "pid", "--clients", "8"], "--clients has no effect with --failover"),
        (["--subscribers", "8"], "--subscribers has no effect without --failover"),
    ])
    func `conflicting options are named in the error`(options: [String], words: String) throws {
        let result = try Program.run(Program.built("monbench"), ["cluster", "/no/ceph.conf"] + options)
        #expect(result.errorText.contains(words))
    }
}
