import Foundation

/// File systems and stretch mode.
extension DataCluster {
    // MARK: File systems

    /// Creates a file system with MDS daemons of these names. One becomes active, and the others are
    /// standbys.
    public func createFileSystem(_ name: String, servers: [String]) throws {
        let pools = ["\(name).meta", "\(name).data"]
        for pool in pools { try createCopies(pool, application: "cephfs") }
        try clients.run("fs new", ["fs_name": name, "metadata": pools[0], "data": pools[1]])
        for server in servers {
            try make(
                "mds", server, ["mon", "profile mds", "osd", "allow *", "mds", "allow", "mgr", "profile mds"])
            try start("mds.\(server)")
        }
    }

    public func activeMetadataServer() throws -> String? {
        let systems = try clients.run("fs dump").object["filesystems"] as? [[String: Any]] ?? []
        let servers = (systems.first?["mdsmap"] as? [String: Any])?["info"] as? [String: [String: Any]] ?? [:]
        return servers.values.first { $0["state"] as? String == "up:active" }?["name"] as? String
    }

    // MARK: Programs

    public func rados(_ arguments: String...) throws -> ProgramResult { try run(["rados"] + arguments) }

    private func run(_ words: [String]) throws -> ProgramResult {
        let words = [words[0], "-c", monitors.configuration] + words.dropFirst()
        return try root?.run(words) ?? Program.run(words[0], Array(words.dropFirst()))
    }

    private func ceph(_ arguments: String...) throws {
        let done = try monitors.ceph(arguments)
        guard done.status == 0 else { throw Failure(description: "\(arguments): \(done.errorText)") }
    }

    // MARK: Sites

    /// Creates two sites of two hosts each, with the monitors `a` and `b`. `c` is the tiebreaker.
    public func stretch() throws {
        for (host, site) in [("h0", "east"), ("h1", "east"), ("h2", "west"), ("h3", "west")] {
            if host == "h0" || host == "h2" {
                try ceph("osd", "crush", "add-bucket", site, "datacenter", "root=default")
            }
            try ceph("osd", "crush", "move", host, "datacenter=\(site)")
        }
        try addSiteRule()
        try ceph("mon", "set", "election_strategy", "connectivity")
        for (monitor, site) in [("a", "east"), ("b", "west"), ("c", "between")] {
            try ceph("mon", "set_location", monitor, "datacenter=\(site)")
        }
        try ceph("mon", "enable_stretch_mode", "c", "sites", "datacenter")
    }

    /// Adds the stretch rule by editing the CRUSH map, because no command creates a rule with two choose
    /// steps.
    private func addSiteRule() throws {
        let (map, text) = ("\(folder.path)/crush", "\(folder.path)/crush.txt")
        try ceph("osd", "getcrushmap", "-o", map)
        func compile(_ arguments: String...) throws {
            let done = try root?.run(["crushtool"] + arguments) ?? Program.run("crushtool", arguments)
            guard done.status == 0 else { throw Failure(description: "crushtool: \(done.errorText)") }
        }
        try compile("-d", map, "-o", text)
        let rule = """
            rule sites {
                id 7
                type replicated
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
