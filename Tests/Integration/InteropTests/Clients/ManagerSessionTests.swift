import Foundation
import TestSupport
import Testing

/// Tests the sessions between swift-ceph-mon and Ceph's manager.
@Suite(
    .tier(.all),
    .enabled(
        if: OwnCluster.hasDaemons && LibradosClient.isInstalled,
        "Ceph's daemons are not installed"),
    .serialized)
struct ManagerSessionTests {
    private func cluster(_ names: [String], originals: Set<String> = []) throws -> OwnCluster {
        let cluster = try OwnCluster(names, originals: originals, options: OwnCluster.daemonOptions)
        try cluster.waitForQuorum()
        try cluster.startDaemon("mgr.x")
        try waitForManager(cluster)
        return cluster
    }

    private func waitForManager(_ cluster: OwnCluster) throws {
        try cluster.wait(["mgr", "stat", "-f", "json"]) { $0.contains("\"available\":true") }
        // Until the PG map is ready, the manager adds a startup warning to its replies.
        try cluster.wait(["pg", "stat", "-f", "json"]) { $0.contains("\"pg_ready\":true") }
    }

    /// Sends commands to one monitor through librados, and returns the replies.
    private func ask(_ cluster: OwnCluster, _ monitor: Int = 0, _ commands: [String]) throws -> [String] {
        try LibradosClient.ask(
            cluster.configuration, commands, options: ["mon_host=\(cluster.addresses[monitor])"])
    }

    private static let questions = [
        #"{"prefix": "osd df"}"#, #"{"prefix": "osd df", "format": "json"}"#, #"{"prefix": "pg stat"}"#,
        #"{"prefix": "pg ls"}"#, #"{"prefix": "pg dump", "dumpcontents": ["pools"]}"#,
        #"{"prefix": "osd pool stats"}"#, #"{"prefix": "balancer mode", "mode": "upmap"}"#,
        #"{"prefix": "crash ls"}"#, #"{"prefix": "pg ls-by-pool", "poolstr": "nosuch"}"#,
        #"{"prefix": "osd df", "output_method": "nonsense"}"#, #"{"prefix": "pg d"}"#, #"{"prefix": "pg"}"#,
        #"{"prefix": "osd p"}"#, #"{"prefix": "pg scrub", "pgid": "x"}"#, #"{"prefix": "fly"}"#,
    ]

    @Test
    func `each of three monitors relays manager commands with the same replies as ceph-mon`()
        throws
    {
        let original = try cluster(["a"], originals: ["a"])
        let expected = try ask(original, 0, Self.questions)
        #expect(expected.count == Self.questions.count && expected[0].hasPrefix("[0, "))
        let cluster = try cluster(["a", "b", "c"])
        for monitor in 0..<3 { #expect(try ask(cluster, monitor, Self.questions) == expected) }
    }

    @Test func `commands wait while a manager is replaced`() throws {
        let cluster = try cluster(["a"])
        cluster.killDaemon("mgr.x")
        try cluster.startDaemon("mgr.x")
        // The monitor first detects the dead session, and then learns of the new manager.
        let answers = try ask(cluster, 0, [#"{"prefix": "osd df"}"#, #"{"prefix": "balancer status"}"#])
        #expect(answers.allSatisfy { $0.hasPrefix("[0, ") }, "\(answers)")
    }

    /// The page of the manager's Prometheus module; empty until the module listens. This uses Python, which
    /// the suite already requires.
    private func metrics(port: String) throws -> String {
        let script = """
            import http.client, sys
            connection = http.client.HTTPConnection("127.0.0.1", int(sys.argv[1]), timeout=10)
            connection.request("GET", "/metrics")
            sys.stdout.buffer.write(connection.getresponse().read())
            """
        return try Program.run(LibradosClient.python, ["-c", script, port], limit: 30).text
    }

    @Test func `the manager knows each monitor's options and counters`() throws {
        let cluster = try cluster(["a", "b"])
        // The new monitor gets the mgrmap through a store sync.
        try cluster.join("c")
        for name in cluster.names {
            let shown = try cluster.wait(["config", "show", "mon.\(name)"]) { $0.contains("mon_keyvaluedb") }
            #expect(shown.contains("leveldb") && shown.contains("file"))
        }
        #expect(try cluster.ceph("config", "set", "mon", "mon_op_complaint_time", "29").status == 0)
        try cluster.wait(["config", "show", "mon.b", "mon_op_complaint_time"]) { $0.contains("29") }
        let port = "\(try CephMonitor.freePort())"
        for (name, value) in [("server_port", port), ("server_addr", "127.0.0.1")] {
            #expect(try cluster.ceph("config", "set", "mgr", "mgr/prometheus/\(name)", value).status == 0)
        }
        #expect(try cluster.ceph("mgr", "module", "enable", "prometheus", "--force").status == 0)
        let wanted = try ["a", "b"].flatMap { name in
            let all = try AdminClient.object("perf dump", at: cluster.socket(name))
            let paxos = try #require(all["paxos"] as? [String: Any])
            return paxos.keys.filter { paxos[$0] is Int }.map {
                "ceph_paxos_\($0){ceph_daemon=\"mon.\(name)\"}"
            }
        }
        #expect(wanted.count > 10)
        var seen = ""
        try waitUntil("the manager exports all counters: \(seen)", seconds: 120, every: 0.5) {
            seen = try metrics(port: port)
            return wanted.allSatisfy(seen.contains)
        }
        #expect(wanted.filter { !seen.contains($0) }.isEmpty)
        let commits = try #require(seen.firstMatch(of: /ceph_paxos_commit\{ceph_daemon="mon.a"\} ([0-9]+)/))
        #expect((Int(commits.output.1) ?? 0) > 5)
    }
}
