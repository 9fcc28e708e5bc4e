import Foundation
import TestSupport
import Testing

/// Steps that test optional cluster features.
extension DataStory {
    /// Writes files while the active MDS is killed, a standby takes over, and then both are killed.
    func killMetadataServers() throws {
        try cluster.createFileSystem("files", servers: ["m", "n"])
        try clients.write(to: "/", .whole, writers: 2)
        try clients.waitForWrites()
        let active = try cluster.wait(for: "metadata server") { try cluster.activeMetadataServer() }
        cluster.kill("mds.\(active)")
        try clients.waitForWrites()
        try cluster.start("mds.\(active)")
        for name in ["mds.m", "mds.n"] { cluster.kill(name) }
        for name in ["mds.n", "mds.m"] { try cluster.start(name) }
        try clients.waitForWrites()
    }

    /// Writes objects through a cache tier, then flushes and removes the tier.
    func useCacheTier() throws {
        try cluster.createCopies("slow")
        try cluster.createCopies("hot")
        let both = ["pool": "slow", "tierpool": "hot"]
        try clients.run("osd tier add", both)
        try clients.run("osd tier cache-mode", ["pool": "hot", "mode": "writeback"])
        try clients.run("osd tier set-overlay", ["pool": "slow", "overlaypool": "hot"])
        for (name, value) in [
            ("hit_set_type", "bloom"), ("hit_set_count", "4"), ("hit_set_period", "10"),
            ("target_max_objects", "8"),
        ] { try cluster.set("hot", name, value) }
        try clients.write(to: "slow", writers: 2)
        try clients.waitForWrites()
        cluster.kill("osd.1")
        try clients.waitForWrites()
        try cluster.start("osd.1")
        try clients.run(
            "osd tier cache-mode", ["pool": "hot", "mode": "proxy", "yes_i_really_mean_it": true])
        // Objects that are in use cannot be evicted immediately.
        _ = try cluster.wait(for: "empty cache tier") {
            try cluster.rados("-p", "hot", "cache-flush-evict-all").status == 0 ? true : nil
        }
        try clients.run("osd tier rm-overlay", ["pool": "slow"])
        try clients.run("osd tier rm", both)
        try clients.waitForWrites()
    }

    /// Full OSDs accept no writes. Clients must block until there is free space again.
    func fillOSDs() throws {
        func setRatios(_ near: Double, _ backfill: Double, _ full: Double) throws {
            try clients.run("osd set-nearfull-ratio", ["ratio": near])
            try clients.run("osd set-backfillfull-ratio", ["ratio": backfill])
            try clients.run("osd set-full-ratio", ["ratio": full])
        }
        try setRatios(0.0001, 0.0002, 0.0003)
        _ = try cluster.wait(for: "full OSDs") {
            try cluster.osdDump().allSatisfy { ($0["state"] as? [String] ?? []).contains("full") }
                ? true : nil
        }
        _ = try cluster.wait(for: "clients that wait") {
            let before = try clients.progress()
            sleep(2)
            return try clients.progress() == before ? true : nil
        }
        try setRatios(0.85, 0.9, 0.95)
        try clients.waitForWrites()
    }

    /// Fails one data site of a stretch cluster, including its monitor.
    func loseSite() throws {
        cluster.monitors.kill("b")
        for osd in [2, 3] { cluster.kill("osd.\(osd)") }
        try cluster.waitForOSDs(up: [0, 1])
        try clients.waitForWrites(limit: 240)
        try cluster.monitors.start("b")
        for osd in [2, 3] { try cluster.start("osd.\(osd)") }
        try cluster.monitors.waitForQuorum(limit: 180)
    }
}
