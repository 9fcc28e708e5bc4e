import Foundation

/// Runs Ceph's managers, OSDs and MDS daemons on this host.
extension OwnCluster {
    /// Whether Ceph's daemons are installed.
    package static var hasDaemons: Bool {
        CephMonitor.isInstalled
            && ["ceph-mgr", "ceph-osd", "ceph-mds", "rados"].allSatisfy { Program.installed($0) != nil }
    }

    /// An option for ``init(_:options:)`` that uses several network threads, as on a host with many cores.
    package static let manyThreads = "ms_async_op_threads = 3"

    /// Sections for ``init(_:options:)`` that Ceph's other daemons need.
    package static let daemonOptions = """
        osd_pool_default_size = 2
        osd_pool_default_min_size = 1
        osd_crush_chooseleaf_type = 0
        admin_socket = $run_dir/$name.asok
        [mgr]
        mgr_data = $run_dir/$name
        keyring = $run_dir/$name/keyring
        [osd]
        osd_data = $run_dir/$name
        osd_objectstore = memstore
        memstore_device_bytes = 268435456
        keyring = $run_dir/$name/keyring
        [mds]
        mds_data = $run_dir/$name
        keyring = $run_dir/$name/keyring
        """

    /// Starts one of Ceph's daemons, such as `mgr.x`, `osd.0` or `mds.m`, creating it if needed. OSDs are
    /// numbered from 0.
    package func startDaemon(_ name: String) throws {
        let parts = name.split(separator: ".").map(String.init)
        guard parts.count == 2 else { throw Failure(description: "\(name) is no daemon's name") }
        let data = "\(directory.path)/\(name)"
        if !FileManager.default.fileExists(atPath: data) { try makeDaemon(parts[0], parts[1], in: data) }
        daemons[name] = try harness.start(["ceph-\(parts[0])"], id: parts[1], label: name)
    }

    private func makeDaemon(_ kind: String, _ id: String, in data: String) throws {
        func run(_ program: String, _ arguments: [String]) throws {
            try ClusterHarness.run([program, "-c", configuration] + arguments)
        }
        let caps: [String: [String]] = [
            "mgr": ["mon", "allow profile mgr", "osd", "allow *", "mds", "allow *"],
            "osd": ["mon", "allow profile osd", "mgr", "allow profile osd", "osd", "allow *"],
            "mds": ["mon", "profile mds", "osd", "allow *", "mds", "allow", "mgr", "profile mds"],
        ]
        try FileManager.default.createDirectory(atPath: data, withIntermediateDirectories: true)
        let uuid = UUID().uuidString.lowercased()
        if kind == "osd" { try run("ceph", ["osd", "new", uuid]) }
        try run(
            "ceph",
            ["auth", "get-or-create", "\(kind).\(id)"] + (caps[kind] ?? []) + ["-o", "\(data)/keyring"])
        if kind == "osd" { try run("ceph-osd", ["-i", id, "--mkfs", "--osd-uuid", uuid]) }
    }

    /// Kills one of Ceph's daemons.
    package func killDaemon(_ name: String) {
        guard let process = daemons.removeValue(forKey: name) else { return }
        process.crash()
    }
}
