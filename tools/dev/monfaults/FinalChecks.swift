import TestSupport

/// Waits until a cluster has recovered from its faults, and lets its daemons compare their copies.
struct FinalChecks {
    let cluster: DataCluster

    func waitForRecovery() throws {
        try cluster.monitors.waitForQuorum(limit: 180)
        try cluster.waitForOSDs(up: cluster.osds)
        _ = try cluster.wait(for: "end of the splits and merges", limit: 240) {
            let pools = try cluster.clients.run("osd dump").object["pools"] as? [[String: Any]]
            let counts = ["pg_num", "pg_num_target", "pg_num_pending", "pg_placement_num"]
            return pools?.allSatisfy { pool in Set(counts.map { pool[$0] as? Int }).count == 1 } == true
                ? true : nil
        }
        try cluster.waitForClean()
    }

    /// Scrubs the monitors' stores and all PGs.
    func scrubErrors() throws -> [String] {
        let logs = cluster.monitors.names.map { cluster.monitors.logReader($0) }
        let newLines = logs.map { $0.fromNow() }
        try waitUntil("the monitors have scrubbed", every: 0.5) {
            _ = try cluster.clients.command("mon scrub")
            return newLines.contains { !$0.lines(with: "scrub ok").isEmpty }
        }
        let before = try pgField("last_deep_scrub_stamp")
        try waitUntil("all PGs are scrubbed", seconds: 240, every: 3) {
            let waiting = try pgField("last_deep_scrub_stamp").filter { before[$0] == $1 }
            for pg in waiting.keys { _ = try cluster.clients.command("pg deep-scrub", ["pgid": pg]) }
            return waiting.isEmpty
        }
        return try pgField("state").filter { $1.contains("inconsistent") }.map { "PG \($0) is \($1)" }
            + logs.flatMap { $0.lines(with: "scrub mismatch") }
    }

    private func pgField(_ name: String) throws -> [String: String] {
        guard let pgs = try cluster.clients.run("pg ls").object["pg_stats"] as? [[String: Any]], !pgs.isEmpty
        else {
            throw FaultRun.Failure(description: "pg ls lists no PGs")
        }
        return Dictionary(pgs.map { ("\($0["pgid"] ?? "")", "\($0[name] ?? "")") }) { $1 }
    }
}
