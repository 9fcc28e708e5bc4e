/// Creates pools with the commands that users run.
extension DataCluster {
    /// Whether the cluster's OSDs run 20.2.
    package var isTentacle: Bool { root?.release == "tentacle" }

    /// Creates a replicated pool with the failure domain `domain` (`osd` or `host`).
    package func createCopies(
        _ name: String, size: Int = 3, minSize: Int = 2, domain: String = "host", application: String = "test"
    ) throws {
        let rule = "copies-\(domain)"
        try clients.run(
            "osd crush rule create-replicated", ["name": rule, "root": "default", "type": domain])
        try clients.run(
            "osd pool create",
            [
                "pool": name, "pg_num": 8, "pool_type": "replicated", "erasure_code_profile": rule,
                "size": size,
            ])
        try set(name, "min_size", "\(minSize)")
        try clients.run("osd pool application enable", ["pool": name, "app": application])
    }

    /// Creates an erasure-coded pool.
    /// - Parameter flags: the pool flags to set, such as `allow_ec_overwrites`.
    package func createShards(_ name: String, k: Int, m: Int, domain: String = "host", flags: [String]) throws
    {
        let profile = ["k=\(k)", "m=\(m)", "crush-failure-domain=\(domain)", "stripe_unit=4096"]
        try clients.run("osd erasure-code-profile set", ["name": name, "profile": profile])
        try clients.run(
            "osd pool create",
            ["pool": name, "pg_num": 8, "pool_type": "erasure", "erasure_code_profile": name])
        for flag in flags { try set(name, flag, "true") }
        try clients.run("osd pool application enable", ["pool": name, "app": "test"])
    }

    package func set(_ pool: String, _ variable: String, _ value: String) throws {
        try clients.run("osd pool set", ["pool": pool, "var": variable, "val": value])
    }

    package func removePool(_ name: String) throws {
        try clients.run(
            "osd pool delete", ["pool": name, "pool2": name, "yes_i_really_really_mean_it": true])
    }
}
