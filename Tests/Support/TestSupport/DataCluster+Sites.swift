import Foundation

/// File systems and stretch mode.
extension DataCluster {
    // MARK: File systems

    /// Creates a file system with MDS daemons of these names. One becomes active, and the others are
    /// standbys.
    package func createFileSystem(_ name: String, servers: [String]) throws {
        let pools = ["\(name).meta", "\(name).data"]
        for pool in pools { try createCopies(pool, application: "cephfs") }
        try clients.run("fs new", ["fs_name": name, "metadata": pools[0], "data": pools[1]])
        for server in servers {
            try make(
                "mds", server, ["mon", "profile mds", "osd", "allow *", "mds", "allow", "mgr", "profile mds"])
            try start("mds.\(server)")
        }
    }

    package func activeMetadataServer() throws -> String? {
        let systems = try clients.run("fs dump").object["filesystems"] as? [[String: Any]] ?? []
        let servers = (systems.first?["mdsmap"] as? [String: Any])?["info"] as? [String: [String: Any]] ?? [:]
        return servers.values.first { $0["state"] as? String == "up:active" }?["name"] as? String
    }

    // MARK: Programs

    package func rados(_ arguments: String...) throws -> ProgramResult { try run(["rados"] + arguments) }

    private func run(_ words: [String]) throws -> ProgramResult {
        let words = [words[0], "-c", monitors.configuration] + words.dropFirst()
        return try root?.run(words) ?? Program.run(words[0], Array(words.dropFirst()))
    }

    private func ceph(_ arguments: String...) throws {
        let done = try monitors.ceph(arguments, limit: 120)
        guard done.status == 0 else { throw Failure(description: "\(arguments): \(done.errorText)") }
    }

    // MARK: Sites

    /// A data center of a stretch cluster.
    package struct Site {
        package let name: String
        package let monitors: [String]
        package let osds: [Int]
    }

    /// The two sites that ``stretch()`` creates. Each has two hosts and half of the monitors.
    package var sites: [Site] {
        let half = monitors.names.count / 2
        return ["east", "west"].enumerated().map { index, name in
            Site(
                name: name, monitors: Array(monitors.names.dropFirst(index * half).prefix(half)),
                osds: hosts[index * 2] + hosts[index * 2 + 1])
        }
    }

    /// The last monitor, which belongs to neither site.
    package var tiebreaker: String { monitors.names.last ?? "" }

    /// Enables stretch mode in a cluster with four hosts and an odd number of monitors.
    package func stretch() throws {
        for (index, site) in sites.enumerated() {
            let location = ["datacenter=\(site.name)"]
            try clients.run(
                "osd crush add-bucket", ["name": site.name, "type": "datacenter", "args": ["root=default"]])
            for host in [index * 2, index * 2 + 1] {
                try clients.run("osd crush move", ["name": "h\(host)", "args": location])
            }
            for name in site.monitors {
                try clients.run("mon set_location", ["name": name, "args": location])
            }
        }
        try clients.run("mon set_location", ["name": tiebreaker, "args": ["datacenter=between"]])
        try addSiteRule()
        try clients.run("mon set election_strategy", ["strategy": "connectivity"])
        // The command causes an election, after which ceph-mon may execute it again and report an error.
        let reply = try clients.command(
            "mon enable_stretch_mode",
            ["tiebreaker_mon": tiebreaker, "new_crush_rule": "sites", "dividing_bucket": "datacenter"])
        try waitUntil("stretch mode is enabled (\(reply.status))") {
            try stretchMode()["stretch_mode_enabled"] as? Bool == true
        }
    }

    /// The `stretch_mode` section of `osd dump`.
    package func stretchMode() throws -> [String: Any] {
        try clients.run("osd dump").object["stretch_mode"] as? [String: Any] ?? [:]
    }

    /// Adds the stretch rule by editing the CRUSH map, because no command creates a rule with two choose
    /// steps.
    private func addSiteRule() throws {
        let (map, text) = ("\(directory.path)/crush", "\(directory.path)/crush.txt")
        try ceph("osd", "getcrushmap", "-o", map)
        func compile(_ arguments: String...) throws {
            let done = try root?.run(["crushtool"] + arguments) ?? Program.run("crushtool", arguments)
            guard done.status == 0 else { throw Failure(description: "crushtool: \(done.errorText)") }
        }
        try compile("-d", map, "-o", text)
        // Only the compiler of 16.2 requires a range of pool sizes.
        let sizes = root == nil ? "min_size 1 max_size 10" : ""
        let rule = """
            rule sites {
                id 7
                type replicated
                \(sizes)
                step take default
                step choose firstn 0 type datacenter
                step chooseleaf firstn 2 type host
                step emit
            }

            """
        let rules = try String(contentsOfFile: text, encoding: .utf8) + rule
        try rules.write(toFile: text, atomically: true, encoding: .utf8)
        try compile("-c", text, "-o", map)
        try ceph("osd", "setcrushmap", "-i", map)
    }
}
