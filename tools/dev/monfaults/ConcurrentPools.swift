import TestSupport

/// Pools that several clients create at the same moment as their CRUSH rules, so that both may land in one epoch.
struct ConcurrentPools {
    private let cluster: DataCluster
    private let names: [String]

    init(on cluster: DataCluster, seed: UInt64) {
        self.cluster = cluster
        names = (0..<3).map { "concurrent-\(seed)-\($0)" }
    }

    /// Creates the pools, and writes an object to each.
    func create(bystander: String) throws {
        logEvent("create \(names) concurrently")
        let profile = "concurrent"
        try cluster.clients.run(
            "osd erasure-code-profile set",
            ["name": profile, "profile": ["k=2", "m=1", "crush-failure-domain=osd"]])
        // A pool takes the rule that has its name, and creates it if necessary, so any order succeeds.
        let rules: [[String: Any]] = names.map {
            ["prefix": "osd crush rule create-erasure", "name": $0, "profile": profile]
        }
        let pools: [[String: Any]] = names.map {
            [
                "prefix": "osd pool create", "pool": $0, "pg_num": 2, "pool_type": "erasure",
                "erasure_code_profile": profile, "autoscale_mode": "off",
            ]
        }
        let commands = zip(rules, pools).flatMap { [$0, $1] }
        _ = try cluster.clients.burst(
            commands, snapshotsOf: PlacementChanges.burstPool, seconds: 0, bystander: bystander)
        for name in names {
            try cluster.clients.run("osd pool application enable", ["pool": name, "app": "test"])
            guard try cluster.clients.put(name, as: "object", in: name) else {
                throw FaultRun.Failure(description: "the new pool \(name) takes no write")
            }
        }
    }

    /// Reads the objects back, and removes the pools.
    func checkAndRemove() throws {
        for name in names {
            guard try cluster.clients.get("object", in: name) == name else {
                throw FaultRun.Failure(description: "the object in pool \(name) does not read back")
            }
            try cluster.removePool(name)
        }
    }
}
