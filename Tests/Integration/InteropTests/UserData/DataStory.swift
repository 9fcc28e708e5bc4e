import Foundation
import TestSupport
import Testing

/// A sequence of failure steps on one cluster, while clients write to pools of each type.
struct DataStory {
    let cluster: DataCluster
    var clients: ObjectClients { cluster.clients }

    /// - Parameter originals: the monitors that run ceph-mon.
    init(_ root: CephRoot?, originals: Set<String> = [], hosts: [Int]) throws {
        cluster = try DataCluster(["a", "b", "c"], originals: originals, root: root, hosts: hosts)
    }

    /// Creates a replicated pool and both kinds of erasure-coded pool, each with a host failure domain, and
    /// starts clients that write to them.
    func makePools() throws {
        try cluster.createCopies("copies")
        try clients.write(to: "copies", writers: 2, snapshots: true)
        try cluster.createShards("shards", k: 2, m: 1, flags: ["allow_ec_overwrites"])
        try clients.write(to: "shards", snapshots: true)
        if cluster.isTentacle {
            try cluster.createShards(
                "quick", k: 2, m: 1, flags: ["allow_ec_overwrites", "allow_ec_optimizations"])
            try clients.write(to: "quick", .withinEnds)
        }
        try clients.waitForWrites()
        try cluster.waitForClean()
    }

    /// Runs a step, then checks that all PGs are clean and that no OSD is marked lost.
    func step(_ name: String, _ body: () throws -> Void) throws {
        let began = Date()
        do {
            try body()
            try cluster.waitForOSDs(up: cluster.osds)
            try cluster.waitForClean()
            #expect(try cluster.mapFaults() == [], "\(name)")
            _ = try clients.progress()
        } catch {
            throw DataCluster.Failure(description: "\(name): \(error)")
        }
        try #require(clients.violations == [], "\(name)")
        print("\(name): \(Int(Date().timeIntervalSince(began))) s")
    }

    func finish() throws {
        let count = try clients.stopAndCheck()
        #expect(count > 30)
        #expect(clients.violations == [])
    }

    private func others(than gone: Int...) -> [Int] { cluster.osds.filter { !gone.contains($0) } }

    /// Checks that `monctl` can query every OSD, and the primary of a PG.
    func tellOSDs() throws {
        func monctl(_ words: String...) throws -> String {
            let answer = try Program.run(
                Program.built("monctl"), ["-c", cluster.monitors.configuration, "tell"] + words)
            #expect(answer.status == 0, "\(words): \(answer.errorText)")
            return answer.text
        }
        let all = try monctl("osd.*", "version")
        for osd in cluster.osds { #expect(all.contains("osd.\(osd): {")) }
        #expect(try monctl("1.0", "query").contains("\"state\": \"active+clean"))
    }

    // MARK: Steps

    func restartOSDs() throws {
        // Like ceph-mon, the monitor must record the OSD's last clean interval, which other OSDs use for
        // peering.
        let before = try #require(try cluster.osdDump().first { $0["osd"] as? Int == 0 })
        try clients.run("osd down", ["ids": ["0"]])
        let after = try cluster.wait(for: "osd.0 that has come back") {
            try cluster.osdDump().first {
                $0["osd"] as? Int == 0 && $0["up"] as? Int == 1
                    && $0["up_from"] as? Int ?? 0 > before["up_from"] as? Int ?? 0
            }
        }
        let (begin, end) = (after["last_clean_begin"] as? Int ?? 0, after["last_clean_end"] as? Int ?? 0)
        #expect(begin >= before["up_from"] as? Int ?? 0)
        #expect(end > begin)
        for (osd, isKilled) in [(1, false), (2, true)] {
            if isKilled { cluster.kill("osd.\(osd)") } else { cluster.stop("osd.\(osd)") }
            try cluster.waitForOSDs(up: others(than: osd))
            try cluster.start("osd.\(osd)")
            try cluster.waitForOSDs(up: cluster.osds)
        }
    }

    func replaceOSD() throws {
        cluster.kill("osd.3")
        try cluster.waitForOSDs(up: others(than: 3))
        try clients.waitForWrites()
        try clients.run("osd out", ["ids": ["3"]])
        try cluster.waitForClean()
        try cluster.start("osd.3")
        try clients.run("osd in", ["ids": ["3"]])
    }

    func killLeader() throws {
        let leader = try cluster.wait(for: "leader") { cluster.monitors.leader() }
        cluster.monitors.kill(leader)
        cluster.kill("osd.4")
        try clients.waitForWrites()
        try cluster.monitors.start(leader)
        try cluster.start("osd.4")
        try cluster.monitors.waitForQuorum(limit: 180)
    }

    func loseHost() throws {
        let host = try #require(cluster.hosts.last)
        for osd in host { cluster.kill("osd.\(osd)") }
        try cluster.waitForOSDs(up: cluster.osds.filter { !host.contains($0) })
        try clients.waitForWrites()
        for osd in host { try cluster.start("osd.\(osd)") }
    }

    /// Only one of two OSDs has the latest writes. The other must not serve its stale copy.
    func leaveOlderCopy() throws {
        try cluster.createCopies("pair", size: 2, minSize: 1)
        #expect(try clients.put("old", as: "object", in: "pair"))
        try cluster.waitForClean()
        let acting = try cluster.wait(for: "two copies") {
            let map = try clients.run("osd map", ["pool": "pair", "object": "object"]).object
            return (map["acting"] as? [Int]).flatMap { $0.count == 2 ? $0 : nil }
        }
        let (newer, older) = (try #require(acting.first), try #require(acting.last))
        cluster.kill("osd.\(older)")
        try cluster.waitForOSDs(up: others(than: older))
        #expect(try clients.put("new", as: "object", in: "pair"))
        // The OSD with the stale copy returns first, which must not cause data loss.
        cluster.kill("osd.\(newer)")
        try cluster.waitForOSDs(up: others(than: older, newer))
        try cluster.start("osd.\(newer)")
        try cluster.waitForOSDs(up: others(than: older))
        #expect(try clients.get("object", in: "pair", limit: 120) == "new")
        cluster.kill("osd.\(newer)")
        try cluster.waitForOSDs(up: others(than: older, newer))
        try cluster.start("osd.\(older)")
        try cluster.waitForOSDs(up: others(than: newer))
        #expect(try clients.get("object", in: "pair", limit: 10) == nil, "an older copy was read")
        try cluster.start("osd.\(newer)")
        #expect(try clients.get("object", in: "pair", limit: 120) == "new")
    }
}
